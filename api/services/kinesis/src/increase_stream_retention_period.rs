//! `IncreaseStreamRetentionPeriod`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::errors;
use super::retention::RetentionWire;
use super::stream_ref::StreamRef;

/// How long a stream is to keep its records.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// From 24 hours to 365 days.
    pub hours: u32,
}

impl protocol::Input for Input {
    type Wire = RetentionWire;

    fn check(wire: RetentionWire, caller: &Caller) -> Result<Input, ApiError> {
        let (stream, hours) = wire.check(caller)?;
        Ok(Input { stream, hours })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// Refuses a period that is shorter than the present one. The same one is fine.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_existing(&self, existing: u32) -> Result<(), ApiError> {
        if self.hours < existing {
            return Err(errors::retention_not_increased(
                &self.stream,
                self.hours,
                existing,
            ));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::input;

    #[test]
    fn the_period_gets_longer() {
        let wire = json!({ "StreamName": "s", "RetentionPeriodHours": 48 });
        let input: Input = input(wire).unwrap();
        assert_eq!(input.check_existing(48), Ok(()));
        let (fine, wrong) = (24, 72);
        assert_eq!(input.check_existing(fine), Ok(()));
        assert_eq!(
            input.check_existing(wrong).unwrap_err().to_string(),
            format!(
                "InvalidArgumentException: Requested retention period (48 hours) for stream s can \
                 not be shorter than existing retention period ({wrong} hours). Use \
                 DecreaseRetentionPeriod API."
            )
        );
    }
}
