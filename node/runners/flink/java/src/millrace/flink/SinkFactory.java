package millrace.flink;

import static millrace.flink.SourceFactory.ENDPOINTS;
import static millrace.flink.SourceFactory.REGION;
import static millrace.flink.SourceFactory.STREAM;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.apache.flink.api.common.RuntimeExecutionMode;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ExecutionOptions;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.format.EncodingFormat;
import org.apache.flink.table.connector.sink.DataStreamSinkProvider;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.FactoryUtil;
import org.apache.flink.table.factories.SerializationFormatFactory;
import org.apache.flink.table.types.DataType;
import org.apache.flink.types.RowKind;

/** Validates the options of a table that is written, and adds a {@link SinkOperator} to the job. */
public final class SinkFactory implements DynamicTableSinkFactory {
    private static final ConfigOption<String> KEY =
        ConfigOptions.key("sink.partition-key").stringType().noDefaultValue();
    private static final ConfigOption<MemorySize> BUFFER = ConfigOptions.key("sink.buffer-size")
        .memoryType().defaultValue(MemorySize.ofMebiBytes(512));
    /** A setting of the job. The runner sets it unless it resumes an interrupted run. */
    private static final ConfigOption<Boolean> STOP_FINISHED =
        ConfigOptions.key("millrace.stop-finished").booleanType().defaultValue(false);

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
        return Set.of(ENDPOINTS, REGION, KEY, BUFFER);
    }

    @Override
    public DynamicTableSink createDynamicTableSink(Context context) {
        var helper = FactoryUtil.createTableFactoryHelper(this, context);
        var format =
            helper.discoverEncodingFormat(SerializationFormatFactory.class, FactoryUtil.FORMAT);
        helper.validateExcept("scan.");
        ReadableConfig options = helper.getOptions();
        DataType row = context.getPhysicalRowDataType();
        var key = options.getOptional(KEY).map(names -> PartitionKey.of(names, row)).orElse(null);
        if (key == null && !format.getChangelogMode().containsOnly(RowKind.INSERT)) {
            throw new ValidationException("a changelog format needs 'sink.partition-key'");
        }
        var client = new Client.Settings(options.get(ENDPOINTS), options.get(REGION));
        ReadableConfig job = context.getConfiguration();
        return new Table(format, row, new SinkOperator.Settings(client, options.get(STREAM), key,
            options.get(BUFFER).getBytes(), checkpointInterval(job), job.get(STOP_FINISHED)));
    }

    private static Duration checkpointInterval(ReadableConfig job) {
        Duration interval = job.get(CheckpointingOptions.CHECKPOINTING_INTERVAL);
        if (interval == null || interval.isZero()
                || !job.get(CheckpointingOptions.ENABLE_CHECKPOINTS_AFTER_TASKS_FINISH)
                || job.get(ExecutionOptions.RUNTIME_MODE) != RuntimeExecutionMode.STREAMING) {
            throw new ValidationException("the millrace sink writes at checkpoints: it needs "
                + "streaming mode, a checkpoint interval, and checkpoints after tasks finish");
        }
        return interval;
    }

    private record Table(EncodingFormat<SerializationSchema<RowData>> format, DataType row,
            SinkOperator.Settings settings) implements DynamicTableSink {
        @Override
        public ChangelogMode getChangelogMode(ChangelogMode requested) {
            return format.getChangelogMode();
        }

        @Override
        public SinkRuntimeProvider getSinkRuntimeProvider(DynamicTableSink.Context context) {
            var encoder = format.createRuntimeEncoder(context, row);
            return (DataStreamSinkProvider) (ids, rows) ->
                attach(ids, rows, new SinkOperator(settings, encoder, UUID.randomUUID()));
        }

        private DataStreamSink<?> attach(
                ProviderContext ids, DataStream<RowData> rows, SinkOperator operator) {
            int parallelism = rows.getParallelism();
            if (settings.key() != null) {
                // Subtasks commit independently, so only one may write each key.
                rows = rows.partitionCustom(
                    (key, subtasks) -> Math.floorMod(key.hashCode(), subtasks), settings.key());
            }
            var written = rows.transform(asSummaryString(), Types.VOID, operator);
            written.getTransformation().setParallelism(parallelism, false);
            ids.generateUid("millrace-sink").ifPresent(written::uid);
            var end = written.sinkTo(new DiscardingSink<>()).name("end");
            end.getTransformation().setParallelism(parallelism, false);
            ids.generateUid("millrace-end").ifPresent(end::uid);
            return end;
        }

        @Override
        public DynamicTableSink copy() {
            return this;
        }

        /** The runner finds the stream's name in the job's plan. */
        @Override
        public String asSummaryString() {
            return "millrace-sink(" + settings.stream() + ")";
        }
    }
}
