"""What a finished run means, in words. The board in columns and the older scenes both use this."""
