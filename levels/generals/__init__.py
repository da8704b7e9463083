"""The tasks of the levels that run a built-in protocol, with their judges, arguments and exam questions."""
