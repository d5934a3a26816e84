//! Fetches pinned files with pip and curl, which know the machine's mirrors and proxies.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context;
use node_runner::download::{check_digest, curl, execute};

use super::FlinkInstallFlags;

/// A file in a registry.
pub(super) struct Artifact {
    pub(super) file: &'static str,
    pub(super) sha256: &'static str,
    pub(super) origin: ArtifactOrigin,
}

pub(super) enum ArtifactOrigin {
    /// A requirement.
    Pip(&'static str),
    /// A directory in the repository.
    Maven(&'static str),
}

impl Artifact {
    /// Puts the file into `scratch`, checks its digest, and returns its path.
    pub(super) fn fetch(
        &self,
        flags: &FlinkInstallFlags,
        scratch: &Path,
    ) -> anyhow::Result<PathBuf> {
        let Artifact { file, sha256, .. } = *self;
        let path = scratch.join(file);
        eprintln!("fetching {file}");
        let failed = |tool| format!("cannot download {file}; install {tool}, or use --from");
        match (&flags.from, &self.origin) {
            (Some(from), _) => {
                fs::copy(from.join(file), &path)
                    .with_context(|| format!("cannot copy {file} from {}", from.display()))?;
            }
            (None, ArtifactOrigin::Pip(requirement)) => {
                // pip runs the setup.py of a source archive, so it has to check the digest first.
                let list = scratch.join("requirements.txt");
                fs::write(&list, format!("{requirement} --hash=sha256:{sha256}\n"))?;
                let mut pip = Command::new("python3");
                pip.args(["-m", "pip", "download", "--no-deps", "--no-cache-dir"]);
                pip.args(["--disable-pip-version-check", "--require-hashes", "-r"]).arg(list);
                execute(pip.current_dir(scratch)).context(failed("python3-pip"))?;
            }
            (None, ArtifactOrigin::Maven(directory)) => {
                let url = format!("{}/{directory}/{file}", flags.maven_repository);
                curl(&url, &path).context(failed("curl"))?;
            }
        }
        check_digest(&path, sha256)?;
        Ok(path)
    }
}

/// Unpacks one of Flink's archives, and returns the directory with its jars.
pub(super) fn unpack(archive: &Path, scratch: &Path) -> anyhow::Result<PathBuf> {
    eprintln!("unpacking Flink");
    if archive.extension().is_some_and(|extension| extension == "whl") {
        zip::ZipArchive::new(File::open(archive)?)?.extract(scratch)?;
        let lib = scratch.join("pyflink/lib");
        // The zip library makes directories private, but another user may run Flink.
        fs::set_permissions(&lib, scratch.metadata()?.permissions())?;
        return Ok(lib);
    }
    let mut tar = Command::new("tar");
    tar.args(["--no-same-owner", "--strip-components=1", "-xzf"]).arg(archive);
    execute(tar.current_dir(scratch))?;
    Ok(scratch.join("deps/lib"))
}
