"""The drawings that several tasks share: the ring of tents, the camps and the valley."""
