//! Words the journal's events as sentences, for `millrace events` and the console.
//!
//! The journal stores fields and no sentences, so programs can read it and the wording can change.

use api_wire::arn::Arn;
use api_wire::sigv4::Caller;
use api_wire::types::{AccountId, Region};
use node_core::journal::JournalKind;

use super::pb;

/// Describes an event. It names an account or a region only if it is not the reader's. Without a
/// reader, those are the default ones.
pub fn sentence(event: &pb::Event, reader: Option<&Caller>) -> String {
    let defaults = (AccountId::default_account(), Region::default_region());
    let (account, region) =
        reader.map_or((&defaults.0, &defaults.1), |it| (&it.account, &it.region));
    let wording = Wording { event, account: account.as_str(), region: region.as_str() };
    // A newer node may have recorded the event.
    let text = wording.known().unwrap_or_else(|| {
        let fields = event.fields.iter().map(|(name, value)| format!(" {name}={}", word(value)));
        format!("{} {}{}", word(&event.action), word(&event.subject), String::from_iter(fields))
    });
    let first = text.chars().take(1).map(|first| first.to_ascii_uppercase());
    first.chain(text.trim_end_matches('.').chars().skip(1)).chain(['.']).collect()
}

struct Wording<'a> {
    event: &'a pb::Event,
    account: &'a str,
    region: &'a str,
}

impl Wording<'_> {
    fn known(&self) -> Option<String> {
        let pb::Event { node, subject, action, .. } = self.event;
        let (it, field) = (self.subject(), |name| self.field(name));
        Some(match (self.event.kind.parse().ok()?, action.as_str()) {
            (JournalKind::Node, "started") => {
                format!("{it} started with version {}", field("version")?)
            }
            (JournalKind::Node, "stopped") => match field("reason") {
                Some(reason) => format!("{it} stopped: {reason}"),
                None => format!("{it} stopped"),
            },
            (JournalKind::Node, "unreachable") => format!("node {node} cannot reach {it}"),
            (JournalKind::Node, "reachable") => format!("node {node} reaches {it} again"),
            (JournalKind::Leader, "elected") => {
                format!("node {node} took over as a leader of {it}")
            }
            (JournalKind::Move, "copying") => {
                format!("node {} is getting a replica of {it}", field("to_node")?)
            }
            (JournalKind::Move, "finished") => {
                let nodes = field("nodes")?.trim_matches(['[', ']']);
                format!("replicas of {it} have moved, and are now on nodes {nodes}")
            }
            (JournalKind::Quarantine, "quarantined") => {
                format!("node {node} quarantined a replica of {it} (cause: {})", field("cause")?)
            }
            (JournalKind::Quarantine, "released") => {
                format!("node {node} released a replica of {it} from quarantine")
            }
            (JournalKind::Throttle, action) => match (action, subject.as_str()) {
                ("started", "disk" | "memory") => format!("the {it} of node {node} is nearly full"),
                ("ended", "disk" | "memory") => format!("the {it} of node {node} has room again"),
                ("started", _) => format!("node {node} began to throttle calls to {it}"),
                _ => format!("node {node} stopped throttling {it}, after {}", self.calls()?),
            },
            (JournalKind::Worker, "paused") => {
                let (worker, seconds) = (field("worker")?, field("seconds")?);
                format!("the worker {worker} panicked, and pauses its work on {it} for {seconds} s")
            }
            (JournalKind::Worker, "panicked") => {
                format!("the worker {} panicked", field("worker")?)
            }
            (JournalKind::Admin, _) => self.operation() + &self.outcome(),
            (JournalKind::Api | JournalKind::Unsigned, _) => self.call("called")? + &self.outcome(),
            (JournalKind::Denied, _) => self.denial()?,
            (JournalKind::Journal, "dropped") => {
                format!("node {node} dropped {} of its {it} events", field("count")?)
            }
            (JournalKind::Journal, "reset") => {
                format!("node {node} replaced its journal: {}", field("reason")?)
            }
            (JournalKind::Node | JournalKind::Leader | JournalKind::Move, _) => return None,
            (JournalKind::Quarantine | JournalKind::Worker | JournalKind::Journal, _) => {
                return None;
            }
        })
    }

    fn calls(&self) -> Option<String> {
        let count = self.field("requests")?;
        Some(format!("{count} {}", if count == "1" { "call" } else { "calls" }))
    }

    /// A call to the admin port.
    fn operation(&self) -> String {
        let (it, request) = (self.subject(), self.field("request").unwrap_or_default());
        let request: serde_json::Value = serde_json::from_str(request).unwrap_or_default();
        let attempted = match self.event.action.as_str() {
            "Drain" if request["drain"] == false => format!("stop draining {it}"),
            "Drain" => format!("drain {it}"),
            "Remove" => format!("remove {it}"),
            "Transfer" => format!("make node {} a leader of {it}", request["node"]),
            "Retry" => format!("retry the quarantined replicas of {it}"),
            "Upgrade" => "upgrade the cluster".to_owned(),
            "Backup" => "back up the cluster".to_owned(),
            "Restore" => format!("take a restore to its next stage: {}", self.event.subject),
            "AcceptLoss" => format!("accept the loss of data in {it}"),
            "LoseObject" => format!("accept the loss of a tiered object of {it}"),
            "UnsafeRecover" => format!("recover {it} without a majority"),
            other => format!("run {other} on {it}"),
        };
        let caller = match self.field("caller") {
            Some("node") => "a node",
            Some("anonymous") => "an anonymous operator",
            _ => "an operator",
        };
        format!("{caller} asked to {attempted}")
    }

    fn call(&self, verb: &str) -> Option<String> {
        let principal = match self.field("principal")? {
            "anonymous" => "an anonymous caller".to_owned(),
            principal => self.resource(principal),
        };
        let (address, action) = (self.part(" from ", "address"), &self.event.action);
        Some(match self.event.subject.as_str() {
            "" | "*" => format!("{principal} {verb} {action}{address}"),
            _ => format!("{principal} {verb} {action} on {}{address}", self.subject()),
        })
    }

    fn denial(&self) -> Option<String> {
        let is_enforced = self.field("enforced")? == "true";
        let call = self.call(if is_enforced { "was denied" } else { "would be denied" })?;
        let reason = match self.field("reason")? {
            "unsigned" => "the call is not signed",
            "unknown_key" => "the access key is unknown",
            "signature" => "the signature is wrong",
            "expired" => "the signature or the session has expired",
            "policy" => "the policies do not allow it",
            other => other,
        };
        Some(format!("{call}: {reason}{}", self.part(". The access key is ", "access_key_id")))
    }

    fn outcome(&self) -> String {
        match self.field("outcome") {
            None | Some("ok") => String::new(),
            Some("interrupted") => ". It was interrupted, and may have taken effect".to_owned(),
            Some(error) => format!(". It failed: {error}"),
        }
    }

    fn subject(&self) -> String {
        let subject = self.event.subject.as_str();
        let key = subject.trim_end_matches(" (deliveries)");
        let is_node = subject.strip_prefix("node ").is_some_and(|id| id.parse::<u64>().is_ok());
        match Vec::from_iter(key.splitn(3, '/'))[..] {
            [account, region, name] if !subject.starts_with("arn:") => {
                stored(self.field("type"), &word(name)) + &self.location(account, region)
            }
            [""] => "the cluster".to_owned(),
            ["catalog"] => "the catalog".to_owned(),
            _ if is_node => subject.to_owned(),
            _ => self.resource(subject),
        }
    }

    /// Turns an ARN into words such as "queue orders".
    fn resource(&self, text: &str) -> String {
        let Some(arn) = Arn::parse(text) else {
            return word(text);
        };
        let name = match (arn.service, arn.resource.split_once(['/', ':'])) {
            ("iam", None) if arn.resource == "root" => "the root user".to_owned(),
            ("sqs", _) => format!("queue {}", word(arn.resource)),
            ("sns", None) => format!("topic {}", word(arn.resource)),
            ("sns", Some((topic, _))) if !arn.resource.contains('/') => {
                format!("a subscription of topic {}", word(topic))
            }
            ("s3", _) => format!("bucket {}", word(arn.resource)),
            ("kinesisvideo", Some((_, name))) => {
                format!("video stream {}", word(name.split('/').next().unwrap_or(name)))
            }
            (_, Some(("deliverystream", name))) => format!("delivery stream {}", word(name)),
            (_, Some(("autoScalingGroup", rest))) => {
                format!("scaling group {}", word(rest.split_once('/').map_or(rest, |it| it.1)))
            }
            (_, Some((noun, name))) => format!("{} {}", words(&word(noun)), word(name)),
            (_, None) => return word(text),
        };
        name + &self.location(arn.account, arn.region)
    }

    fn location(&self, account: &str, region: &str) -> String {
        let parts = [(" of account ", account, self.account), (" in ", region, self.region)];
        let foreign = parts.into_iter().filter(|(_, it, own)| !it.is_empty() && it != own);
        foreign.map(|(before, it, _)| before.to_owned() + &word(it)).collect()
    }

    /// A field after the words that introduce it, or nothing if it has no value.
    fn part(&self, before: &str, name: &str) -> String {
        let value = self.field(name).filter(|value| *value != "none");
        value.map(|value| before.to_owned() + &word(value)).unwrap_or_default()
    }

    fn field(&self, name: &str) -> Option<&str> {
        self.event.fields.get(name).map(String::as_str)
    }
}

/// What a group stores, by its `ResourceType`. Users do not know the names of internal resources.
fn stored(resource_type: Option<&str>, name: &str) -> String {
    match resource_type {
        Some("Deliveries") => format!("the deliveries of topic {name}"),
        Some("PushDeliveries") => format!("the deliveries of platform application {name}"),
        Some("TextMessages" | "TextDeliveries") => "the text messages".to_owned(),
        Some("BucketEvents") => "the events of buckets".to_owned(),
        Some("Metrics") => "CloudWatch's metrics".to_owned(),
        Some("Alarms") => "the alarms and scaling groups".to_owned(),
        Some("FunctionCoordinators") => "the scheduling of functions".to_owned(),
        Some("FunctionEvents") => format!("the waiting invocations of function {name}"),
        Some("FunctionCode") => "a function's code".to_owned(),
        Some("ApplicationCode") => "an application's code".to_owned(),
        Some(other) => format!("{} {name}", words(other)),
        None => name.to_owned(),
    }
}

/// Turns `LogGroup` and `log-group` into "log group".
fn words(name: &str) -> String {
    let spaced = name.chars().flat_map(|c| c.is_uppercase().then_some(' ').into_iter().chain([c]));
    String::from_iter(spaced).trim_start().replace('-', " ").to_lowercase()
}

/// Quotes a value that could pass for a part of the sentence. Clients choose some of the values.
fn word(value: &str) -> String {
    if value.contains(|c: char| !c.is_ascii_graphic() || c == '"') {
        return format!("{value:?}");
    }
    value.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each case is an event as `kind|action|subject|name=value…`, and then its sentence.
    const CASES: &str = r#"
        leader|elected|000000000000/us-east-1/orders|group=29|type=Queue
        Node 2 took over as a leader of queue orders.
        leader|elected|111111111111/eu-west-1/news (deliveries)|type=Deliveries
        Node 2 took over as a leader of the deliveries of topic news of account 111111111111 in eu-west-1.
        move|finished|000000000000/us-east-1//aws/lambda/f|nodes=[1, 2, 4]|type=LogGroup
        Replicas of log group /aws/lambda/f have moved, and are now on nodes 1, 2, 4.
        quarantine|quarantined|catalog|group=0|cause=files
        Node 2 quarantined a replica of the catalog (cause: files).
        node|unreachable|node 3
        Node 2 cannot reach node 3.
        throttle|ended|Publish|requests=15
        Node 2 stopped throttling Publish, after 15 calls.
        admin|Drain|node 3|caller=operator|request={"node":3,"drain":false}|outcome=ok
        An operator asked to stop draining node 3.
        api|PurgeQueue|arn:aws:sqs:us-east-1:000000000000:q|principal=arn:aws:iam::000000000000:root|address=::1|outcome=QueueDoesNotExist
        The root user called PurgeQueue on queue q from ::1. It failed: QueueDoesNotExist.
        denied|Invoke|arn:aws:lambda:us-east-1:000000000000:function:f|principal=arn:aws:iam::111111111111:user/ada|reason=policy|enforced=false
        User ada of account 111111111111 would be denied Invoke on function f: the policies do not allow it.
        denied|ListQueues||principal=anonymous|access_key_id=K. All is well|reason=unknown_key|enforced=true
        An anonymous caller was denied ListQueues: the access key is unknown. The access key is "K. All is well".
        weather|rained|here|mm=3
        Rained here mm=3."#;

    #[test]
    fn events_are_sentences() {
        for case in Vec::from_iter(CASES.trim().lines().map(str::trim)).chunks(2) {
            let mut parts = case[0].split('|');
            let [kind, action, subject] = [(); 3].map(|()| parts.next().unwrap().to_owned());
            let fields = parts.map(|field| field.split_once('=').unwrap());
            let fields = fields.map(|(name, value)| (name.into(), value.into())).collect();
            let event = pb::Event { node: 2, time_ms: 0, kind, action, subject, fields };
            assert_eq!(sentence(&event, None), case[1]);
        }
    }

    #[test]
    fn a_value_cannot_steer_the_terminal() {
        assert_eq!(word("a\u{202e}b"), r#""a\u{202e}b""#);
    }
}
