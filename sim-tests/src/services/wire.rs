//! The wire format of a service's requests and replies.

/// What a client has to write.
#[derive(Clone, Copy, Debug)]
pub enum WireRequest {
    /// AWS JSON.
    Json {
        /// Its version.
        version: &'static str,
        /// What stands before an operation's name in the header `X-Amz-Target`.
        target: &'static str,
    },
    /// S3's REST protocol. An input has a `Path` and may have a `Body`. A reply has a `Body`.
    Objects,
    /// Lambda's REST-JSON. An input has a `Path` and may have a `Body`. Invocations are events.
    Functions,
    /// REST-JSON in which every request is a POST. An input has a `Path` and a `Body`.
    Posts {
        /// The header whose scope names the service.
        authorization: &'static str,
    },
    /// Forms, which are answered in JSON.
    Form {
        /// The version of the service's model.
        version: &'static str,
        /// Its maps: the name of the member, and what its keys and values are called.
        maps: &'static [(&'static str, &'static str, &'static str)],
    },
}
