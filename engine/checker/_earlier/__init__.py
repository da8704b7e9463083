"""The language, the judge and the enemy of earlier releases. They still mark the work that was done under them."""
