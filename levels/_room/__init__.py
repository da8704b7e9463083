"""The live room: a lecture hall plays and votes on its phones."""
