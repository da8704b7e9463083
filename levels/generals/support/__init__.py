"""Parts of tasks. A level file cannot name these modules, as it can those of the package above."""
