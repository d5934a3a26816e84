//! Embeds the Java sources and resources, which `millrace flink install` compiles.

use std::error::Error;
use std::path::Path;

fn main() -> Result<(), Box<dyn Error>> {
    let root = Path::new("java");
    let mut paths = vec![root.join("src"), root.join("resources")];
    let mut files = Vec::new();
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            println!("cargo::rerun-if-changed={}", path.display());
            for entry in path.read_dir()? {
                paths.push(entry?.path());
            }
        } else {
            files.push((path.strip_prefix(root)?.to_owned(), std::fs::read_to_string(path)?));
        }
    }
    files.sort();
    let output = Path::new(&std::env::var("OUT_DIR")?).join("java.rs");
    Ok(std::fs::write(output, format!("&{files:?}"))?)
}
