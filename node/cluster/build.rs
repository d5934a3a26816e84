//! Compiles the admin and backup protocols, without a system `protoc`.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo:rerun-if-changed=proto/admin.proto");
    let descriptors = protox::compile(["proto/admin.proto"], ["proto"])?;
    tonic_prost_build::configure()
        .btree_map(".")
        // A status is also printed as JSON.
        .message_attribute(".", "#[derive(serde::Serialize, serde::Deserialize)]")
        .compile_fds(descriptors)?;
    println!("cargo:rerun-if-changed=proto/backup.proto");
    let descriptors = protox::compile(["proto/backup.proto"], ["proto"])?;
    let builder = tonic_prost_build::configure().btree_map(".").bytes(".");
    builder.compile_fds(descriptors)?;
    Ok(())
}
