"""Signatures, policies, the audit log, and what accounts and operators may reach."""
