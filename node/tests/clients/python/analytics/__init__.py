"""Managed Service for Apache Flink, its runner and its connector."""
