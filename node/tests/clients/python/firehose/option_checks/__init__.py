"""The options of delivery streams, each shown by its effect."""
