package millrace.flink;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.node.ObjectNode;
import org.slf4j.LoggerFactory;

/** The source's calls to one stream. They block, so they never run in Flink's own threads. */
record StreamApi(Client client, String stream) {
    private static final int RECORDS_PER_READ = 2_500;

    /**
     * The result of one read.
     *
     * @param isAtTip whether the server said that there is nothing to read for now
     * @param children null unless the shard has ended
     */
    record Page(Iterator<JsonNode> records, long behindMs, boolean isAtTip, List<Shard> children) {
        static Page empty(List<Shard> children) {
            return new Page(Collections.emptyIterator(), 0, false, children);
        }
    }

    String created() throws IOException, InterruptedException {
        JsonNode time = client.call("DescribeStreamSummary", Client.stream(stream))
            .requiredAt("/StreamDescriptionSummary/StreamCreationTimestamp");
        return Instant.ofEpochMilli(Math.round(time.asDouble() * 1000)).toString();
    }

    List<Shard> shards(Shard.Origin origin) throws IOException, InterruptedException {
        List<Shard> shards = new ArrayList<>();
        for (ObjectNode input = Client.stream(stream); ; ) {
            JsonNode reply = client.call("ListShards", input);
            shards.addAll(Shard.parse(reply.required("Shards"), origin));
            if (!reply.hasNonNull("NextToken")) {
                return shards;
            }
            input = Client.object().set("NextToken", reply.get("NextToken"));
        }
    }

    /** Reads one shard from front to back. */
    final class Cursor {
        private final Shard shard;
        private String after;
        private String iterator;

        Cursor(Shard shard) {
            this.shard = shard;
            after = shard.after();
        }

        Page next() throws IOException, InterruptedException {
            try {
                return read();
            } catch (Client.Rejected rejected) {
                iterator = null;
                checkStream();
                if (rejected.code.equals("ResourceNotFoundException")) {
                    return Page.empty(successorsIfExpired());
                }
                // The server rejects a start time until its own clock has reached it.
                boolean isEarly = rejected.code.equals("InvalidArgumentException")
                    && after == null && shard.origin().sinceMs() > 0;
                if (isEarly || rejected.code.equals("ExpiredIteratorException")) {
                    return Page.empty(null);
                }
                throw rejected;
            }
        }

        private Page read() throws IOException, InterruptedException {
            if (iterator == null) {
                JsonNode reply = client.call("GetShardIterator", position());
                iterator = reply.required("ShardIterator").asText();
                checkStream();
            }
            JsonNode reply = client.call("GetRecords",
                Client.object().put("ShardIterator", iterator).put("Limit", RECORDS_PER_READ));
            JsonNode records = reply.required("Records");
            if (!records.isEmpty()) {
                after = records.get(records.size() - 1).required("SequenceNumber").asText();
            }
            iterator = reply.path("NextShardIterator").textValue();
            long behindMs = reply.required("MillisBehindLatest").asLong();
            boolean isAtTip = iterator != null && records.isEmpty() && behindMs == 0;
            List<Shard> children = Shard.parse(reply.path("ChildShards"), shard.origin());
            boolean hasEnded = iterator == null && !children.isEmpty();
            return new Page(records.iterator(), behindMs, isAtTip, hasEnded ? children : null);
        }

        private ObjectNode position() {
            ObjectNode input = Client.stream(stream).put("ShardId", shard.splitId());
            if (after != null) {
                return input.put("ShardIteratorType", "AFTER_SEQUENCE_NUMBER")
                    .put("StartingSequenceNumber", after);
            }
            if (shard.origin().sinceMs() > 0) {
                return input.put("ShardIteratorType", "AT_TIMESTAMP")
                    .put("Timestamp", BigDecimal.valueOf(shard.origin().sinceMs(), 3));
            }
            return input.put("ShardIteratorType", "TRIM_HORIZON");
        }

        private void checkStream() throws IOException, InterruptedException {
            if (!created().equals(shard.origin().created())) {
                throw new IOException("the stream " + stream + " was deleted and created again: "
                    + "start the application without its snapshot to read the new one");
            }
        }

        /** Returns null if the shard still exists, or has yet to open. */
        private List<Shard> successorsIfExpired() throws IOException, InterruptedException {
            List<Shard> listed = shards(shard.origin());
            List<Shard> successors = listed.stream().filter(shard::precedes).toList();
            if (successors.isEmpty()
                    || listed.stream().anyMatch(other -> other.splitId().equals(shard.splitId()))) {
                return null;
            }
            LoggerFactory.getLogger(StreamApi.class)
                .warn("{} of {} expired before it was read to its end", shard.splitId(), stream);
            return successors;
        }
    }
}
