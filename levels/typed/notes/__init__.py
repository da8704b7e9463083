"""What a page tells its player or author besides the verdict: warnings, caveats and the scope of a proof."""
