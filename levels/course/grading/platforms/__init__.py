"""The files of learning platforms: their downloads, and the script of an autograder."""
