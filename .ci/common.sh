# Settings and functions that the scripts of CI source.

export CARGO_TARGET_DIR="${CARGO_TARGET_DIR:-$HOME/.cache/millrace-ci-target}"
export CARGO_TERM_COLOR="${CARGO_TERM_COLOR:-never}"
# Incremental artefacts only help the next edit; here they cost time and space.
export CARGO_INCREMENTAL=0
# Panics name their file and line without debug information, too.
export CARGO_PROFILE_DEV_DEBUG=false CARGO_PROFILE_RELEASE_DEBUG=false
# No check measures speed, so skip the optimisation across codegen units.
export CARGO_PROFILE_RELEASE_LTO=off

# The arguments with which every script builds in the profile `dev`, so that they share one build.
BUILD=(--locked --config "$(realpath "$(dirname "${BASH_SOURCE[0]}")")/cargo.toml")

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

install_packages() {
    as_root apt-get update -qq
    as_root apt-get install -y -qq --no-install-recommends "$@"
}
