//! What a declaration is made of. Kind and labels are part of a metric's type, so that a value that
//! does not fit it does not compile.

use std::marker::PhantomData;

/// What a metric is, for those who read it.
#[derive(Debug)]
pub struct Declaration {
    /// The full name, with unit and suffix.
    pub name: &'static str,
    /// How its values behave.
    pub kind: Kind,
    /// What its values are in.
    pub unit: Unit,
    /// The names of its labels.
    pub labels: &'static [&'static str],
    /// What it says, in full sentences.
    pub help: &'static str,
}

/// How values behave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// They only rise, and begin at zero when the node starts.
    Counter,
    /// They rise and fall.
    Gauge,
    /// They are counted by size.
    Histogram,
}

/// What values are in. It is part of the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Things that are counted.
    One,
    /// Seconds.
    Seconds,
    /// Bytes.
    Bytes,
}

/// A metric of a kind (one of the types below) with so many labels.
pub struct Metric<K, const LABELS: usize> {
    /// Its name, labels and help.
    pub declaration: Declaration,
    kind: PhantomData<K>,
}

impl<K, const LABELS: usize> Metric<K, LABELS> {
    /// For [`declare_metrics!`](crate::declare_metrics), which derives both parameters.
    pub const fn new(declaration: Declaration) -> Metric<K, LABELS> {
        let kind = PhantomData;
        Metric { declaration, kind }
    }
}

/// [`Kind::Counter`] as a type.
pub struct Counter;
/// [`Kind::Gauge`] as a type.
pub struct Gauge;
/// [`Kind::Histogram`] as a type.
pub struct Histogram;

/// Declares metrics, and a list of them in the same order.
#[macro_export]
macro_rules! declare_metrics {
    (
        $(#[$doc:meta])* $all:ident;
        $($metric:ident: $kind:ident $unit:ident [$($label:literal),*] $name:literal $help:literal;)*
    ) => {
        $(pub(crate) static $metric: $crate::metrics::declare::Metric<
            $crate::metrics::declare::$kind,
            { <[&str]>::len(&[$($label),*]) },
        > = $crate::metrics::declare::Metric::new($crate::metrics::declare::Declaration {
            name: $name,
            kind: $crate::metrics::declare::Kind::$kind,
            unit: $crate::metrics::declare::Unit::$unit,
            labels: &[$($label),*],
            help: $help,
        });)*

        $(#[$doc])* pub static $all: &[&$crate::metrics::declare::Declaration] = &[$(&$metric.declaration),*];
    };
}
