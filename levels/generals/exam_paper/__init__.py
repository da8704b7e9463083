"""The question generators, and the selection of ten questions for each exam number."""
