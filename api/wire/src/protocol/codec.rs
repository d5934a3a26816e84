//! The wire protocols, classified by the format of their requests and responses.

/// A wire protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Codec {
    /// AWS JSON 1.0.
    AwsJson10,
    /// AWS JSON 1.1.
    AwsJson11,
    /// AWS's CBOR 1.1.
    Cbor,
    /// Smithy RPC v2 CBOR: the operation is in the path. Its timestamps are seconds, not the
    /// milliseconds of AWS's CBOR.
    RpcCbor,
    /// A form in, XML out.
    Query,
    /// A form in, JSON out. Used for query protocol callers that accept `application/json`.
    QueryInJson,
    /// EC2's variant of [`Codec::Query`], which has other envelopes. An output is a string of XML,
    /// because the service shows data whose members only the caller knows.
    Ec2Query,
    /// Methods and paths, with JSON in bodies.
    RestJson,
    /// Methods and paths, with XML or raw data in bodies. The service decodes its own requests.
    RestXml,
}

impl Codec {
    /// Every protocol that a service can list. [`Codec::QueryInJson`] comes with [`Codec::Query`].
    pub const ALL: &[Codec] = &[
        Codec::AwsJson10,
        Codec::AwsJson11,
        Codec::Cbor,
        Codec::RpcCbor,
        Codec::Query,
        Codec::Ec2Query,
        Codec::RestJson,
        Codec::RestXml,
    ];

    /// Whether requests are forms.
    pub fn is_query(self) -> bool {
        matches!(self, Codec::Query | Codec::QueryInJson | Codec::Ec2Query)
    }

    /// Whether requests name their operation in `X-Amz-Target`.
    pub(super) fn has_target(self) -> bool {
        matches!(self, Codec::AwsJson10 | Codec::AwsJson11 | Codec::Cbor)
    }

    /// Whether errors use their AWS JSON status in this protocol.
    pub(super) fn has_json_status(self) -> bool {
        self.has_target() || self == Codec::RpcCbor
    }

    /// The codec of requests of this media type, if their operation is in `X-Amz-Target`.
    pub(super) fn of_media_type(media_type: &str) -> Option<Codec> {
        let begins = |prefix: &str| {
            let beginning = media_type.get(..prefix.len());
            beginning.is_some_and(|beginning| beginning.eq_ignore_ascii_case(prefix))
        };
        if begins("application/x-amz-cbor") {
            Some(Codec::Cbor)
        } else if !begins("application/x-amz-json") {
            None
        } else if media_type.ends_with("1.1") {
            Some(Codec::AwsJson11)
        } else {
            Some(Codec::AwsJson10)
        }
    }

    pub(super) fn content_type(self) -> &'static str {
        match self {
            Codec::AwsJson10 => "application/x-amz-json-1.0",
            Codec::AwsJson11 => "application/x-amz-json-1.1",
            Codec::Cbor => "application/x-amz-cbor-1.1",
            Codec::RpcCbor => "application/cbor",
            Codec::Query | Codec::Ec2Query => "text/xml",
            Codec::RestXml => "application/xml",
            Codec::QueryInJson | Codec::RestJson => "application/json",
        }
    }
}

/// The decoders and encoders that a list of protocols needs.
///
/// Generic code asks in a `const` block, so that the compiler does not instantiate the others.
pub(super) struct CodecSet {
    pub(super) json: bool,
    pub(super) cbor: bool,
    pub(super) query: bool,
    pub(super) ec2: bool,
    pub(super) rest: bool,
}

impl CodecSet {
    pub(super) const fn of(mut protocols: &[Codec]) -> CodecSet {
        let (mut json, mut cbor, mut query, mut rest) = (false, false, false, false);
        let mut ec2 = false;
        while let [codec, others @ ..] = protocols {
            match codec {
                Codec::AwsJson10 | Codec::AwsJson11 => json = true,
                Codec::Cbor | Codec::RpcCbor => cbor = true,
                Codec::Query | Codec::QueryInJson => query = true,
                Codec::Ec2Query => (query, ec2) = (true, true),
                Codec::RestJson => rest = true,
                Codec::RestXml => {}
            }
            protocols = others;
        }
        CodecSet { json, cbor, query, ec2, rest }
    }
}
