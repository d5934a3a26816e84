//! The macros that declare wire types. Nodes and clients share them, so each is read and written.

/// Declares public structs. A member with `?:` is an `Option`, which is left out if it is `None`.
macro_rules! structures {
    ($($(#[$meta:meta])* struct $name:ident {
        $($(#[$doc:meta])* $member:ident $(: $required:ty,)? $(?: $optional:ty,)?)*
    })*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "PascalCase")]
        $(#[$meta])*
        pub struct $name {$(
            $(#[$doc])*
            $(pub $member: $required,)?
            $(
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $member: Option<$optional>,
            )?
        )*}
    )*};
}

/// Declares public enums, whose values are spelled like `in-flight`. The first is the default.
macro_rules! enumerations {
    ($($(#[$doc:meta])* enum $name:ident { $first:ident $(, $other:ident)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
        #[derive(serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum $name {
            #[default]
            $first,
            $($other,)*
        }
    )*};
}
