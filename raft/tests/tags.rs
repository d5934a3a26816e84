//! Guards the numbers that are stored on disk or sent between nodes against accidental change.
//!
//! A changed or reused protobuf tag, enum value or table id would misread existing data. This test
//! scans the sources for these numbers, and compares them with `tags.txt`. So every change shows in
//! a diff of that file. `MILLRACE_REWRITE=1` rewrites it.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The sources that declare what logs and states contain, each with its module's path.
const SOURCES: [(&str, &str); 3] = [
    ("machine/src", "machine"),
    ("src/group/entry.rs", "group/entry"),
    ("src/group/wire.rs", "group/wire"),
];

/// One entry for each tag: the path of its type, its number, and the field's name and encoding.
type TagSet = BTreeSet<(String, u32, String)>;

fn rust_files(path: &Path, found: &mut Vec<PathBuf>) {
    if path.is_file() {
        found.push(path.to_owned());
        return;
    }
    for entry in fs::read_dir(path).unwrap() {
        rust_files(&entry.unwrap().path(), found);
    }
}

/// Returns the module path for a source file. Files below `command/queue` and its siblings count as
/// their parent module, which re-exports their types.
fn module(path: &Path) -> String {
    let (path, depth) = match path.strip_prefix("machine") {
        Ok(inner) if inner.starts_with("command") => (inner.with_extension(""), 2),
        _ => (path.with_extension(""), usize::MAX),
    };
    let parts = path.iter().map(|part| part.to_str().unwrap());
    let parts = parts.filter(|part| *part != "mod").take(depth);
    parts.collect::<Vec<_>>().join("::")
}

/// Returns the name that a line declares with one of the `keywords`.
fn declared<'a>(line: &'a str, keywords: &[&str]) -> Option<&'a str> {
    let mut words = line.split(|c: char| !c.is_alphanumeric() && c != '_');
    let declaration = line.trim_start();
    if !["pub", "struct", "enum", "message"].iter().any(|start| declaration.starts_with(start)) {
        return None;
    }
    words.find(|word| keywords.contains(word))?;
    words.next().filter(|name| !name.is_empty())
}

fn number(text: &str) -> Option<u32> {
    match text.strip_prefix("0x") {
        Some(hex) => u32::from_str_radix(hex, 16).ok(),
        None => text.parse().ok(),
    }
}

fn scan_rust(module: &str, source: &str, found: &mut TagSet) {
    let mut current = String::new();
    let lines = source.lines().map(str::trim).filter(|line| !line.starts_with("//"));
    let mut lines = lines.peekable();
    while let Some(line) = lines.next() {
        if let Some(name) = declared(line, &["struct", "enum"]) {
            current = format!("{module}::{name}");
        }
        if let Some((encoding, tag)) = line.split_once(", tag = \"") {
            let field = lines.peek().unwrap().split(':').next().unwrap();
            let name = field.rsplit(' ').next().unwrap().trim_end_matches(',');
            let encoding = encoding.trim_start_matches("#[prost(");
            let tag = number(tag.split('"').next().unwrap()).unwrap();
            found.insert((current.clone(), tag, format!("{name}: {encoding}")));
        } else if let Some((left, right)) = line.split_once(" = ")
            && let Some(tag) = number(right.trim_end_matches([',', ';']))
        {
            if left.chars().all(char::is_alphanumeric) && right.ends_with(',') {
                // A variant of an enumeration, such as `NoSuchQueue = 3,`.
                found.insert((current.clone(), tag, left.to_owned()));
            } else if module == "machine::tables" {
                let table = left.trim_end_matches(": u8").rsplit(' ').next().unwrap();
                found.insert((module.to_owned(), tag, table.to_owned()));
            }
        }
    }
}

fn scan_proto(source: &str, found: &mut TagSet) {
    // The fields of a oneof belong to the enclosing message.
    let mut open: Vec<String> = Vec::new();
    for line in source.lines() {
        let line = line.split("//").next().unwrap_or_default().trim();
        let top = open.last().cloned();
        if line.ends_with('{') {
            let name = line.split_whitespace().nth(1).unwrap();
            open.push(match (line.split_whitespace().next(), top) {
                (Some("oneof" | "service"), top) => top.unwrap_or_default(),
                (_, Some(outer)) => format!("{outer}.{name}"),
                (_, None) => format!("peer.proto::{name}"),
            });
        } else if line.ends_with('}') && !line.contains('{') {
            open.pop();
        } else if let Some((field, rest)) = line.split_once(" = ")
            && let Some(tag) = rest.strip_suffix(';').and_then(number)
        {
            found.insert((top.unwrap(), tag, field.to_owned()));
        }
    }
}

fn in_the_sources() -> TagSet {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = TagSet::new();
    for (source, name) in SOURCES {
        let (source, mut files) = (root.join(source), Vec::new());
        rust_files(&source, &mut files);
        for file in files {
            let path = Path::new(name).join(file.strip_prefix(&source).unwrap());
            let text = fs::read_to_string(&file).unwrap();
            let text = text.split("#[cfg(test)]").next().unwrap();
            scan_rust(&module(&path), text, &mut found);
        }
    }
    scan_proto(&fs::read_to_string(root.join("proto/peer.proto")).unwrap(), &mut found);
    found
}

#[test]
fn tags_are_as_listed() {
    let line = |(owner, tag, field)| format!("{owner} {tag} {field}\n");
    let found: String = in_the_sources().into_iter().map(line).collect();
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tags.txt");
    if std::env::var_os("MILLRACE_REWRITE").is_some() {
        fs::write(&file, &found).unwrap();
    }
    let listed = fs::read_to_string(&file).unwrap();
    let [listed, found] = [&listed, &found].map(|text| BTreeSet::from_iter(text.lines()));
    let (removed, added) = (&listed - &found, &found - &listed);
    assert!(
        removed.is_empty() && added.is_empty(),
        "run this with MILLRACE_REWRITE=1 if these changes are intended:\n\
         removed: {removed:#?}\nadded: {added:#?}"
    );
}
