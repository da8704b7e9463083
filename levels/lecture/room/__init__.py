"""The rules of the live room, in which a class plays and votes by phone."""
