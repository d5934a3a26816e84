package millrace.flink;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.eventtime.TimestampAssigner;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkGeneratorSupplier;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.table.data.RowData;
import org.apache.flink.util.clock.RelativeClock;
import org.apache.flink.util.clock.SystemClock;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;

/**
 * Emits the records of some shards, and reports their watermarks to the {@link ShardEnumerator}.
 *
 * <p>Only {@link #fetch} runs outside the task's thread. Each fetcher holds at most one page.
 */
final class ShardReader implements SourceReader<RowData, Shard> {
    private static final int FETCHERS = 4;
    private static final long REPORT_INTERVAL_MS = 200;
    /** If a page is overdue by more than this, the delay counts as lag. */
    private static final long OVERDUE_MS = 5_000;

    /** A page, and the horizon that was known before it was requested. */
    private record Fetched(Reading reading, StreamApi.Page page, long horizon) {}

    private record Generators(MetricGroup getMetricGroup, RelativeClock getInputActivityClock)
        implements WatermarkGeneratorSupplier.Context {}

    private final ShardSource source;
    private final ShardSource.Settings settings;
    private final SourceReaderContext context;
    private final StreamApi api;
    private final BadRecords badRecords;
    private final TimestampAssigner<RowData> timestamps;
    private final Map<String, Reading> readings = new ConcurrentSkipListMap<>();
    private final BlockingQueue<Fetched> fetched = new ArrayBlockingQueue<>(1);
    private final ScheduledExecutorService fetchers =
        Executors.newScheduledThreadPool(FETCHERS, new ExecutorThreadFactory("millrace-source"));
    private volatile CompletableFuture<Void> available = new CompletableFuture<>();
    private volatile Throwable failure;
    private volatile long horizon = Long.MIN_VALUE;
    private long newest = Long.MIN_VALUE;
    private long reportedMs = nowMs();
    private Fetched current;
    private ShardEnumerator.Reply reply;

    ShardReader(ShardSource source, SourceReaderContext context)
            throws IOException, InterruptedException {
        this.source = source;
        this.context = context;
        settings = source.settings();
        api = settings.connect();
        badRecords = new BadRecords(settings, context.metricGroup().getNumRecordsInErrorsCounter());
        timestamps = source.watermarks().createTimestampAssigner(context::metricGroup);
    }

    @Override
    public void start() {
        context.metricGroup().gauge("millisBehindLatest",
            () -> readings.values().stream().mapToLong(Reading::lagMs).max().orElse(0));
    }

    @Override
    public void addSplits(List<Shard> shards) {
        for (Shard shard : shards) {
            Reading reading = new Reading(shard);
            readings.put(shard.splitId(), reading);
            if (!shard.hasEnded()) {
                fetchers.execute(() -> fetch(reading, api.new Cursor(shard)));
            }
        }
    }

    private void fetch(Reading reading, StreamApi.Cursor cursor) {
        try {
            long horizonBefore = horizon;
            StreamApi.Page page = cursor.next();
            fetched.put(new Fetched(reading, page, horizonBefore));
            if (page.children() == null) {
                long pauseMs = page.behindMs() > 0 ? 0 : settings.pollMs();
                fetchers.schedule(() -> fetch(reading, cursor), pauseMs, TimeUnit.MILLISECONDS);
            }
        } catch (Throwable thrown) {
            failure = thrown;
        }
        available.complete(null);
    }

    @Override
    public InputStatus pollNext(ReaderOutput<RowData> output)
            throws IOException, InterruptedException {
        if (failure != null) {
            throw new IOException("cannot read the stream " + settings.stream(), failure);
        }
        coordinate(output);
        if (current == null) {
            current = fetched.poll();
        }
        if (current == null) {
            return InputStatus.NOTHING_AVAILABLE;
        }
        if (current.page.records().hasNext()) {
            current.reading.emit(current.page.records().next(), output);
        } else {
            current.reading.finish(current.page, current.horizon);
            current = null;
        }
        return InputStatus.MORE_AVAILABLE;
    }

    /** Applies the enumerator's last reply, and sends a report if one is due. */
    private void coordinate(ReaderOutput<RowData> output) {
        if (reply != null) {
            output.emitWatermark(new Watermark(reply.watermark()));
            if (reply.isIdle()) {
                output.markIdle();
            } else {
                output.markActive();
            }
            for (String id : reply.forget()) {
                if (readings.remove(id) != null) {
                    output.releaseOutputForSplit(id);
                }
            }
            reply = null;
        }
        if (nowMs() - reportedMs >= REPORT_INTERVAL_MS) {
            reportedMs = nowMs();
            var shards = readings.values().stream().map(Reading::progress).toList();
            context.sendSourceEventToCoordinator(new ShardEnumerator.Report(shards, newest));
        }
    }

    @Override
    public void handleSourceEvents(SourceEvent event) {
        reply = (ShardEnumerator.Reply) event;
        horizon = reply.horizon();
        available.complete(null);
    }

    @Override
    public CompletableFuture<Void> isAvailable() {
        if (available.isDone()) {
            available = new CompletableFuture<>();
        }
        if (!fetched.isEmpty()) {
            available.complete(null);
        }
        return available.completeOnTimeout(null, REPORT_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public List<Shard> snapshotState(long checkpoint) {
        for (Reading reading : readings.values()) {
            if (reading.shard.hasEnded()) {
                reading.endCheckpoint = Math.min(reading.endCheckpoint, checkpoint);
            }
        }
        return readings.values().stream().map(reading -> reading.shard).toList();
    }

    @Override
    public void notifyCheckpointComplete(long checkpoint) {
        readings.values().forEach(reading -> reading.isDone |= reading.endCheckpoint <= checkpoint);
    }

    @Override
    public void notifyNoMoreSplits() {}

    @Override
    public void close() {
        fetchers.shutdownNow();
    }

    private static long nowMs() {
        return SystemClock.getInstance().relativeTimeMillis();
    }

    /** One shard, with its own instance of the table's watermark expression. */
    private final class Reading implements WatermarkOutput {
        private final WatermarkGenerator<RowData> generator = source.watermarks()
            .createWatermarkGenerator(
                new Generators(context.metricGroup(), SystemClock.getInstance()));
        private final RowTime rowTime = new RowTime(generator);
        private volatile Shard shard;
        private volatile long behindMs;
        private volatile long lastPageMs = nowMs();
        private long quietMs;
        private long endCheckpoint = Long.MAX_VALUE;
        private boolean isDone;

        Reading(Shard shard) {
            this.shard = shard;
            isDone = shard.hasEnded();
        }

        /** Emits all rows of a record at once, so no checkpoint falls inside a KPL aggregate. */
        void emit(JsonNode record, ReaderOutput<RowData> output)
                throws IOException, InterruptedException {
            String sequence = record.required("SequenceNumber").asText();
            var whole = new UserRecord(
                record.path("PartitionKey").textValue(), record.required("Data").binaryValue());
            for (UserRecord part : whole.deaggregate()) {
                for (RowData row : rows(record, sequence, part)) {
                    long time = timestamps.extractTimestamp(row, TimestampAssigner.NO_TIMESTAMP);
                    generator.onEvent(row, time, this);
                    output.collect(row, time);
                }
            }
            shard = shard.with(sequence, shard.watermark(), null);
            quietMs = 0;
        }

        /** A bad record has no rows. Failures of later operators are never taken for one. */
        private List<RowData> rows(JsonNode record, String sequence, UserRecord part)
                throws IOException, InterruptedException {
            try {
                List<RowData> rows = source.decoder().decode(shard.splitId(), record, part);
                for (RowData row : rows) {
                    rowTime.check(row);
                }
                return rows;
            } catch (IOException | RuntimeException failure) {
                badRecords.handle(shard.splitId(), sequence, part, failure);
                return List.of();
            }
        }

        void finish(StreamApi.Page page, long horizonBefore) {
            generator.onPeriodicEmit(this);
            // Answers are counted instead of time, so an outage or backpressure adds nothing.
            quietMs = page.isAtTip() ? quietMs + settings.pollMs() : 0;
            long floor = quietMs >= settings.idleMs() ? horizonBefore : Long.MIN_VALUE;
            shard = shard.with(shard.after(), Math.max(shard.watermark(), floor), page.children());
            isDone = shard.hasEnded() && !source.hasCheckpoints();
            behindMs = page.behindMs();
            lastPageMs = nowMs();
        }

        ShardEnumerator.Progress progress() {
            int reader = context.getIndexOfSubtask();
            return new ShardEnumerator.Progress(shard, reader, quietMs, isDone);
        }

        long lagMs() {
            long overdueMs = nowMs() - lastPageMs - settings.pollMs();
            return shard.hasEnded() ? 0 : behindMs + (overdueMs > OVERDUE_MS ? overdueMs : 0);
        }

        @Override
        public void emitWatermark(Watermark watermark) {
            newest = Math.max(newest, watermark.getTimestamp());
            shard = shard.withWatermark(Math.max(shard.watermark(), watermark.getTimestamp()));
        }

        /** Flink's own idleness is ignored: it cannot tell an outage from an empty shard. */
        @Override
        public void markIdle() {}

        @Override
        public void markActive() {}
    }
}
