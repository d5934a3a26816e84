//! The X-Ray trace that a message belongs to. It comes as the system attribute `AWSTraceHeader` or,
//! if there is none, in the request's header `X-Amzn-Trace-Id`; receivers get it as
//! `AWSTraceHeader`.

/// The system attribute's name, the only one that a sender may set.
pub const NAME: &str = "AWSTraceHeader";

/// Whether a string is a trace header: `Root=1-<8 digits>-<24 digits>`, optionally with more. AWS
/// accepts messages with any other value, and drops the value.
pub fn is_trace(text: &str) -> bool {
    let mut members = text.split(';');
    members.any(|member| member.trim().strip_prefix("Root=").is_some_and(is_trace_id))
}

fn is_trace_id(id: &str) -> bool {
    let is_hex =
        |part: &str, digits| part.len() == digits && part.bytes().all(|b| b.is_ascii_hexdigit());
    let parts: Vec<&str> = id.split('-').collect();
    matches!(parts[..], ["1", time, random] if is_hex(time, 8) && is_hex(random, 24))
}

#[cfg(test)]
mod tests {
    use super::is_trace;

    #[test]
    fn a_trace_has_a_root() {
        let root = "Root=1-5759e988-bd862e3fe1be46a994272793";
        assert!(is_trace(root));
        assert!(is_trace(&format!("Self=1-x; {root};Parent=53995c3f42cd8ad8;Sampled=1")));
        for other in ["", "not-a-trace-header", "Root=1-5759e988", "Parent=53995c3f42cd8ad8"] {
            assert!(!is_trace(other), "{other:?}");
        }
    }
}
