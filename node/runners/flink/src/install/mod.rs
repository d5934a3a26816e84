//! `millrace flink install`: fetches a pinned Flink, and builds our Java code for it.
//!
//! Each part is made in a scratch directory and then renamed, so a part that exists is complete.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::Context;
use clap::Args;
use clap::builder::PossibleValuesParser;
use node_runner::download::MAVEN_CENTRAL;

mod compile;
mod download;

use download::{Artifact, ArtifactOrigin};

/// The supported runtimes. The first is the default.
pub(crate) const RUNTIMES: [FlinkRelease; 2] = [
    FlinkRelease {
        name: "FLINK-2_3",
        version: "2.3.0",
        has_sql: true,
        archive: Artifact {
            file: "apache_flink_libraries-2.3.0-py2.py3-none-any.whl",
            sha256: "38ece876553286b3a285cf344c2d2038f8a7ca10da5df54d5107250386d64151",
            origin: ArtifactOrigin::Pip("apache-flink-libraries==2.3.0"),
        },
    },
    FlinkRelease {
        name: "FLINK-1_20",
        version: "1.20.5",
        has_sql: false,
        archive: Artifact {
            file: "apache_flink_libraries-1.20.5.tar.gz",
            sha256: "e6aee62ea1a1fe7b32e28894ad079f3f1a50a372a4caac3df52405267f4228c8",
            origin: ArtifactOrigin::Pip("apache-flink-libraries==1.20.5"),
        },
    },
];
const AWS_LIBRARY: Artifact = Artifact {
    file: "aws-kinesisanalytics-runtime-1.2.0.jar",
    sha256: "b3b940a060044304193594756757d9b0d167c63e61e72654a2e41d166f3be67d",
    origin: ArtifactOrigin::Maven("com/amazonaws/aws-kinesisanalytics-runtime/1.2.0"),
};
/// The only runtime that can load the plugin.
const S3_RUNTIME: &str = "FLINK-2_3";
const S3_PLUGIN: Artifact = Artifact {
    file: "flink-s3-fs-presto-2.3.0.jar",
    sha256: "ab017e92278a2fe1f41872dfe6d0ef0a5fcd32322cf79ae4c81934cabec2e3a3",
    origin: ArtifactOrigin::Maven("org/apache/flink/flink-s3-fs-presto/2.3.0"),
};
const S3_DIRECTORY: &str = "plugins/s3";
const INSTALL_JDK: &str = "install a JDK 17, such as openjdk-17-jdk-headless, or set JAVA_HOME";

/// Flags of `flink install`.
#[derive(Args, Debug)]
pub struct FlinkInstallFlags {
    /// Comma-separated runtimes to install.
    #[arg(long, value_delimiter = ',', default_value = RUNTIMES[0].name)]
    #[arg(value_parser = PossibleValuesParser::new(RUNTIMES.map(|runtime| runtime.name)))]
    runtime: Vec<String>,
    /// Add the plugin for checkpoints in S3 to FLINK-2_3.
    #[arg(long)]
    s3: bool,
    /// Download nothing, and take the files from this directory.
    #[arg(long, value_name = "DIRECTORY")]
    from: Option<PathBuf>,
    /// The URL of a mirror of Maven Central.
    #[arg(long, value_name = "URL", default_value = MAVEN_CENTRAL)]
    maven_repository: String,
}

/// A release of Flink.
pub(crate) struct FlinkRelease {
    /// Its name in AWS's API.
    pub(crate) name: &'static str,
    version: &'static str,
    /// Whether our connector is built for it.
    has_sql: bool,
    archive: Artifact,
}

/// The files of a runtime.
pub(crate) struct FlinkInstallation {
    pub(crate) java: PathBuf,
    /// It has Flink's `lib` and `plugins`.
    pub(crate) root: PathBuf,
    /// Our jars. Each version of their sources has a directory, so running JVMs keep theirs.
    own: PathBuf,
}

impl FlinkInstallation {
    fn locate(runtime: &FlinkRelease) -> anyhow::Result<FlinkInstallation> {
        let home = std::env::var_os("MILLRACE_FLINK_HOME").map(PathBuf::from);
        let home = home.or_else(|| Some(std::env::home_dir()?.join(".cache/millrace/flink")));
        let home = home.context("there is no home directory: set MILLRACE_FLINK_HOME")?;
        let root = std::path::absolute(home)?.join(runtime.version);
        Ok(FlinkInstallation {
            java: jdk_tool("java")?,
            own: root.join(format!("millrace-{}", *compile::VERSION)),
            root,
        })
    }

    /// The JVM's options for its class paths, and for an agent that trusts `certificates`.
    pub(crate) fn options(&self, certificates: &str) -> [String; 4] {
        let (root, own) = (self.root.display(), self.own.display());
        [
            format!("-Xbootclasspath/a:{own}/boot.jar"),
            format!("-javaagent:{own}/millrace.jar={certificates}"),
            "-cp".to_owned(),
            // Our config.properties hides that of AWS's library.
            format!("{own}/millrace.jar:{root}/lib/*:{root}/{}", AWS_LIBRARY.file),
        ]
    }
}

/// Finds a runtime's installation, or says what to run.
pub(crate) fn find(name: &str) -> Result<FlinkInstallation, String> {
    let runtime = RUNTIMES.iter().find(|runtime| runtime.name == name);
    let runtime = runtime.ok_or_else(|| format!("{name} needs a newer runner"))?;
    let advice = format!("run `millrace flink install --runtime {name}`");
    match FlinkInstallation::locate(runtime) {
        Ok(found) if found.own.exists() => Ok(found),
        Ok(_) => Err(format!("{name} is not installed for this version of Millrace: {advice}")),
        Err(error) => Err(format!("{error}; then {advice}")),
    }
}

/// Says what to run, unless a runtime has the plugin for S3.
pub(crate) fn find_s3_plugin(name: &str) -> Result<(), String> {
    if name != S3_RUNTIME {
        return Err(format!("{name} needs a runner whose --state is a directory"));
    }
    let found = find(name)?.root.join(S3_DIRECTORY).exists().then_some(());
    found.ok_or(format!("{name} lacks S3: run `millrace flink install --runtime {name} --s3`"))
}

/// Installs the missing parts.
pub(crate) fn run(flags: &FlinkInstallFlags) -> anyhow::Result<()> {
    anyhow::ensure!(
        !flags.s3 || flags.runtime.iter().any(|name| name == S3_RUNTIME),
        "--s3 needs the runtime {S3_RUNTIME}"
    );
    let is_wanted = |runtime: &&FlinkRelease| flags.runtime.iter().any(|name| name == runtime.name);
    for runtime in RUNTIMES.iter().filter(is_wanted) {
        let target = FlinkInstallation::locate(runtime)?;
        let root = target.root.display();
        fs::create_dir_all(target.root.join("plugins"))
            .with_context(|| format!("cannot create {root}; set MILLRACE_FLINK_HOME"))?;
        let lock = File::open(&target.root)?;
        if lock.try_lock().is_err() {
            eprintln!("waiting for another installation in {root}");
            lock.lock()?;
        }
        install(flags, runtime, &target)?;
        eprintln!("{} is installed in {root}", runtime.name);
    }
    Ok(())
}

fn install(
    flags: &FlinkInstallFlags,
    runtime: &FlinkRelease,
    target: &FlinkInstallation,
) -> anyhow::Result<()> {
    let (root, lib) = (&target.root, target.root.join("lib"));
    if !target.own.exists() {
        // This fails before the long download.
        compile::check_compiler()?;
    }
    add(root, &root.join(AWS_LIBRARY.file), &|scratch| AWS_LIBRARY.fetch(flags, scratch))?;
    add(root, &lib, &|scratch| download::unpack(&runtime.archive.fetch(flags, scratch)?, scratch))?;
    if flags.s3 && runtime.name == S3_RUNTIME {
        add(root, &root.join(S3_DIRECTORY), &|scratch| {
            S3_PLUGIN.fetch(flags, scratch).map(|_| scratch.to_owned())
        })?;
    }
    add(root, &target.own, &|scratch| compile::build(runtime, &lib, scratch))
}

/// Creates `part` unless it exists. `make` returns a file, or a flat directory, in the scratch
/// directory that it gets.
fn add(
    root: &Path,
    part: &Path,
    make: &dyn Fn(&Path) -> anyhow::Result<PathBuf>,
) -> anyhow::Result<()> {
    if part.exists() {
        return Ok(());
    }
    let scratch = root.join("scratch");
    let _ = fs::remove_dir_all(&scratch);
    fs::create_dir(&scratch).with_context(|| format!("cannot write to {}", root.display()))?;
    let added = make(&scratch).and_then(|made| {
        for entry in made.read_dir().into_iter().flatten() {
            File::open(entry?.path())?.sync_all()?;
        }
        File::open(&made)?.sync_all()?;
        Ok(fs::rename(made, part)?)
    });
    let _ = fs::remove_dir_all(&scratch);
    added
}

fn jdk_tool(name: &str) -> anyhow::Result<PathBuf> {
    let directories = match std::env::var_os("JAVA_HOME").filter(|home| !home.is_empty()) {
        Some(home) => vec![Path::new(&home).join("bin")],
        None => std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()).collect(),
    };
    let found = directories.iter().map(|bin| bin.join(name)).find(|path| path.is_file());
    let found = found.with_context(|| format!("{name} was not found: {INSTALL_JDK}"))?;
    Ok(std::path::absolute(found)?)
}
