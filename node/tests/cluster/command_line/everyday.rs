//! Pipes and files, `queue update`, `topic subscribe`, and plain flags in place of JSON.

use std::fs;

use harness::{Dev, PortBlock, TestLoad, raw};
use serde_json::{Value, json};

use super::Shell;

#[test]
fn everyday_commands_need_no_json() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let flags = ["--ephemeral", "--no-runner", "--no-cooldowns"];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    let endpoint = format!("http://{}", ports.address(0));
    let shell = Shell { directory: directory.path(), endpoint };
    send_from_pipes_and_files(&shell);
    update_a_queue(&shell);
    create_with_flags(&shell);
    subscribe_with_each_protocol(&shell);
    let path = "/2015-03-31/functions/resize/policy";
    let policy = raw(ports.address(0), "GET", path, &[], b"").unwrap().body;
    assert_eq!(policy.matches("sns.amazonaws.com").count(), 1, "{policy}");
    fs::write(directory.path().join("door"), "not Matroska").unwrap();
    shell.expect_output(
        "video put door door --create",
        1,
        &["| millrace video put door - --create\n"],
    );
    dev.stop();
}

fn bodies(shell: &Shell<'_>, line: &str) -> Value {
    shell.json(line).as_array().unwrap().iter().map(|it| it["Body"].clone()).collect()
}

fn send_from_pipes_and_files(shell: &Shell<'_>) {
    shell.ok("queue create work.fifo --attribute ContentBasedDeduplication=true");
    let send = "queue send work.fifo --group g";
    shell.piped(&format!("{send} -"), b"two\nlines\n", 0);
    fs::write(shell.directory.join("lines"), "a\r\n\nb").unwrap();
    assert_eq!(shell.ok(&format!("{send} --file lines --lines")).lines().count(), 2);
    let output = shell.piped(&format!("{send} - --lines"), b"c\n\xff\nd\n", 9);
    assert!(output.contains("line 2") && output.contains("UTF-8"), "{output}");
    assert_eq!(bodies(shell, "queue peek work.fifo"), json!(["two\nlines\n", "a", "b", "c"]));
    shell.expect_output(&format!("{send} --file /dev/zero"), 1, &["larger than 10 MiB"]);
    shell.expect_output(&format!("{send} - --lines --deduplication-id 1"), 2, &[]);
    shell.ok("stream create clicks --shards 1");
    shell.piped("stream put clicks ada - --lines", b"x\ny\n", 0);
    assert_eq!(bodies(shell, "stream peek clicks"), json!(["x", "y"]));
    shell.ok("topic create news");
    assert_eq!(shell.ok("topic publish news --file lines --lines").lines().count(), 2);
}

fn update_a_queue(shell: &Shell<'_>) {
    shell.ok("queue create jobs --visibility-timeout 7");
    shell.expect_output("queue create jobs --visibility-timeout 8", 1, &["millrace queue update"]);
    shell.expect_output("queue update jobs", 2, &[]);
    shell.expect_output("queue update jobs --max-receives 2", 2, &["--dead-letter-queue"]);
    let output = shell.expect_output("queue update jobs --attribute Typo=1", 1, &["Typo"]);
    assert!(!output.contains("--help"), "{output}");
    shell.ok("queue update jobs --dead-letter-queue dead");
    shell.ok("queue update jobs --max-receives 2");
    shell.ok("queue delete dead");
    let diagnosis =
        shell.expect_output("queue why jobs", 8, &["The dead-letter queue dead does not exist"]);
    shell.ok(diagnosis.split("$ millrace ").nth(1).unwrap().lines().next().unwrap());
    shell.ok("queue why jobs");
    shell.expect_output("queue show jobs", 0, &[r#""maxReceiveCount":2"#, "VisibilityTimeout: 7"]);
    shell.ok("queue update jobs --no-dead-letter-queue --visibility-timeout 9");
    let shown = shell.expect_output("queue show jobs", 0, &["VisibilityTimeout: 9"]);
    assert!(!shown.contains("RedrivePolicy"), "{shown}");
}

fn create_with_flags(shell: &Shell<'_>) {
    shell.ok("alarm create backlog --queue jobs --above 10 --periods 3 --notify news");
    let parts = ["Value: jobs", "Threshold: 10", "GreaterThan", "Periods: 3", "0:news"];
    shell.expect_output("alarm show backlog", 0, &parts);
    shell.ok("alarm create cold --namespace shop --metric heat --statistic p99 --below -1");
    shell.expect_output(
        "alarm show cold",
        0,
        &["ExtendedStatistic: p99", "LessThan", "Threshold: -1"],
    );
    for flags in ["", " --queue jobs", " --above 1", " --namespace shop --above 1"] {
        shell.expect_output(&format!("alarm create partial{flags}"), 2, &[]);
    }
    shell.ok("bucket create files");
    shell.ok("firehose create lake --bucket files --role app --prefix in/");
    shell.piped("firehose put lake - --lines", b"x\ny\n", 0);
    shell.expect_output("firehose show lake", 0, &["s3://files/in/"]);
    shell.ok("firehose create copy --bucket files --role app --stream clicks --interval 60 --gzip");
    shell.expect_output("firehose show copy", 0, &["stream/clicks", "60 s"]);
}

fn subscribe_with_each_protocol(shell: &Shell<'_>) {
    shell.write_zip("code.zip", "");
    shell.ok("function create resize --zip code.zip --runtime python3.12 --handler app.handler \
              --role arn:aws:iam::000000000000:role/app");
    let queue_url = format!("{}/000000000000/jobs", shell.endpoint);
    for subscriber in [
        &queue_url,
        "resize --protocol lambda",
        "arn:aws:lambda:us-east-1:000000000000:function:resize",
        "lake --protocol firehose --role app --raw",
        "+15550100",
    ] {
        let output =
            shell.expect_output(&format!("topic subscribe news {subscriber}"), 0, &[":news:"]);
        assert!(!output.contains("could not"), "{output}");
    }
    for subscriber in [
        "http://127.0.0.1:1/hook",
        "https://127.0.0.1:1/hook",
        "ada@example.com",
        "bob@example.com --protocol email-json",
    ] {
        shell.expect_output(
            &format!("topic subscribe news {subscriber}"),
            0,
            &["until it confirms"],
        );
    }
    let shown = shell.json("topic show news");
    let all = shown["Subscriptions"].as_array().unwrap().iter();
    let mut protocols = Vec::from_iter(all.map(|one| one["Protocol"].as_str().unwrap()));
    protocols.sort_unstable();
    assert_eq!(protocols.join(" "), "email email-json firehose http https lambda sms sqs");
}
