//! Enums whose values are strings on the wire.

/// An enum of a service's model.
pub trait Enumeration: Copy + 'static {
    /// All values, in the order in which error messages list them.
    const ALL: &'static [Self];

    /// The value's string on the wire.
    fn name(self) -> &'static str;

    /// The value with that string.
    fn parse(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|value| value.name() == name)
    }
}

/// Declares an [`Enumeration`], which is displayed and serialised as its strings.
#[macro_export]
macro_rules! enumeration {
    ($name:ident { $($variant:ident = $string:literal,)* }) => {
        #[doc = concat!("The model's `", stringify!($name), "`.")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name {
            $(#[doc = concat!("`", $string, "`.")] $variant,)*
        }

        impl $crate::validation::Enumeration for $name {
            const ALL: &'static [$name] = &[$($name::$variant),*];

            #[inline]
            fn name(self) -> &'static str {
                match self {
                    $($name::$variant => $string,)*
                }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str($crate::validation::Enumeration::name(*self))
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str($crate::validation::Enumeration::name(*self))
            }
        }
    };
}

pub use enumeration;
