"""The presentation layer: the terminal interfaces, the command line and the web pages."""
