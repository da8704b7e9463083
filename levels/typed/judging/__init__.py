"""How a typed protocol gets its verdict and its stars: the enemy, earlier rules, late proofs and par."""
