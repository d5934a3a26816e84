package millrace.flink;

import java.io.IOException;
import java.io.Serializable;
import org.apache.flink.metrics.Counter;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.core.json.JsonWriteFeature;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.node.ObjectNode;
import org.slf4j.LoggerFactory;

/**
 * Handles the records that a table cannot read: it fails the job, or skips and counts them.
 *
 * <p>A dead letter is sent before the shard's position moves on. So a restart can repeat one, but
 * cannot lose one.
 */
final class BadRecords {
    private static final int ERROR_CHARS_MAX = 300;
    /** A message has at most 1 MiB, and Base64 adds a third. */
    private static final int DATA_BYTES_MAX = 750_000;
    /** After this many warnings, only every thousandth record is logged. */
    private static final int WARNINGS_MAX = 100;

    enum Action { FAIL, SKIP }

    /** The queue's name may be null. */
    record Settings(Action action, String queue) implements Serializable {}

    private final ShardSource.Settings source;
    private final Counter skipped;
    private Client sqs;
    private String queueUrl;

    /** A missing queue fails the job's start, so that an update is rolled back. */
    BadRecords(ShardSource.Settings source, Counter skipped)
            throws IOException, InterruptedException {
        this.source = source;
        this.skipped = skipped;
        String queue = source.badRecords().queue();
        if (queue != null) {
            sqs = new Client(source.client(), Client.Service.SQS);
            queueUrl = sqs.call("GetQueueUrl", Client.object().put("QueueName", queue))
                .required("QueueUrl").asText();
        }
    }

    void handle(String shard, String sequence, UserRecord record, Exception failure)
            throws IOException, InterruptedException {
        String error = describe(failure);
        String place = "the record %s of %s in %s".formatted(sequence, shard, source.stream());
        if (source.badRecords().action() == Action.FAIL) {
            // Users see only the root cause, so that must name the record and the remedy.
            throw new IOException("cannot read %s (to skip it, set 'scan.bad-records' = 'skip'): %s"
                .formatted(place, error));
        }
        if (sqs != null) {
            send(Client.object().put("stream", source.stream()).put("shardId", shard)
                .put("sequenceNumber", sequence).put("partitionKey", record.key())
                .put("error", error), record.data());
        }
        skipped.inc();
        if (skipped.getCount() <= WARNINGS_MAX || skipped.getCount() % 1000 == 0) {
            LoggerFactory.getLogger(BadRecords.class).warn("skipped {}: {}", place, error);
        }
    }

    /** The data is left out if the queue rejects its size. It is still in the stream. */
    private void send(ObjectNode letter, byte[] data) throws IOException, InterruptedException {
        if (data.length <= DATA_BYTES_MAX) {
            try {
                send(letter.deepCopy().put("data", data));
                return;
            } catch (Client.Rejected rejected) {
                if (!rejected.code.startsWith("InvalidParameterValue")) {
                    throw rejected;
                }
            }
        }
        send(letter);
    }

    private void send(ObjectNode letter) throws IOException, InterruptedException {
        // SQS rejects some characters, and an error can quote any.
        String body = Client.JSON.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII)
            .writeValueAsString(letter);
        sqs.call("SendMessage", Client.object().put("QueueUrl", queueUrl).put("MessageBody", body));
    }

    /** Formats wrap the reason in an exception that quotes the whole record. */
    private static String describe(Throwable failure) {
        while (failure.getCause() != null) {
            failure = failure.getCause();
        }
        String text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX)).replaceAll("\\s+", " ");
    }
}
