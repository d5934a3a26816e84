//! Checks the zip file of a function or a layer by its directory. Nothing is decompressed here, so
//! a runner must also bound the bytes that it really writes.

use std::io::{Read, Seek};

use zip::{CompressionMethod, ZipArchive};

/// The largest zip file.
pub const ZIPPED_BYTES_MAX: usize = 50 << 20;
/// The most bytes in all of its files, and in a function with its layers.
pub const UNZIPPED_BYTES_MAX: u64 = 250 << 20;
/// The most files and directories in it.
pub const ENTRIES_MAX: usize = 100_000;
/// The most layers of a function.
pub const LAYERS_MAX: usize = 5;

/// Opens a zip file. Also returns the bytes in all of its files, as its directory declares them.
///
/// # Errors
/// A message for the user, if the file is damaged, too large, or names a path outside itself.
pub fn open<R: Read + Seek>(file: R) -> Result<(ZipArchive<R>, u64), String> {
    let damaged =
        |_| "Could not unzip uploaded file. Please check your file, then try to upload again.";
    let mut archive = ZipArchive::new(file).map_err(damaged)?;
    if archive.is_empty() {
        return Err("Uploaded file must be a non-empty zip".to_owned());
    }
    if archive.len() > ENTRIES_MAX {
        return Err(format!("The zip file has more than {ENTRIES_MAX} entries."));
    }
    let mut bytes = 0_u64;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index).map_err(damaged)?;
        let name = entry.name().map_err(damaged)?;
        if name.starts_with(['/', '\\']) || entry.enclosed_name().is_none() {
            return Err(format!("The path {name:.200} escapes the zip file."));
        }
        let methods = [CompressionMethod::STORE, CompressionMethod::DEFLATE];
        if entry.encrypted() || !methods.contains(&entry.compression()) {
            return Err(format!("The file {name:.200} must be deflated or stored, unencrypted."));
        }
        bytes = bytes.saturating_add(entry.size());
    }
    if bytes > UNZIPPED_BYTES_MAX {
        return Err(format!("Unzipped size must be smaller than {UNZIPPED_BYTES_MAX} bytes"));
    }
    Ok((archive, bytes))
}
