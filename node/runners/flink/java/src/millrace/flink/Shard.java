package millrace.flink;

import java.io.Serializable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.connector.source.SourceSplit;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;

/**
 * A shard and how far it has been emitted. Checkpoints hold it as JSON, so keep the members' names.
 *
 * @param splitId the shard's id; a child's id sorts after its parents' ids
 * @param first the lowest of its hash keys
 * @param last the highest of its hash keys
 * @param after the sequence number of the last emitted record, or null
 * @param children null until all its records have been emitted
 */
record Shard(String splitId, BigInteger first, BigInteger last, Origin origin, String after,
        long watermark, List<Shard> children) implements SourceSplit, Serializable {
    private static final int HASH_KEY_BITS = 128;

    /**
     * What the first start fixes for all shards.
     *
     * @param created the stream's creation time, which tells it from a successor of the same name
     * @param sinceMs the earliest arrival time to read, or 0
     */
    record Origin(String created, long sinceMs) implements Serializable {}

    /** Parses an array of the API's Shard or ChildShard. */
    static List<Shard> parse(JsonNode array, Origin origin) {
        List<Shard> shards = new ArrayList<>();
        for (JsonNode shard : array) {
            JsonNode range = shard.required("HashKeyRange");
            shards.add(new Shard(shard.required("ShardId").asText(),
                new BigInteger(range.required("StartingHashKey").asText()),
                new BigInteger(range.required("EndingHashKey").asText()),
                origin, null, Long.MIN_VALUE, null));
        }
        return shards;
    }

    Shard with(String after, long watermark, List<Shard> children) {
        return new Shard(splitId, first, last, origin, after, watermark, children);
    }

    Shard withWatermark(long watermark) {
        return with(after, watermark, children);
    }

    boolean hasEnded() {
        return children != null;
    }

    /** Whether this shard can hold earlier records of a key of the other one. */
    boolean precedes(Shard other) {
        return first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0
            && splitId.compareTo(other.splitId) < 0;
    }

    /** Readers divide the hash keys evenly, so most children stay with their parent's reader. */
    int reader(int readers) {
        BigInteger middle = first.add(last).shiftRight(1);
        return middle.multiply(BigInteger.valueOf(readers)).shiftRight(HASH_KEY_BITS).intValue();
    }
}
