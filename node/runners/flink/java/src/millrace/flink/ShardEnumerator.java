package millrace.flink;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;

/**
 * Assigns shards to readers, parents first, and computes the stream's watermark.
 *
 * <p>Flink would combine watermarks in each reader, but no reader knows of a shard that is waiting
 * or in transit. So readers report their shards here, and all emit the watermark of the reply. That
 * is safe because a reader reports a watermark only after it has emitted the records before it.
 */
final class ShardEnumerator implements SplitEnumerator<Shard, ShardEnumerator.State> {
    /** Checkpoints hold it as JSON. The readers' state has the positions in assigned shards. */
    record State(long sinceMs, long newest, List<Shard> shards, Set<String> assigned) {}

    /**
     * A reader's view of a shard.
     *
     * @param quietMs how long the server has been answering that there is nothing to read
     * @param isDone whether a completed checkpoint contains its end
     */
    record Progress(Shard shard, int reader, long quietMs, boolean isDone)
        implements Serializable {}

    /** All shards of a reader, and the highest watermark that one of its records has produced. */
    record Report(List<Progress> shards, long newest) implements SourceEvent {}

    /**
     * The answer to a report.
     *
     * @param horizon the watermark of an idle shard, once a later read has found it still empty
     * @param isIdle whether the stream is silent and has no event time to continue from
     * @param forget shards that the reader can remove from its state
     */
    record Reply(long watermark, long horizon, boolean isIdle, List<String> forget)
        implements SourceEvent {}

    private final SplitEnumeratorContext<Shard> context;
    private final ShardSource.Settings settings;
    private final long sinceMs;
    /** Once listed, these cover all hash keys: a shard leaves only after its children came. */
    private final Map<String, Shard> shards = new TreeMap<>();
    private final Set<String> assigned;
    private final Map<String, Progress> reported = new HashMap<>();
    private long newest;

    ShardEnumerator(SplitEnumeratorContext<Shard> context, ShardSource.Settings settings,
            State state) {
        this.context = context;
        this.settings = settings;
        sinceMs = state.sinceMs;
        newest = state.newest;
        assigned = new HashSet<>(state.assigned);
        state.shards.forEach(shard -> shards.put(shard.splitId(), shard));
    }

    @Override
    public void start() {
        if (shards.isEmpty()) {
            StreamApi api = settings.connect();
            context.callAsync(
                () -> api.shards(new Shard.Origin(api.created(), sinceMs)), this::addListed);
        }
    }

    private void addListed(List<Shard> listed, Throwable failure) {
        if (failure != null) {
            throw new IllegalStateException("cannot list " + settings.stream(), failure);
        }
        for (Shard shard : listed) {
            // Its parents hold the watermark for it, so windows close while a backlog is read.
            boolean isChild = listed.stream().anyMatch(other -> other.precedes(shard));
            shards.put(shard.splitId(), isChild ? shard.withWatermark(Long.MAX_VALUE) : shard);
        }
    }

    @Override
    public void handleSourceEvent(int reader, SourceEvent event) {
        Report report = (Report) event;
        newest = Math.max(newest, report.newest);
        List<String> forget = new ArrayList<>();
        for (Progress progress : report.shards) {
            String id = progress.shard.splitId();
            if (shards.containsKey(id)) {
                update(progress);
            }
            if (!shards.containsKey(id)) {
                forget.add(id);
            }
        }
        for (Shard shard : shards.values()) {
            if (!assigned.contains(shard.splitId()) && canStart(shard, reader)) {
                assigned.add(shard.splitId());
                boolean hasInherited = shard.watermark() != Long.MAX_VALUE;
                Shard start = hasInherited ? shard : shard.withWatermark(Long.MIN_VALUE);
                context.assignSplit(start, reader);
            }
        }
        if (!shards.isEmpty()) {
            context.sendEventToSourceReader(reader, reply(forget));
        }
    }

    private void update(Progress progress) {
        Shard shard = progress.shard;
        reported.put(shard.splitId(), progress);
        if (!shard.hasEnded()) {
            return;
        }
        for (Shard child : shard.children()) {
            shards.merge(child.splitId(), child.withWatermark(shard.watermark()),
                (known, heir) -> known.watermark() <= heir.watermark() ? known : heir);
        }
        // A remaining parent would add the shard again.
        if (progress.isDone && predecessors(shard).findAny().isEmpty()) {
            shards.remove(shard.splitId());
            assigned.remove(shard.splitId());
            reported.remove(shard.splitId());
        }
    }

    /** Another reader's records can be overtaken until a checkpoint has followed them. */
    private boolean canStart(Shard shard, int reader) {
        return shard.reader(context.currentParallelism()) == reader
            && predecessors(shard).map(earlier -> reported.get(earlier.splitId())).allMatch(
                earlier -> earlier != null && earlier.shard.hasEnded()
                    && (earlier.reader == reader || earlier.shard.after() == null));
    }

    private Stream<Shard> predecessors(Shard shard) {
        return shards.values().stream().filter(other -> other.precedes(shard));
    }

    private Reply reply(List<String> forget) {
        long watermark = Long.MAX_VALUE;
        long horizon = newest;
        long silentMs = Long.MAX_VALUE;
        for (Shard shard : shards.values()) {
            Progress progress = reported.get(shard.splitId());
            long held = assigned.contains(shard.splitId()) ? Long.MIN_VALUE : shard.watermark();
            long quietMs = 0;
            if (progress != null) {
                if (progress.shard.hasEnded()) {
                    continue;
                }
                held = progress.shard.watermark();
                quietMs = progress.quietMs;
            }
            watermark = Math.min(watermark, held);
            silentMs = Math.min(silentMs, quietMs);
            if (quietMs < settings.idleMs()) {
                horizon = Math.min(horizon, held);
            }
        }
        boolean isSilent = silentMs >= settings.silenceMs();
        boolean hasTime = newest != Long.MIN_VALUE;
        if (isSilent && hasTime) {
            horizon = newest + silentMs;
        }
        return new Reply(watermark, horizon, isSilent && !hasTime, forget);
    }

    /** Flink calls this whenever a reader restarts, even with no shards. */
    @Override
    public void addSplitsBack(List<Shard> returned, int reader) {
        reported.values().removeIf(progress -> progress.reader == reader);
        for (Shard shard : returned) {
            shards.put(shard.splitId(), shard);
            assigned.remove(shard.splitId());
        }
    }

    @Override
    public State snapshotState(long checkpoint) {
        return new State(sinceMs, newest, List.copyOf(shards.values()), Set.copyOf(assigned));
    }

    @Override
    public void addReader(int reader) {}

    @Override
    public void handleSplitRequest(int reader, String host) {}

    @Override
    public void close() {}
}
