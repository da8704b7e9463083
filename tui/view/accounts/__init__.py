"""What each tent holds and why it decides as it does: the accounts that fit several protocols."""
