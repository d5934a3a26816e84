//! The macro that generates a service's `Operation` enum from a table.

/// Declares `Operation`, with a variant and a row for each operation. The root of the calling
/// crate must have the constant `SERVICE`.
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "`SERVICE` is the caller's")]
macro_rules! operations {
    ($($name:ident {
        on_resource: $on_resource:literal,
        has_result: $has_result:literal,
        members: $members:expr
    })*) => {
        /// The operations.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Operation {
            $(
                #[doc = concat!("`", stringify!($name), "`.")]
                $name,
            )*
        }

        impl Operation {
            /// All operations.
            pub const ALL: &[Operation] = &[$(Operation::$name),*];

            /// Its row in the table.
            pub fn spec(self) -> &'static $crate::protocol::OperationSpec {
                match self {
                    $(Operation::$name => {
                        use $crate::protocol::OperationSpec;
                        static SPEC: OperationSpec = OperationSpec {
                            name: stringify!($name),
                            on_resource: $on_resource,
                            has_result: $has_result,
                            members: $members,
                        };
                        &SPEC
                    })*
                }
            }

            /// The operation of that name.
            pub fn named(name: &str) -> Option<Operation> {
                match name {
                    $(stringify!($name) => Some(Operation::$name),)*
                    _ => None,
                }
            }
        }

        impl $crate::protocol::ServiceOperation for Operation {
            const PROTOCOLS: &'static [$crate::protocol::Codec] = crate::SERVICE.protocols;

            #[inline]
            fn spec(self) -> &'static $crate::protocol::OperationSpec {
                Operation::spec(self)
            }
        }
    };
}

pub use operations;
