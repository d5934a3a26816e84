//! Tells a function's SDK how to reach the cluster.
//!
//! Most SDKs put a bucket's name before an endpoint's host name, and no variable prevents that.
//! Java's also reads no CA from a variable. Both work with a plain IP address, so such a process
//! gets a loopback port that the runner relays to the endpoint. Requests pass through unchanged.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use api_lambda::runner::family;
use http::Uri;
use node_client::with_timeout;
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use crate::host::RunnerHost;
use crate::runtimes::ProcessLaunch;

/// A process on AWS can open about as many files.
const CONNECTIONS_MAX: usize = 1000;
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// Dropping a relay closes its port and its connections.
#[derive(Default)]
pub(crate) struct EndpointRelay(JoinSet<()>);

/// Sets the variables for `endpoint`, and starts a relay if the runtime needs one.
pub(crate) fn connect(
    host: &Arc<RunnerHost>,
    endpoint: &Uri,
    runtime: &str,
    launch: &mut ProcessLaunch,
) -> io::Result<EndpointRelay> {
    let bundle = host.config.target.ca_bundle.as_ref();
    let bundle = bundle.and_then(|file| std::path::absolute(file).ok());
    if let Some(file) = &bundle {
        launch.suggest("AWS_CA_BUNDLE", &file.to_string_lossy());
        launch.suggest("NODE_EXTRA_CA_CERTS", &file.to_string_lossy());
    }
    let has_name = endpoint.host().is_some_and(|name| name.parse::<Ipv4Addr>().is_err());
    let relayed = match family(runtime) {
        "java" if bundle.is_some() => Some("AWS_ENDPOINT_URL"),
        // With an endpoint of its own, boto3 puts the bucket's name into the path.
        "python" => None,
        _ => has_name.then_some("AWS_ENDPOINT_URL_S3"),
    };
    let is_chosen = |name: &str| launch.variables.contains_key(name);
    let relayed = relayed.filter(|name| !is_chosen(name) && !is_chosen("AWS_ENDPOINT_URL"));
    let mut relay = EndpointRelay::default();
    if let Some(name) = relayed {
        let address = relay.start(host.clone(), endpoint.clone())?;
        launch.suggest(name, &format!("http://{address}"));
    }
    launch.suggest("AWS_ENDPOINT_URL", endpoint.to_string().trim_end_matches('/'));
    Ok(relay)
}

impl EndpointRelay {
    fn start(&mut self, host: Arc<RunnerHost>, endpoint: Uri) -> io::Result<SocketAddr> {
        let listener = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let address = listener.local_addr()?;
        self.0.spawn(serve(TcpListener::from_std(listener)?, host, endpoint));
        Ok(address)
    }
}

async fn serve(listener: TcpListener, host: Arc<RunnerHost>, endpoint: Uri) {
    let mut connections = JoinSet::new();
    loop {
        if connections.len() == CONNECTIONS_MAX {
            connections.join_next().await;
        }
        match listener.accept().await {
            Ok((stream, _)) => {
                drop(connections.spawn(copy(stream, host.clone(), endpoint.clone())))
            }
            Err(_) => tokio::time::sleep(ACCEPT_PAUSE).await,
        }
    }
}

async fn copy(mut process: TcpStream, host: Arc<RunnerHost>, endpoint: Uri) -> anyhow::Result<()> {
    process.set_nodelay(true)?;
    let mut node = with_timeout(host.config.target.open(&host.env, &endpoint)).await?;
    copy_bidirectional(&mut process, &mut node).await?;
    Ok(())
}
