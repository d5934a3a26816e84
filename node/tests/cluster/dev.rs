//! `millrace dev` starts and stops quietly, and its data comes up on any port.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use harness::{Dev, PortBlock, TestLoad, client, millrace_command};

use crate::front::https::Http2Client;
use crate::recovery::{create, receive_exactly, send_each};

/// A newcomer reads every line, so none may be a false alarm.
#[tokio::test(flavor = "multi_thread")]
async fn it_starts_and_ends_without_an_alarm() {
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let (dev, output) = Dev::start(directory.path(), ports.address(0).port(), &[]);
    assert!(output.contains("Data: millrace-dev"), "{output}");
    let certificate = "millrace-dev/tls.crt";
    assert!(
        output.contains(&format!("https://, with the certificate in {certificate}")),
        "{output}"
    );
    // A second one on the same ports neither claims to be ready nor replaces the certificate.
    let mut second = millrace_command();
    second.args(["dev", "--port", &ports.address(0).port().to_string()]);
    let second = second.current_dir(directory.path()).output().unwrap();
    let errors = String::from_utf8_lossy(&second.stderr);
    assert!(!second.status.success() && errors.contains("--port"), "{errors}");
    assert_eq!(String::from_utf8_lossy(&second.stdout), "");
    let trusted = directory.path().join(certificate);
    let mut secure = Http2Client::connect(ports.address(0), &trusted).await.unwrap();
    let answer = secure.get("/?Action=CreateQueue&QueueName=secure").await.unwrap();
    assert!(answer.contains("<QueueUrl>https://"), "{answer}");
    drop(secure);
    dev.stop();
    let log = fs::read_to_string(directory.path().join("log")).unwrap();
    assert!(!log.contains('\u{1b}'), "colours in a file: {log}");
    for node in 1..=3 {
        let ready = format!("ready node={node}");
        assert_eq!(log.matches(&ready).count(), 1, "no {ready:?} in {log}");
    }
    // These measure time, so they rightly report the stalls and the slow start of a busy machine.
    let is_timed = |line: &str| line.contains("::watchdog") || line.contains("::blockers");
    let lines = || log.lines().filter(|line| !is_timed(line));
    assert!(!lines().any(|line| line.contains(" WARN ") || line.contains(" ERROR ")), "{log}");
    let at_the_end = lines().skip_while(|line| !line.contains("stopping")).count();
    assert!((1..=4).contains(&at_the_end), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_data_comes_up_on_any_port() {
    const LAST_ROUND: u16 = 3;
    let blocks = [PortBlock::reserve().unwrap(), PortBlock::reserve().unwrap()];
    let directory = tempfile::tempdir().unwrap();
    let mut sent = BTreeMap::new();
    for round in 0..=LAST_ROUND {
        // To and fro, and in between to where another port of the same node was.
        let port = blocks[usize::from(round % 2)].address(round / 2 % 3).port();
        let (dev, _) = Dev::start(directory.path(), port, &[]);
        let client = client(&format!("http://127.0.0.1:{port}"));
        let url = create(&client, "kept", 30).await;
        sent.append(&mut send_each(&client, &url, std::iter::once(format!("round {round}"))).await);
        if round == LAST_ROUND {
            receive_exactly(&client, &url, &sent).await;
        }
        dev.stop();
    }
    let ignored = fs::read_to_string(directory.path().join("millrace-dev/.gitignore")).unwrap();
    assert_eq!(ignored, "*\n");
}

#[test]
fn init_scripts_run_in_order_before_it_is_ready() {
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let binary = millrace_command().get_program().display().to_string();
    let health = format!("'{binary}' health --timeout-seconds 60 2>>order");
    for (name, text) in [
        ("2.sh", health.as_str()),
        ("1.sh", "echo first >>order; exit 1"),
        ("0/3.sh", "echo last >>order"),
        (".hidden/1.sh", "echo hidden >>order"),
        ("notes.txt", "echo notes >>order"),
    ] {
        let path = directory.path().join("ready.d").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let flags = ["--init-scripts", "ready.d"];
    let (dev, banner) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    let failures = "The init script ready.d/1.sh failed.\nThe init script ready.d/2.sh failed.\n";
    assert!(banner.ends_with(&format!("\n\n{failures}Ready.\n")), "{banner}");
    let order = fs::read_to_string(directory.path().join("order")).unwrap();
    let is_in_order =
        order.starts_with("first\n") && order.ends_with("The init scripts are running.\nlast\n");
    assert!(is_in_order, "{order}");
    dev.stop();
}

#[test]
fn init_scripts_act_as_the_root_under_access_control() {
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let path = |name: &str| directory.path().join(name);
    fs::write(path("root"), "operator:a-secret-for-this-test").unwrap();
    fs::write(path("1.sh"), "printf $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY >seen").unwrap();
    let flags = ["--init-scripts", ".", "--auth", "enforce", "--root-credentials-file", "root"];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    assert_eq!(fs::read(path("seen")).unwrap(), fs::read(path("root")).unwrap());
    dev.stop();
}

#[test]
fn init_scripts_get_no_keys_of_the_user_and_end_with_it() {
    TestLoad::Light.reserve();
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let path = |name: &str| directory.path().join(name);
    fs::write(path("1.sh"), "#!/bin/sh\r\n").unwrap();
    // The child keeps the output open for as long as it runs.
    let script = "env | grep ^AWS_ | sort >seen; (sleep 120; echo outlived) & kill $PPID; wait";
    fs::write(path("2.sh"), script).unwrap();
    fs::set_permissions(path("2.sh"), fs::Permissions::from_mode(0o755)).unwrap();
    let mut dev = Command::new(millrace_command().get_program());
    dev.args(["dev", "--init-scripts", ".", "--port", &ports.address(0).port().to_string()]);
    dev.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).env("HOME", directory.path());
    for name in ["ACCESS_KEY_ID", "SECRET_ACCESS_KEY", "SESSION_TOKEN", "ENDPOINT_URL_SQS"] {
        dev.env(format!("AWS_{name}"), "of-the-user");
    }
    let output = dev.env("MILLRACE_WORKER_THREADS", "3").current_dir(directory.path()).output();
    let (output, endpoint) = (output.unwrap(), ports.address(0));
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && log.contains("Windows line endings"), "{log}");
    assert_eq!(String::from_utf8_lossy(&output.stdout), "");
    let expected = format!(
        "AWS_ACCESS_KEY_ID=test\nAWS_DEFAULT_REGION=us-east-1\n\
         AWS_ENDPOINT_URL=http://{endpoint}\nAWS_SECRET_ACCESS_KEY=test\n"
    );
    assert_eq!(fs::read_to_string(path("seen")).unwrap(), expected);
}

#[test]
fn a_server_writes_nothing_into_a_directory_that_it_rejects() {
    // The address is invalid, so that a server that accepts the directory ends too.
    let flags = ["server", "--listen", "256.0.0.1:1", "--data-dir"];
    for (file, reason) in [("node-1/node.json", "`millrace dev`"), ("node.json", "node.json")] {
        let directory = tempfile::tempdir().unwrap();
        let file = directory.path().join(file);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, "damaged").unwrap();
        let output = millrace_command().args(flags).arg(directory.path()).output().unwrap();
        let log = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && log.contains(reason), "{log}");
        assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 1);
    }
}
