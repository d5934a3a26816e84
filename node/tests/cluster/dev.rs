//! `millrace dev`: what it prints to be pasted into a shell does what it says, and its data comes
//! up on any port.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use crate::harness::{Ports, client, first_call, millrace_command, poll, run, venv};
use crate::recovery::addresses::rounds;
use crate::recovery::{create, receive_exactly, send_each};

const LIMIT: Duration = Duration::from_secs(60);

/// Killed at the end, however the test ends.
struct Dev {
    child: Child,
    printed: PathBuf,
}

impl Dev {
    /// Starts it on a port, its output in `folder`, and waits until it says that it is ready.
    fn start(folder: &Path, port: u16, arguments: &[&str]) -> (Dev, String) {
        let printed = folder.join("printed");
        let log = File::options().create(true).append(true).open(folder.join("log"));
        let child = millrace_command()
            .args(["dev", "--port", &port.to_string()])
            .args(arguments)
            .current_dir(folder)
            .stdin(Stdio::null())
            .stdout(File::create(&printed).unwrap())
            .stderr(log.unwrap())
            .spawn()
            .unwrap();
        let dev = Dev { child, printed };
        let text = poll::until(LIMIT, "dev to be ready", || {
            let text = fs::read_to_string(&dev.printed).ok()?;
            text.contains("receive-message").then_some(text)
        });
        let text = text.unwrap_or_else(|reason| {
            let log = fs::read_to_string(folder.join("log")).unwrap_or_default();
            panic!("{reason} on port {port}:\n{log}")
        });
        (dev, text)
    }

    fn stop(mut self) {
        kill_process(Pid::from_child(&self.child), Signal::INT).unwrap();
        let status = poll::until(LIMIT, "the end", || self.child.try_wait().ok().flatten());
        assert!(status.unwrap().success());
    }
}

impl Drop for Dev {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Runs lines in a new shell that knows nothing of AWS.
fn paste(lines: &[&str], path: &Path) -> Output {
    let usual = std::env::var("PATH").unwrap_or_default();
    let mut shell = Command::new("sh");
    shell.args(["-e", "-c", &lines.join("\n")]);
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AWS_")) {
        shell.env_remove(name);
    }
    let shell = shell.env("PATH", format!("{}:{usual}", path.display()));
    // Neither a profile of this machine nor its role in a cloud counts.
    let shell = shell
        .env("HOME", "/nonexistent")
        .env("AWS_EC2_METADATA_DISABLED", "true");
    shell.output().unwrap()
}

#[test]
fn the_printed_commands_work() {
    let programs = venv::programs();
    let ports = Ports::reserve().unwrap();
    let folder = tempfile::tempdir().unwrap();
    let (dev, all) = Dev::start(folder.path(), ports.address(0).port(), &["--ephemeral"]);
    let commands: Vec<&str> = all.lines().filter_map(|line| line.strip_prefix("    ")).collect();
    assert!(commands.len() >= 5, "{commands:#?}");
    let out = paste(&commands, &programs);
    let text = String::from_utf8_lossy(&out.stdout);
    let errors = String::from_utf8_lossy(&out.stderr);
    assert!(out.status.success(), "{text}{errors}");
    assert!(text.contains(r#""Body": "first message""#), "{text}");

    // The SDKs get the variables alone.
    let exports = commands
        .iter()
        .copied()
        .filter(|line| line.starts_with("export "));
    let exports: Vec<&str> = exports.collect();
    for (program, says) in first_call::programs() {
        let mut words = vec![program.get_program()];
        words.extend(program.get_args());
        let words = words.iter().map(|word| format!("'{}'", word.display()));
        let variables = program.get_envs();
        let variables = variables.map(|(name, value)| {
            format!(
                "export {}='{}'",
                name.display(),
                value.unwrap_or_default().display()
            )
        });
        let run = words.collect::<Vec<_>>().join(" ");
        let variables: Vec<String> = variables.collect();
        let mut lines = exports.clone();
        lines.extend(variables.iter().map(String::as_str));
        lines.push(&run);
        let out = paste(&lines, &programs);
        let errors = String::from_utf8_lossy(&out.stderr);
        assert_eq!(
            String::from_utf8_lossy(&out.stdout).trim(),
            says,
            "{run}: {errors}"
        );
    }
    dev.stop();
}

#[test]
fn topics_reach_an_inbox_and_may_leave_out_signatures() {
    let ports = Ports::reserve().unwrap();
    let folder = tempfile::tempdir().unwrap();
    let flags = ["--ephemeral", "--unsigned-queue-notifications"];
    let (dev, said) = Dev::start(folder.path(), ports.address(0).port(), &flags);
    let endpoint = format!("http://{}", ports.address(0));
    assert!(said.contains("/_millrace/inbox"), "{said}");
    run(venv::script("sns_dev.py").arg(endpoint)).unwrap();
    dev.stop();
}

/// Who tries it out reads every line. None alarms about nothing, from the start to the end.
#[test]
fn it_starts_and_ends_without_an_alarm() {
    let ports = Ports::reserve().unwrap();
    let folder = tempfile::tempdir().unwrap();
    let (dev, said) = Dev::start(folder.path(), ports.address(0).port(), &[]);
    assert!(said.contains("Data: millrace-dev"), "{said}");
    let certificate = "millrace-dev/tls.crt";
    assert!(
        said.contains(&format!("https://, with the certificate in {certificate}")),
        "{said}"
    );
    // A second one on the same ports neither claims to be ready nor replaces the certificate.
    let mut second = millrace_command();
    second.args(["dev", "--port", &ports.address(0).port().to_string()]);
    let second = second.current_dir(folder.path()).output().unwrap();
    let errors = String::from_utf8_lossy(&second.stderr);
    assert!(!second.status.success() && errors.contains("--port"), "{errors}");
    assert_eq!(String::from_utf8_lossy(&second.stdout), "");
    let mut secure = venv::script("https.py");
    secure.arg(ports.address(0).to_string());
    run(secure.arg(folder.path().join(certificate))).unwrap();
    dev.stop();
    let log = fs::read_to_string(folder.path().join("log")).unwrap();
    assert!(!log.contains('\u{1b}'), "colours in a file: {log}");
    // A machine on which all tests run at once may stand still.
    let alarms = log
        .lines()
        .filter(|line| !line.contains("node::telemetry::watchdog"))
        .filter(|line| line.contains(" WARN ") || line.contains(" ERROR "));
    assert_eq!(alarms.collect::<Vec<_>>(), Vec::<&str>::new(), "{log}");
    for node in 1..=3 {
        let ready = format!("ready node={node}");
        assert_eq!(log.matches(&ready).count(), 1, "no {ready:?} in {log}");
    }
    let (_, end) = log.split_once("stopping").unwrap();
    assert!(end.lines().count() <= 4, "{end}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_data_comes_up_on_any_port() {
    let blocks = [Ports::reserve().unwrap(), Ports::reserve().unwrap()];
    let folder = tempfile::tempdir().unwrap();
    let mut sent = BTreeMap::new();
    for round in 0..rounds() + 1 {
        // To and fro, and in between to where another port of the same node was.
        let port = blocks[usize::from(round % 2)].address(round / 2 % 3).port();
        let (dev, _) = Dev::start(folder.path(), port, &[]);
        let client = client(&format!("http://127.0.0.1:{port}"));
        let url = create(&client, "kept", 30).await;
        sent.append(&mut send_each(&client, &url, std::iter::once(format!("round {round}"))).await);
        if round == rounds() {
            receive_exactly(&client, &url, &sent).await;
        }
        dev.stop();
    }
    let ignored = fs::read_to_string(folder.path().join("millrace-dev/.gitignore")).unwrap();
    assert_eq!(ignored, "*\n");
}
