//! Finds the ffmpeg that decodes video for `GetImages`.

use std::env::{split_paths, var_os};
use std::path::{Path, PathBuf, absolute};

use rustix::fs::{Access, access};

/// The absolute path of an executable. A bare name is looked up on the `PATH`.
pub(crate) fn find(program: &Path) -> Option<PathBuf> {
    let directories = match program.components().count() {
        1 => split_paths(&var_os("PATH")?).collect(),
        _ => vec![PathBuf::new()],
    };
    let mut paths = directories.iter().flat_map(|directory| absolute(directory.join(program)));
    paths.find(|path| path.is_file() && access(path, Access::EXEC_OK).is_ok())
}
