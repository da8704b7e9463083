"""The tasks of the player. Each module has a subclass of `Task`, which `levels/plugins.py` lists."""
