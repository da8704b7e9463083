"""Playing a general, a traitor or the network in a built-in protocol. These keys extend the play screen."""
