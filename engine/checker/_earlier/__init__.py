"""The judge and the enemies of earlier releases. They still mark the work that was done under them."""
