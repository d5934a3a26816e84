//! The commands of clients and operators, and the settings that they share with AWS's tools.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use harness::{TestCluster, client, millrace_command, raw, run};

use crate::recovery::create;

mod endpoint;
mod everyday;
mod resources;

/// A user's shell, whose only variable of AWS is the endpoint.
struct Shell<'a> {
    directory: &'a Path,
    endpoint: String,
}

impl Shell<'_> {
    fn command(&self, line: &str) -> Command {
        let mut command = millrace_command();
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AWS_")) {
            command.env_remove(name);
        }
        command.current_dir(self.directory).env("HOME", self.directory);
        command.env("AWS_ENDPOINT_URL", &self.endpoint).args(line.split(' '));
        command
    }

    /// The output and the errors of a command that gets `input`, and must exit with `code`.
    fn piped(&self, line: &str, input: &[u8], code: i32) -> String {
        let mut command = self.command(line);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(input).unwrap();
        let done = child.wait_with_output().unwrap();
        let output = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
        assert_eq!(done.status.code(), Some(code), "{line}: {output}");
        output
    }

    /// The output of a command that must succeed.
    fn ok(&self, line: &str) -> String {
        run(&mut self.command(line)).unwrap_or_else(|errors| panic!("{line}: {errors}"))
    }

    /// Writes a zip file with one entry.
    fn write_zip(&self, name: &str, content: &str) {
        let mut zip = zip::ZipWriter::new(fs::File::create(self.directory.join(name)).unwrap());
        zip.start_file("app.py", zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
        zip.finish().unwrap();
    }

    fn json(&self, line: &str) -> serde_json::Value {
        serde_json::from_str(&self.ok(&format!("{line} --output json"))).unwrap()
    }

    fn expect_output(&self, line: &str, code: i32, parts: &[&str]) -> String {
        let output = self.piped(line, b"", code);
        assert!(parts.iter().all(|part| output.contains(part)), "{line}: no {parts:?} in {output}");
        output
    }
}

fn create_topic(cluster: &TestCluster, account: &str, region: &str, name: &str) {
    let scope = format!("{account}/20260101/{region}/sns/aws4_request");
    let signature = format!("AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=0");
    let headers = [
        ("content-type", "application/x-www-form-urlencoded"),
        ("authorization", signature.as_str()),
    ];
    let form = format!("Action=CreateTopic&Name={name}");
    raw(cluster.addresses()[0], "POST", "/", &headers, form.as_bytes()).unwrap();
}

/// Runs `millrace topic` with the cluster's directory as its home, and only these AWS variables.
fn topic(
    cluster: &TestCluster,
    variables: &[(&str, &str)],
    words: &[&str],
) -> Result<String, String> {
    let mut command = millrace_command();
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AWS_")) {
        command.env_remove(name);
    }
    command.env("HOME", cluster.directory()).envs(variables.iter().copied());
    run(command.arg("topic").args(words))
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_follow_the_settings_of_aws_and_show_a_whole_topic() {
    let cluster = TestCluster::start(1);
    let endpoint = cluster.endpoint(0);
    create_topic(&cluster, "test", "us-east-1", "virginia");
    create_topic(&cluster, "test", "eu-west-1", "ireland");
    create_topic(&cluster, "test", "eu-west-3", "paris");
    create_topic(&cluster, "111111111111", "eu-west-3", "shop");
    let aws = cluster.directory().join(".aws");
    fs::create_dir(&aws).unwrap();
    let config = format!(
        "[default]\nendpoint_url = {endpoint}\n\n\
         [profile shop]\nregion = eu-west-3\nendpoint_url = {endpoint}\n"
    );
    fs::write(aws.join("config"), config).unwrap();
    fs::write(aws.join("credentials"), "[shop]\naws_access_key_id = 111111111111\n").unwrap();

    let list = |variables: &[(&str, &str)]| topic(&cluster, variables, &["list"]).unwrap();
    let (region, fallback) = (("AWS_REGION", "eu-west-1"), ("AWS_DEFAULT_REGION", "eu-west-3"));
    let (profile, key) = (("AWS_PROFILE", "shop"), ("AWS_ACCESS_KEY_ID", "test"));
    assert_eq!(list(&[]).trim(), "virginia");
    assert_eq!(list(&[fallback]).trim(), "paris");
    assert_eq!(list(&[region, fallback]).trim(), "ireland");
    assert_eq!(list(&[profile]).trim(), "shop");
    assert_eq!(list(&[profile, key]).trim(), "paris");
    assert_eq!(list(&[profile, key, region]).trim(), "ireland");
    let flagged = topic(&cluster, &[region], &["list", "--region", "eu-west-3"]);
    assert_eq!(flagged.unwrap().trim(), "paris");
    let typo = topic(&cluster, &[], &["--profile", "shpo", "list"]).unwrap_err();
    assert!(typo.contains("the profile shpo is neither in"), "{typo}");

    create(&client(&endpoint), "orders", 30).await;
    for queue in ["orders", "odrers"] {
        topic(&cluster, &[], &["subscribe", "virginia", queue]).unwrap();
    }
    let shown = topic(&cluster, &[], &["show", "virginia"]).unwrap();
    assert!(shown.contains("SubscriptionsConfirmed: 2"), "{shown}");
    let missing = shown.lines().filter(|line| line.contains("The queue does not exist"));
    let missing: Vec<&str> = missing.collect();
    assert!(matches!(missing[..], [line] if line.contains(":odrers ")), "{shown}");
}
