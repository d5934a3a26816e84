//! The table of a service's operations, from which its enumeration is made.

/// Declares `Operation`, with a variant and a row for each operation.
#[macro_export]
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
            /// All of them.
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

        impl $crate::protocol::Operation for Operation {
            #[inline]
            fn spec(self) -> &'static $crate::protocol::OperationSpec {
                Operation::spec(self)
            }
        }
    };
}

pub use operations;
