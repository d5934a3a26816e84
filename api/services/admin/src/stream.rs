//! A stream's shards and consumers.

structures! {
    /// The output of `InspectStream`.
    struct Stream {
        mode: String,
        retention_hours: u64,
        shards: Vec<Shard>,
        consumers: Vec<StreamConsumer>,
        /// The nodes that answered.
        nodes: Vec<u64>,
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
        traffic: ShardTraffic,
    }

    /// What the nodes have counted for a shard since they started.
    struct ShardTraffic {
        records_in: u64,
        bytes_in: u64,
        records_out: u64,
        bytes_out: u64,
        /// Records and reads that the shard's limits rejected.
        throttled: u64,
        /// The greatest lag of a read in the last one to two minutes.
        behind_millis?: u64,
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
