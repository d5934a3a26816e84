//! The statistics and periods that reads and alarms can ask for.

use std::fmt::{self, Display};

use api_wire::error::ApiError;
use api_wire::validation::Enumeration;

use crate::Statistic;
use crate::errors::INVALID_PARAMETER_VALUE;

/// How the samples of a period become one number.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MetricStatistic {
    /// The count, sum, average, minimum or maximum.
    Simple(Statistic),
    /// A percentile from 0 to 100.
    Percentile(f64),
}

impl MetricStatistic {
    /// Reads a name such as `Sum` or `p99.9`. Trimmed statistics such as `tm99` are not supported.
    pub fn parse(name: &str) -> Option<MetricStatistic> {
        let Some(digits) = name.strip_prefix(['p', 'P']) else {
            return Statistic::parse(name).map(MetricStatistic::Simple);
        };
        // AWS allows ten decimal places.
        let is_plain = digits.len() <= 14 && digits.chars().all(|c| c.is_ascii_digit() || c == '.');
        let percent: f64 = digits.parse().ok()?;
        (is_plain && percent <= 100.0).then_some(MetricStatistic::Percentile(percent))
    }
}

impl Display for MetricStatistic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            MetricStatistic::Simple(statistic) => statistic.fmt(f),
            MetricStatistic::Percentile(percent) => write!(f, "p{percent}"),
        }
    }
}

/// Checks the period of a read.
///
/// # Errors
/// `InvalidParameterValue`, unless it is one of the periods in AWS's API reference.
pub fn check_period(seconds: u32) -> Result<(), ApiError> {
    if matches!(seconds, 1 | 5 | 10 | 20 | 30) || (seconds > 0 && seconds.is_multiple_of(60)) {
        return Ok(());
    }
    let message = "The parameter Period must be 1, 5, 10, 20, 30 or a multiple of 60.";
    Err(ApiError::new(&INVALID_PARAMETER_VALUE, message))
}
