//! Installs Apache Flink, and runs applications on it.
