package millrace.flink;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.format.DecodingFormat;
import org.apache.flink.table.connector.source.DataStreamScanProvider;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.abilities.SupportsReadingMetadata;
import org.apache.flink.table.connector.source.abilities.SupportsWatermarkPushDown;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.DeserializationFormatFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.factories.FactoryUtil;
import org.apache.flink.table.types.DataType;

/** Makes tables with {@code 'connector' = 'millrace'} readable. The README lists the options. */
public final class SourceFactory implements DynamicTableSourceFactory {
    static final ConfigOption<String> STREAM =
        ConfigOptions.key("stream").stringType().noDefaultValue();
    static final ConfigOption<String> ENDPOINTS =
        ConfigOptions.key("endpoints").stringType().noDefaultValue();
    static final ConfigOption<String> REGION =
        ConfigOptions.key("region").stringType().noDefaultValue();
    private static final ConfigOption<String> START =
        ConfigOptions.key("scan.start").stringType().defaultValue("TRIM_HORIZON");
    private static final ConfigOption<Duration> POLL_INTERVAL =
        ConfigOptions.key("scan.poll-interval").durationType().defaultValue(Duration.ofMillis(500));
    private static final ConfigOption<Duration> SILENCE_TIMEOUT = ConfigOptions
        .key("scan.watermark.silence-timeout").durationType().defaultValue(Duration.ZERO);
    private static final ConfigOption<BadRecords.Action> BAD_RECORDS =
        ConfigOptions.key("scan.bad-records").enumType(BadRecords.Action.class)
            .defaultValue(BadRecords.Action.FAIL);
    private static final ConfigOption<String> QUEUE =
        ConfigOptions.key("scan.dead-letter-queue").stringType().noDefaultValue();
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public String factoryIdentifier() {
        return "millrace";
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
        return Set.of(STREAM, FactoryUtil.FORMAT);
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
        return Set.of(ENDPOINTS, REGION, START, POLL_INTERVAL, SILENCE_TIMEOUT, BAD_RECORDS, QUEUE);
    }

    @Override
    public DynamicTableSource createDynamicTableSource(Context context) {
        var helper = FactoryUtil.createTableFactoryHelper(this, context);
        var format =
            helper.discoverDecodingFormat(DeserializationFormatFactory.class, FactoryUtil.FORMAT);
        helper.validateExcept("sink.");
        var settings = settings(helper.getOptions(), context.getConfiguration());
        return new Table(settings, format, context.getPhysicalRowDataType());
    }

    private static ShardSource.Settings settings(ReadableConfig options, ReadableConfig job) {
        if (options.getOptional(FactoryUtil.WATERMARK_ALIGNMENT_GROUP).isPresent()) {
            throw new ValidationException("this connector does not support watermark alignment");
        }
        long pollMs = options.get(POLL_INTERVAL).toMillis();
        if (pollMs < 10 || pollMs > 60_000) {
            throw new ValidationException("'scan.poll-interval' must be between 10 ms and 1 min");
        }
        long silenceMs = timeoutMs(options.get(SILENCE_TIMEOUT));
        long idleMs = options.getOptional(FactoryUtil.SOURCE_IDLE_TIMEOUT)
            .or(() -> job.getOptional(ExecutionConfigOptions.TABLE_EXEC_SOURCE_IDLE_TIMEOUT))
            .map(SourceFactory::timeoutMs).orElse(Math.min(IDLE_TIMEOUT.toMillis(), silenceMs));
        if (silenceMs < idleMs) {
            throw new ValidationException(
                "'scan.watermark.silence-timeout' needs an idle timeout that is no longer");
        }
        var client = new Client.Settings(options.get(ENDPOINTS), options.get(REGION));
        return new ShardSource.Settings(client, options.get(STREAM),
            sinceMs(options.get(START)), pollMs, idleMs, silenceMs, badRecords(options));
    }

    private static BadRecords.Settings badRecords(ReadableConfig options) {
        var settings = new BadRecords.Settings(options.get(BAD_RECORDS), options.get(QUEUE));
        if (settings.queue() != null && settings.action() != BadRecords.Action.SKIP) {
            throw new ValidationException(
                "'scan.dead-letter-queue' needs 'scan.bad-records' = 'skip'");
        }
        if (settings.queue() != null && !settings.queue().matches("[\\w-]+")) {
            throw new ValidationException(
                "'scan.dead-letter-queue' must be the name of a standard queue");
        }
        return settings;
    }

    private static long timeoutMs(Duration timeout) {
        return timeout.isZero() ? Long.MAX_VALUE : Math.max(1, timeout.toMillis());
    }

    /** LATEST is a fixed time, so that a crash before the first checkpoint skips nothing. */
    private static long sinceMs(String start) {
        String runMs = System.getenv("MILLRACE_RUN_STARTED_MS");
        try {
            return switch (start) {
                case "TRIM_HORIZON" -> 0;
                case "LATEST" -> runMs == null ? System.currentTimeMillis() : Long.parseLong(runMs);
                default -> Instant.parse(start).toEpochMilli();
            };
        } catch (DateTimeParseException malformed) {
            throw new ValidationException(
                "'scan.start' must be TRIM_HORIZON, LATEST or a time like 2026-01-31T12:00:00Z");
        }
    }

    private static final class Table
            implements ScanTableSource, SupportsWatermarkPushDown, SupportsReadingMetadata {
        private final ShardSource.Settings settings;
        private final DecodingFormat<DeserializationSchema<RowData>> format;
        private final DataType physicalType;
        private DataType producedType;
        private List<String> metadata = List.of();
        private WatermarkStrategy<RowData> watermarks = WatermarkStrategy.noWatermarks();

        Table(ShardSource.Settings settings, DecodingFormat<DeserializationSchema<RowData>> format,
                DataType physicalType) {
            this.settings = settings;
            this.format = format;
            this.physicalType = physicalType;
            producedType = physicalType;
        }

        @Override
        public ScanRuntimeProvider getScanRuntimeProvider(ScanContext scan) {
            var decoder = new RowDecoder(format.createRuntimeDecoder(scan, physicalType), metadata);
            return new DataStreamScanProvider() {
                @Override
                public DataStream<RowData> produceDataStream(ProviderContext provider,
                        StreamExecutionEnvironment job) {
                    boolean hasCheckpoints = job.getCheckpointConfig().isCheckpointingEnabled();
                    var source = new ShardSource(settings, decoder, watermarks, hasCheckpoints);
                    var rows = job.fromSource(source, WatermarkStrategy.noWatermarks(),
                        asSummaryString(), scan.createTypeInformation(producedType));
                    // Positions in one stream must never be restored for another.
                    provider.generateUid("source")
                        .ifPresent(uid -> rows.uid(uid + "_" + settings.stream()));
                    return rows;
                }

                @Override
                public boolean isBounded() {
                    return false;
                }
            };
        }

        @Override
        public ChangelogMode getChangelogMode() {
            return format.getChangelogMode();
        }

        @Override
        public void applyWatermark(WatermarkStrategy<RowData> watermarks) {
            this.watermarks = watermarks;
        }

        @Override
        public Map<String, DataType> listReadableMetadata() {
            return RowDecoder.METADATA;
        }

        @Override
        public void applyReadableMetadata(List<String> metadata, DataType producedType) {
            this.metadata = List.copyOf(metadata);
            this.producedType = producedType;
        }

        @Override
        public Table copy() {
            Table copy = new Table(settings, format, physicalType);
            copy.applyWatermark(watermarks);
            copy.applyReadableMetadata(metadata, producedType);
            return copy;
        }

        /** The runner finds an application's streams by this name. */
        @Override
        public String asSummaryString() {
            return "millrace-source(" + settings.stream() + ")";
        }
    }
}
