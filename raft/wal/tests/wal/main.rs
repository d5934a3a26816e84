//! The write-ahead log from outside: durability, recovery, space and faults, on real files.

#![allow(clippy::unwrap_used)]

mod damage;
mod disk;
mod faults;
mod model;
mod page_cache;
mod space;
mod support;
mod zeros;
