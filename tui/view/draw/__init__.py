"""The panel types. Each module has a panel's data, its drawing and its plain text."""
