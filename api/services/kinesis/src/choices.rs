//! Enumerations of the service's model, as data: each value and its text.

/// An enumeration whose values are texts on the wire.
pub(super) trait Choice: Copy + 'static {
    /// All of them, in the order in which refusals list them.
    const ALL: &'static [Self];

    /// The value's text.
    fn text(self) -> &'static str;
}

/// The value with that text.
pub(super) fn read<C: Choice>(text: &str) -> Option<C> {
    C::ALL.iter().copied().find(|choice| choice.text() == text)
}

/// Declares an enumeration and the texts of its values.
macro_rules! choices {
    ($(#[$doc:meta])* $vis:vis $name:ident { $($(#[$of_value:meta])* $value:ident = $text:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name {
            $($(#[$of_value])* $value,)*
        }

        impl $name {
            /// Its text on the wire.
            $vis fn as_str(self) -> &'static str {
                match self {
                    $($name::$value => $text,)*
                }
            }
        }

        impl $crate::choices::Choice for $name {
            const ALL: &'static [$name] = &[$($name::$value),*];

            fn text(self) -> &'static str {
                self.as_str()
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.as_str())
            }
        }
    };
}
pub(super) use choices;
