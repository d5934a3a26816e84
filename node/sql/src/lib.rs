//! SQL queries on the records of streams.
