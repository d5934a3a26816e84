//! Clock metrics: this node's offset from the agreed time.

use node_core::clock::ClockStatus;
use node_core::metrics::MetricsPage;

use crate::metrics::{CLOCK_AGREED, CLOCK_OFFSET};

pub(super) fn collect(status: ClockStatus, page: &mut MetricsPage) {
    page.gauge(&CLOCK_AGREED, [], status.agreed);
    if let Some(offset) = status.offset_ms {
        page.gauge(&CLOCK_OFFSET, [], offset as f64 / 1000.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::METRICS;

    #[test]
    fn an_offset_has_a_sign_and_none_is_told_while_the_time_is_unknown() {
        let page = |offset_ms, agreed| {
            let mut page = MetricsPage::new(METRICS);
            collect(ClockStatus { offset_ms, agreed }, &mut page);
            page
        };
        let lines = |offset_ms, agreed| {
            let offset = page(offset_ms, agreed).lines(&CLOCK_OFFSET);
            [offset, page(offset_ms, agreed).lines(&CLOCK_AGREED)].concat()
        };
        assert_eq!(lines(Some(-1_500), true), ["-1.5", "1"]);
        assert_eq!(lines(Some(0), false), ["0.0", "0"]);
        assert_eq!(lines(None, false), ["0"]);
    }
}
