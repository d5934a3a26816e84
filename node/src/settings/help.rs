//! Keeps `-h` short. `--help` shows every flag.

use clap::Arg;

/// The last line of `-h`.
pub(crate) const MORE: &str = "These are the main flags. --help shows all of them, in more detail.";

/// Leaves a flag out of `-h` unless it is one of `main_flags`. The values of variables are hidden,
/// because some are secrets.
pub(crate) fn arrange(arg: Arg, main_flags: &[&str]) -> Arg {
    let is_main = arg.get_long().is_some_and(|flag| main_flags.contains(&flag));
    arg.hide_short_help(!is_main).hide_env_values(true)
}
