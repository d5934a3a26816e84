"""Backups, damaged files, full disks and tiered storage."""
