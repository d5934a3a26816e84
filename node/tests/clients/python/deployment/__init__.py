"""The Compose files, the manual's commands, and the format of the nodes' metrics."""
