//! The names of runtimes that a runner can serve.

use crate::runner::family;

/// The runtimes that start a function's own `bootstrap`.
pub const PROVIDED: [&str; 3] = ["provided", "provided.al2", "provided.al2023"];

/// The major version of Node.js or Java, or the minor version of Python 3. It is `None` for all
/// other names.
pub fn version(runtime: &str) -> Option<u32> {
    let rest = &runtime[family(runtime).len()..];
    let number = match family(runtime) {
        "python" => rest.strip_prefix("3.")?,
        "nodejs" => rest.strip_suffix(".x")?,
        "java" => rest.trim_end_matches(".al2023").trim_end_matches(".al2"),
        _ => return None,
    };
    number.parse().ok()
}
