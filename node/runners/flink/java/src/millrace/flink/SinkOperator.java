package millrace.flink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.serialization.RuntimeContextInitializationContextAdapters;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.checkpoint.SavepointType;
import org.apache.flink.runtime.checkpoint.SnapshotType;
import org.apache.flink.runtime.state.CheckpointStreamFactory;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.node.ArrayNode;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFutures;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.table.data.RowData;

/**
 * Writes rows exactly once. They wait in a {@link Spool} and are copied into the next checkpoint.
 * Once that is complete, they are sent as the calls of an idempotent producer.
 *
 * <p>Flink's Sink interface would hold all waiting records on the heap, so this is an operator.
 */
final class SinkOperator extends AbstractStreamOperator<Void>
        implements OneInputStreamOperator<RowData, Void> {
    private static final int STATE_VERSION = 1;
    private static final int CALL_RECORDS_MAX = 500;
    /** Every stream accepts a record of this size. A larger one gets its own call. */
    private static final int CALL_BYTES_MAX = 1 << 20;
    /** The upper half of the buffer takes at least this many checkpoint intervals to fill. */
    private static final int PACED_INTERVALS = 4;
    /** It also takes this long, because checkpoints may be slower than their interval. */
    private static final Duration PACED_EXTRA = Duration.ofMinutes(1);
    /** Shards remember a producer for 24 hours. The rest allows for clock skew and the restore. */
    private static final Duration REMEMBERED = Duration.ofHours(23);

    /** Without a key, records get random partition keys. */
    record Settings(Client.Settings client, String stream, PartitionKey key, long bufferBytes,
        Duration checkpointInterval, boolean hasStopFinished) implements Serializable {}

    /** The calls between two checkpoints. */
    private record Commit(String producer, long checkpoint, Spool bodies) {
        ProducerCall call(int index) throws IOException {
            return new ProducerCall(producer, (checkpoint << 24) + index, bodies.get(index));
        }
    }

    private final Settings settings;
    private final SerializationSchema<RowData> encoder;
    /**
     * New for each submitted job, in which checkpoint ids only rise. So failovers add no producers,
     * and jobs that start from the same snapshot share none.
     */
    private final UUID submission;
    private final Deque<Commit> pending = new ArrayDeque<>();
    private transient Client client;
    private transient Spool spool;
    private transient ArrayNode batch;
    private transient int batchBytes;
    private transient SnapshotType snapshotType;
    private transient String snapshotProducer;

    SinkOperator(Settings settings, SerializationSchema<RowData> encoder, UUID submission) {
        this.settings = settings;
        this.encoder = encoder;
        this.submission = submission;
    }

    /**
     * Repeats the restored calls. No checkpoint completes before every subtask has done so, which
     * keeps a key's order when rescaling moves it to another subtask.
     */
    @Override
    public void initializeState(StateInitializationContext context) throws Exception {
        client = new Client(settings.client, Client.Service.KINESIS);
        for (var partition : context.getRawOperatorStateInputs()) {
            var state = new DataInputStream(partition.getStream());
            if (state.readInt() != STATE_VERSION) {
                throw new IOException("a newer millrace connector wrote this snapshot");
            }
            boolean isOld = System.currentTimeMillis() - state.readLong() > REMEMBERED.toMillis();
            boolean isStop = state.readBoolean();
            if (isStop && settings.hasStopFinished) {
                // The stop finished only after its commit, which shards may have forgotten.
                continue;
            }
            if (isOld) {
                LOG.warn("the restored state is old: its records may be written twice");
            }
            while (state.readBoolean()) {
                ProducerCall.read(state).repeat(client);
            }
        }
    }

    @Override
    public void open() throws Exception {
        encoder.open(
            RuntimeContextInitializationContextAdapters.serializationAdapter(getRuntimeContext()));
        batch = Client.JSON.createArrayNode();
        ProducerCall.dryRun(client, settings.stream, "key", new byte[1]);
    }

    @Override
    public void processElement(StreamRecord<RowData> row) throws Exception {
        byte[] data = encoder.serialize(row.getValue());
        // The raw format encodes NULL as null, and other formats may reuse their array.
        data = data == null ? new byte[0] : data.clone();
        String key = settings.key != null ? settings.key.getKey(row.getValue())
            : Integer.toHexString(ThreadLocalRandom.current().nextInt());
        int bytes = data.length + key.getBytes(UTF_8).length;
        if (bytes > CALL_BYTES_MAX) {
            // A checkpoint with an oversized record could never be restored.
            ProducerCall.dryRun(client, settings.stream, key, data);
        }
        if (batch.size() == CALL_RECORDS_MAX || batchBytes + bytes > CALL_BYTES_MAX) {
            pace(spoolBatch());
        }
        batch.addObject().put("PartitionKey", key).put("Data", data);
        batchBytes += bytes;
    }

    /** Returns the bytes that were added to the spool. */
    private int spoolBatch() throws IOException {
        if (batch.isEmpty()) {
            return 0;
        }
        var input = Client.stream(settings.stream).set("Records", batch);
        byte[] body = Client.JSON.writeValueAsBytes(input);
        if (bufferedBytes() + body.length > settings.bufferBytes) {
            throw new IOException("the output to " + settings.stream + " since the last checkpoint"
                + " exceeds 'sink.buffer-size' of " + settings.bufferBytes + " bytes");
        }
        if (spool == null) {
            var files = getContainingTask().getEnvironment().getIOManager();
            spool = new Spool(files.createChannel().getPathFile().toPath());
        }
        spool.add(body);
        batch.removeAll();
        batchBytes = 0;
        return body.length;
    }

    /** Slows the job down. Blocking it would also hold up the checkpoint that frees the buffer. */
    private void pace(int addedBytes) throws InterruptedException {
        double half = settings.bufferBytes / 2.0;
        if (bufferedBytes() > half) {
            var fill = settings.checkpointInterval.multipliedBy(PACED_INTERVALS).plus(PACED_EXTRA);
            TimeUnit.NANOSECONDS.sleep((long) (addedBytes / half * fill.toNanos()));
        }
    }

    private long bufferedBytes() {
        long open = spool == null ? 0 : spool.bytes();
        return open + pending.stream().mapToLong(commit -> commit.bodies.bytes()).sum();
    }

    @Override
    public OperatorSnapshotFutures snapshotState(long checkpoint, long timestamp,
            CheckpointOptions options, CheckpointStreamFactory streams) throws Exception {
        snapshotType = options.getCheckpointType();
        // A failover can discard a savepoint's calls. Later numbers must not cover them.
        UUID id = snapshotType.isSavepoint() ? UUID.randomUUID() : submission;
        snapshotProducer = id + "/" + getRuntimeContext().getTaskInfo().getIndexOfThisSubtask();
        spoolBatch();
        if (spool != null) {
            pending.add(new Commit(snapshotProducer, checkpoint, spool));
            spool = null;
        }
        return super.snapshotState(checkpoint, timestamp, options, streams);
    }

    /** Writes a single partition, so that rescaling keeps a producer's calls together. */
    @Override
    public void snapshotState(StateSnapshotContext context) throws Exception {
        if (pending.isEmpty()) {
            return;
        }
        context.getRawOperatorStateOutput().startNewPartition();
        var state = new DataOutputStream(context.getRawOperatorStateOutput());
        state.writeInt(STATE_VERSION);
        state.writeLong(System.currentTimeMillis());
        boolean isStop = snapshotType instanceof SavepointType type && type.isSynchronous();
        state.writeBoolean(isStop);
        for (Commit commit : pending) {
            if (snapshotType.isSavepoint() && !isStop) {
                // A failover can also discard the calls of an earlier, incomplete checkpoint.
                commit = new Commit(snapshotProducer, commit.checkpoint, commit.bodies);
            }
            for (int index = 0; index < commit.bodies.size(); index++) {
                state.writeBoolean(true);
                commit.call(index).write(state);
            }
        }
        state.writeBoolean(false);
    }

    /** Flink also waits for this at the end of a bounded job, and at a stop with a savepoint. */
    @Override
    public void notifyCheckpointComplete(long checkpoint) throws Exception {
        super.notifyCheckpointComplete(checkpoint);
        while (!pending.isEmpty() && pending.peek().checkpoint <= checkpoint) {
            for (int index = 0; index < pending.peek().bodies.size(); index++) {
                pending.peek().call(index).send(client);
            }
            pending.remove().bodies.close();
        }
    }

    @Override
    public void close() throws Exception {
        for (Commit commit : pending) {
            commit.bodies.close();
        }
        if (spool != null) {
            spool.close();
        }
        super.close();
    }
}
