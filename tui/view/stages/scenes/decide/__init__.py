"""The maps for the scenes in which a general decides or accuses."""
