//! Tells whether a connection on loopback comes from a given sandbox.
//!
//! Runtime clients send no secret, and every function can reach every port. So the runner asks the
//! kernel for the socket at the other end, and looks for it among the sandbox's open files.

use std::fs::{read_dir, read_link};
use std::io::{self, PipeReader, Read};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};

use anyhow::ensure;
use socket2::{Domain, Protocol, Socket, Type};

use crate::memory::descendants;

/// Linux's numbers for socket diagnostics: see sock_diag(7).
const AF_NETLINK: i32 = 16;
const NETLINK_SOCK_DIAG: i32 = 4;
const SOCK_DIAG_BY_FAMILY: u16 = 20;
const NLM_F_REQUEST: u16 = 1;
const AF_INET: u8 = 2;
const IPPROTO_TCP: u8 = 6;
const REQUEST_BYTES: u32 = 72;
/// The offset of `idiag_inode` in the reply.
const INODE_AT: usize = 84;

/// The most processes and threads that one search visits, and the most files that it looks at.
const READS_MAX: usize = 4096;
const FILES_MAX: usize = 16_384;

/// Whether a descendant of `launcher` has connected from `peer` to `local`. This blocks.
pub(crate) fn is_within(launcher: u32, peer: SocketAddr, local: SocketAddr) -> bool {
    let processes = descendants(launcher, READS_MAX);
    inode(peer, local).is_ok_and(|inode| has_open(processes, &format!("socket:[{inode}]")))
}

/// Checks that this system answers both questions. The sandbox's program writes to `output`.
pub(super) fn probe(launcher: u32, output: &PipeReader) -> anyhow::Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let client = TcpStream::connect(listener.local_addr()?)?;
    inode(client.local_addr()?, client.peer_addr()?)?;
    let pipe = format!("pipe:[{}]", rustix::fs::fstat(output)?.st_ino);
    // The launcher and bubblewrap have the pipe too.
    let inside = descendants(launcher, READS_MAX).skip(2);
    ensure!(has_open(inside, &pipe), "the runner cannot list a function's open files in /proc");
    Ok(())
}

fn has_open(processes: impl Iterator<Item = String>, file: &str) -> bool {
    let files = processes.flat_map(|pid| read_dir(format!("/proc/{pid}/fd"))).flatten().flatten();
    let mut targets = files.take(FILES_MAX).flat_map(|entry| read_link(entry.path()));
    targets.any(|target| target.as_os_str() == file)
}

/// The inode of the TCP socket that is connected from `source` to `destination`.
fn inode(source: SocketAddr, destination: SocketAddr) -> io::Result<u32> {
    let (SocketAddr::V4(source), SocketAddr::V4(destination)) = (source, destination) else {
        return Err(io::ErrorKind::Unsupported.into());
    };
    let request: [&[u8]; 14] = [
        // `nlmsghdr`, without a sequence number or a port id.
        &REQUEST_BYTES.to_ne_bytes(),
        &SOCK_DIAG_BY_FAMILY.to_ne_bytes(),
        &NLM_F_REQUEST.to_ne_bytes(),
        &[0; 8],
        // `inet_diag_req_v2`, for any state.
        &[AF_INET, IPPROTO_TCP, 0, 0],
        &[0xff; 4],
        &source.port().to_be_bytes(),
        &destination.port().to_be_bytes(),
        &source.ip().octets(),
        &[0; 12],
        &destination.ip().octets(),
        &[0; 12],
        // Any interface and any cookie.
        &[0; 4],
        &[0xff; 8],
    ];
    let protocol = Some(Protocol::from(NETLINK_SOCK_DIAG));
    let mut kernel = Socket::new(Domain::from(AF_NETLINK), Type::DGRAM, protocol)?;
    kernel.set_nonblocking(true)?;
    kernel.send(&request.concat())?;
    let mut reply = [0; INODE_AT + 4];
    if kernel.read(&mut reply)? < reply.len() || reply[4..6] != SOCK_DIAG_BY_FAMILY.to_ne_bytes() {
        return Err(io::Error::other("the kernel's socket diagnostics do not find the socket"));
    }
    let [.., a, b, c, d] = reply;
    Ok(u32::from_ne_bytes([a, b, c, d]))
}
