//! Generates the Rust types and gRPC stubs of the protocol between nodes (`proto/peer.proto`).
//!
//! It parses the file with `protox`, so a build needs no `protoc` on the system. All `bytes` fields
//! become `Bytes`, so a decoded entry shares the buffer of its message.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo:rerun-if-changed=proto/peer.proto");
    let descriptors = protox::compile(["proto/peer.proto"], ["proto"])?;
    tonic_prost_build::configure().bytes(".").compile_fds(descriptors)?;
    Ok(())
}
