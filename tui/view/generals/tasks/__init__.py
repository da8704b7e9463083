"""The views of tasks. Each is named after its task, and `tui/view/plugins.py` lists them."""
