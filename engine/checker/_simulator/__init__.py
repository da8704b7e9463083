"""The enemy that attacks typed protocols: a simulator in JavaScript, and the code that runs it."""
