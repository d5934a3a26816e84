package millrace.flink;

import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.table.data.RowData;

/** A stream as a Flink source. It applies the table's watermarks itself. */
record ShardSource(Settings settings, RowDecoder decoder, WatermarkStrategy<RowData> watermarks,
        boolean hasCheckpoints) implements Source<RowData, Shard, ShardEnumerator.State> {

    /** The options of {@link SourceFactory}. A disabled timeout is {@code Long.MAX_VALUE}. */
    record Settings(Client.Settings client, String stream, long sinceMs, long pollMs, long idleMs,
            long silenceMs, BadRecords.Settings badRecords) implements Serializable {
        StreamApi connect() {
            return new StreamApi(new Client(client, Client.Service.KINESIS), stream);
        }
    }

    @Override
    public Boundedness getBoundedness() {
        return Boundedness.CONTINUOUS_UNBOUNDED;
    }

    @Override
    public ShardReader createReader(SourceReaderContext context) throws Exception {
        decoder.open(context);
        return new ShardReader(this, context);
    }

    @Override
    public ShardEnumerator createEnumerator(SplitEnumeratorContext<Shard> context) {
        return restoreEnumerator(context,
            new ShardEnumerator.State(settings.sinceMs, Long.MIN_VALUE, List.of(), Set.of()));
    }

    @Override
    public ShardEnumerator restoreEnumerator(SplitEnumeratorContext<Shard> context,
            ShardEnumerator.State state) {
        return new ShardEnumerator(context, settings, state);
    }

    @Override
    public SimpleVersionedSerializer<Shard> getSplitSerializer() {
        return new AsJson<>(Shard.class);
    }

    @Override
    public SimpleVersionedSerializer<ShardEnumerator.State> getEnumeratorCheckpointSerializer() {
        return new AsJson<>(ShardEnumerator.State.class);
    }

    private record AsJson<T>(Class<T> type) implements SimpleVersionedSerializer<T> {
        @Override
        public int getVersion() {
            return 1;
        }

        @Override
        public byte[] serialize(T value) throws IOException {
            return Client.JSON.writeValueAsBytes(value);
        }

        @Override
        public T deserialize(int version, byte[] bytes) throws IOException {
            if (version != getVersion()) {
                throw new IOException("the source's state has the unknown version " + version);
            }
            return Client.JSON.readValue(bytes, type);
        }
    }
}
