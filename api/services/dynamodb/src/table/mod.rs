//! Tables: their names, keys, indexes and settings.

pub(crate) mod capacity;
pub(crate) mod description;
pub(crate) mod encryption;
pub(crate) mod index;
pub(crate) mod keys;
pub(crate) mod name;
pub(crate) mod settings;

pub use description::TableSize;
pub use keys::{ItemPosition, KeyAttributes};
pub use name::TableRef;
pub use settings::TableSettings;
