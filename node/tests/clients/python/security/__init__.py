"""Floods, hostile requests, TLS, and the requests of foreign web pages."""
