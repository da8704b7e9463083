"""Leading a class from the projector: presentations, and games by phone."""
