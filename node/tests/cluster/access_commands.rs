//! The commands against a node in `enforce` mode.

use std::time::Duration;

use harness::root::{self, TestCredentials};
use harness::{TestCluster, millrace_command, poll, run};
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(60);
const QUEUE: &str = "arn:aws:sqs:us-east-1:000000000000:orders";
const TOPIC: &str = "arn:aws:sns:us-east-1:000000000000:news";

#[test]
fn commands_work_in_enforce_mode() {
    let cluster = TestCluster::start_enforcing(1, &[]);
    let admin = Shell { cluster: &cluster, keys: None };
    assert_eq!(admin.ok("whoami"), "arn:aws:iam::000000000000:root");
    accounts_are_created_and_reset(&admin);
    explanations_name_the_statement(&admin);

    let session = admin.call("sts", "GetSessionToken", &[]);
    let session = admin.with(root::keys(&session["Credentials"]));
    session.ok("smoke");
    session.ok("stream list");
    topics_get_access_to_their_queues(&session);
    the_benchmark_uses_a_key(&session);
}

fn accounts_are_created_and_reset(admin: &Shell<'_>) {
    let shop = admin.with(root::keys(&admin.json("account create shop --id 111111111111")));
    assert_eq!(shop.ok("whoami"), "arn:aws:iam::111111111111:root");
    assert_output_contains(&admin.ok("account list"), "111111111111  shop");
    assert_output_contains(&shop.run("account create").unwrap_err(), "AccessDenied");

    let renewed = admin.with(root::keys(&admin.json("account reset-keys 111111111111")));
    assert_eq!(renewed.json("whoami")["Account"], "111111111111");
    assert_output_contains(&shop.run("whoami").unwrap_err(), "InvalidClientTokenId");
}

fn explanations_name_the_statement(admin: &Shell<'_>) {
    let rights = json!([
        { "Effect": "Allow", "Action": "sns:Publish", "Resource": "*" },
        { "Sid": "Orders", "Effect": "Allow", "Action": "sqs:*Message", "Resource": QUEUE },
    ]);
    root::create_user(admin.cluster.addresses()[0], "ada", &rights);
    let policy = json!({ "Statement": {
        "Sid": "NoGuests", "Effect": "Deny", "Principal": "*", "Action": "sqs:*", "Resource": QUEUE,
        "Condition": { "IpAddress": { "aws:SourceIp": "10.9.0.0/16" } },
    }});
    let queue = [
        ("QueueName", "orders"),
        ("Attribute.1.Name", "Policy"),
        ("Attribute.1.Value", &policy.to_string()),
    ];
    admin.call("sqs", "CreateQueue", &queue);

    let explain =
        |words: &str| admin.ok(&format!("policy explain --principal user/ada {words} {QUEUE}"));
    let allowed = explain("sqs:SendMessage");
    assert_output_contains(&allowed, "Allowed: ");
    assert_output_contains(&allowed, "statement 2 (Orders) of the user policy user_ada_rights");
    assert_output_contains(&allowed, "aws:SourceIp was treated as absent");
    let denied = explain("sqs:SendMessage --context aws:SourceIp=10.9.1.1");
    assert_output_contains(&denied, "Denied: ");
    assert_output_contains(&denied, "statement 1 (NoGuests) of the resource policy");
    assert_output_contains(&explain("sqs:PurgeQueue"), "no identity-based policy allows");
}

fn topics_get_access_to_their_queues(shell: &Shell<'_>) {
    shell.call("sns", "CreateTopic", &[("Name", "news")]);
    for _ in 0..2 {
        shell.ok("topic subscribe news orders --raw");
    }
    let url = format!("{}/000000000000/orders", shell.cluster.endpoint(0));
    let members = [("QueueUrl", url.as_str()), ("AttributeName.1", "Policy")];
    let policy = shell.call("sqs", "GetQueueAttributes", &members).to_string();
    assert_output_contains(&policy, "NoGuests");
    assert_eq!(policy.matches(TOPIC).count(), 1, "{policy}");

    let mut tail = shell.command("topic tail news --count 1");
    let tail = std::thread::spawn(move || run(&mut tail));
    let is_printed = || {
        shell.ok("topic publish news hello");
        tail.is_finished().then_some(())
    };
    poll::until(LIMIT, "tail to print a message", is_printed).unwrap();
    assert_eq!(tail.join().unwrap().unwrap(), "hello\n");
}

fn the_benchmark_uses_a_key(shell: &Shell<'_>) {
    let key = shell.ok("key create bench");
    assert_output_contains(&shell.ok("key list"), &format!("{key}  alias/bench"));
    let bench = "bench receive --messages 10 --connections 2 --seconds 120 --kms-key";
    assert_eq!(shell.json(&format!("{bench} alias/bench"))["messages"], 10);
    assert_output_contains(
        &shell.run(&format!("{bench} alias/absent")).unwrap_err(),
        "alias/absent",
    );
}

#[track_caller]
fn assert_output_contains(printed: &str, words: &str) {
    assert!(printed.contains(words), "no {words:?} in: {printed}");
}

/// Runs commands with these keys, or as the root user.
struct Shell<'a> {
    cluster: &'a TestCluster,
    keys: Option<TestCredentials>,
}

impl Shell<'_> {
    fn with(&self, keys: TestCredentials) -> Self {
        Self { cluster: self.cluster, keys: Some(keys) }
    }

    fn command(&self, words: &str) -> std::process::Command {
        let mut command = millrace_command();
        root::sign_in(&mut command)
            .envs(self.keys.iter().flatten().cloned())
            .env("AWS_ENDPOINT_URL", self.cluster.endpoint(0))
            .env("AWS_REGION", "us-east-1")
            .args(words.split(' '));
        command
    }

    fn run(&self, words: &str) -> Result<String, String> {
        run(&mut self.command(words))
    }

    #[track_caller]
    fn ok(&self, words: &str) -> String {
        self.run(words).unwrap().trim_end().to_owned()
    }

    fn json(&self, words: &str) -> Value {
        serde_json::from_str(&self.ok(&format!("{words} --output json"))).unwrap()
    }

    /// Calls the API directly, always as the root user.
    fn call(&self, service: &str, action: &str, members: &[(&str, &str)]) -> Value {
        root::query(self.cluster.addresses()[0], service, action, members)
    }
}
