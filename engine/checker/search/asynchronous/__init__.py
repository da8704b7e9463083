"""The search against an asynchronous adversary, which loses, delays and repeats any number of messages.

Such an adversary can deliver any message that was ever sent, at any time, so the network is just a growing set.
Each module does one part of the search, and `card_search` and `exact_search` put them together. All of them
take their steps from `World`, and every failing run is replayed in it.
"""
