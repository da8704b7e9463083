"""The pictures of the task `plan`, and what its judges' views share."""
