//! A stream's shards and consumers.

structures! {
    /// The output of `InspectStream`.
    struct Stream {
        mode: String,
        retention_hours: u64,
        shards: Vec<Shard>,
        consumers: Vec<StreamConsumer>,
    }

    /// An open or closed shard.
    struct Shard {
        id: String,
        parents: Vec<String>,
        /// Decimal numbers of 128 bits.
        starting_hash_key: String,
        ending_hash_key: String,
        open: bool,
        stored_bytes?: u64,
        record_rate?: f64,
        byte_rate?: f64,
    }

    /// A reader of the stream.
    struct StreamConsumer {
        name: String,
        kind: ConsumerKind,
        lag_millis?: u64,
        detail?: String,
    }
}

enumerations! {
    /// How a consumer reads.
    enum ConsumerKind { Kcl, FanOut, Function, DeliveryStream }
}
