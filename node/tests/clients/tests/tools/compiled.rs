//! Clients in Java and Go. Maven and Go fetch the libraries; our programs are compiled here. Go
//! itself is one of the Python packages.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::installed::{once, run};
use super::venv;

/// Where the programs in Java are, and what settles how they log.
const JAVA: &str = "tests/clients/java";
const KINESIS: &str = "tests/clients/java/kinesis";
/// The module to which all programs in Go belong.
const GO: &str = "tests/clients/first_call";

/// A command that runs one of our programs in `node/tests/clients/java`.
pub(crate) fn java(class: &str) -> Command {
    java_of(JAVA, "java-clients", "java-programs", class)
}

/// The same for `node/tests/clients/java/kinesis`, whose libraries want other versions of what they
/// share.
pub(crate) fn kinesis(class: &str) -> Command {
    java_of(KINESIS, "kinesis-clients", "kinesis-programs", class)
}

/// The same for the clients of video streams.
pub(crate) fn video(class: &str) -> Command {
    java_of("tests/clients/java/video", "video-clients", "video-programs", class)
}

/// Runs a program of a directory with the libraries of its project. Both are installed under these
/// names.
fn java_of(directory: &str, libraries: &str, programs: &str, class: &str) -> Command {
    let project = Path::new(directory).join("pom.xml");
    let libraries = java_libraries(libraries, &project).join("*");
    let files = fs::read_dir(directory).expect("the programs are in the repository");
    let files = files.map(|file| file.expect("a directory in the repository can be read").path());
    let files = files.filter(|file| file.extension().is_some_and(|end| end == "java"));
    let mut sources: Vec<PathBuf> = files.collect();
    sources.sort();
    let wanted = sources.iter().fold(text(&project), |all, file| all + &text(file));
    let classes = once(programs, &wanted, &format!("{class}.class"), |directory| {
        let mut javac = Command::new("javac");
        // Spring looks at the names of parameters.
        javac.args(["-parameters", "-encoding", "UTF-8", "-cp"]);
        run(javac.arg(&libraries).arg("-d").arg(directory).args(&sources));
    });
    let mut command = Command::new("java");
    let path = [classes, PathBuf::from(directory), libraries];
    let path = std::env::join_paths(path).expect("no colon in the target directory's name");
    // It runs for seconds: the slow compiler would take more than it gives.
    command
        .args(["-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8"])
        .arg("-cp")
        .arg(path)
        .arg(class);
    command
}

/// Has a program in Java trust this authority and no other: it has a store of its own for them.
pub(crate) fn trust_in_java(client: &mut Command, authority: &Path) {
    let store = authority.with_extension("p12");
    if !store.exists() {
        let mut keytool = Command::new("keytool");
        keytool.args(["-importcert", "-noprompt", "-storepass", "password", "-file"]);
        run(keytool.arg(authority).arg("-keystore").arg(&store));
    }
    let trust = "-Djavax.net.ssl.trustStore";
    let options = format!("{trust}={} {trust}Password=password", store.display());
    client.env("JAVA_TOOL_OPTIONS", options);
}

/// The libraries that a project of Maven names. They are installed under this name.
pub(crate) fn java_libraries(name: &str, project: &Path) -> PathBuf {
    let directory = once(name, &text(project), "lib", |directory| {
        let mut maven = Command::new("mvn");
        maven.args(["--batch-mode", "--quiet", "dependency:copy-dependencies", "--file"]);
        maven.arg(project);
        run(maven.arg(format!("-DoutputDirectory={}", directory.join("lib").display())));
    });
    directory.join("lib")
}

/// A program in Go, built with exactly the modules of `go.sum`. Its path starts at the module.
pub(crate) fn go(name: &str, source: &str) -> PathBuf {
    let wanted = [source, "go.mod", "go.sum"].map(|file| text(&Path::new(GO).join(file)));
    let directory = once(name, &wanted.concat(), "program", |directory| {
        let mut go = Command::new(venv::programs().join("go"));
        go.args(["build", "-mod=readonly", "-o"]).arg(directory.join("program"));
        run(go.arg(source).current_dir(GO));
    });
    directory.join("program")
}

fn text(file: &Path) -> String {
    fs::read_to_string(file).expect("the programs are in the repository")
}
