//! Declares Prometheus metrics as typed statics, with `declare_metrics!`.
//!
//! A metric's kind and its number of labels are part of its type. So adding a value of the wrong
//! kind to a page, or omitting a label, does not compile.

use std::marker::PhantomData;

/// The description of a metric.
#[derive(Debug)]
pub struct MetricDeclaration {
    /// The full name, with unit and suffix.
    pub name: &'static str,
    pub kind: MetricKind,
    pub unit: DeclaredUnit,
    pub labels: &'static [&'static str],
    /// The help text, in full sentences.
    pub help: &'static str,
}

/// The type of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MetricKind {
    /// Only increases, from zero at node startup.
    Counter,
    /// Rises and falls.
    Gauge,
    /// Counts values in buckets.
    Histogram,
}

/// The unit of a metric. It is part of the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeclaredUnit {
    /// A plain count.
    One,
    Seconds,
    Bytes,
}

/// A metric of kind `K` (one of the types below) with `LABELS` labels.
pub struct DeclaredMetric<K, const LABELS: usize> {
    pub declaration: MetricDeclaration,
    kind: PhantomData<K>,
}

impl<K, const LABELS: usize> DeclaredMetric<K, LABELS> {
    /// Only [`declare_metrics!`](crate::declare_metrics) calls this. It derives both parameters.
    pub const fn new(declaration: MetricDeclaration) -> DeclaredMetric<K, LABELS> {
        let kind = PhantomData;
        DeclaredMetric { declaration, kind }
    }
}

/// [`MetricKind::Counter`] as a type.
pub struct Counter;
/// [`MetricKind::Gauge`] as a type.
pub struct Gauge;
/// [`MetricKind::Histogram`] as a type.
pub struct Histogram;

/// Declares metrics, and a list of them in the same order.
#[macro_export]
macro_rules! declare_metrics {
    (
        $(#[$doc:meta])* $all:ident;
        $($metric:ident: $kind:ident $unit:ident [$($label:literal),*] $name:literal $help:literal;)*
    ) => {
        $(pub(crate) static $metric: $crate::metrics::declare::DeclaredMetric<
            $crate::metrics::declare::$kind,
            { <[&str]>::len(&[$($label),*]) },
        > = $crate::metrics::declare::DeclaredMetric::new($crate::metrics::declare::MetricDeclaration {
            name: $name,
            kind: $crate::metrics::declare::MetricKind::$kind,
            unit: $crate::metrics::declare::DeclaredUnit::$unit,
            labels: &[$($label),*],
            help: $help,
        });)*

        $(#[$doc])* pub static $all: &[&$crate::metrics::declare::MetricDeclaration] = &[$(&$metric.declaration),*];
    };
}
