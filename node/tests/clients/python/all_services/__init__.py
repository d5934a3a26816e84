"""Tests that cover every service: operations, settings and quotas."""
