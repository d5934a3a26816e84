//! Groups as a node runs them, most of them with this node as their only member.

mod ahead;
#[cfg(debug_assertions)]
mod aside;
mod cache;
mod cluster;
mod damage;
mod elections;
mod epochs;
mod faults;
mod gate;
mod leases;
mod levels;
mod links;
mod moves;
mod no_room;
mod node;
mod parked;
mod protocols;
mod proxy;
#[cfg(debug_assertions)]
mod quarantine;
mod quiet;
mod reads;
mod repair;
mod simulated;
mod space;
mod store;
mod thrifty;
mod updates;
mod verify;
mod wakes;
