import com.amazonaws.services.kinesisanalytics.runtime.KinesisAnalyticsRuntime;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.connector.kinesis.sink.KinesisStreamsSink;
import org.apache.flink.streaming.api.environment.*;
import org.apache.flink.streaming.connectors.kinesis.FlinkKinesisConsumer;

/** A job as written for AWS: it knows a region and streams, but no endpoint or key. */
public class RunningSum {
    public static void main(String[] arguments) throws Exception {
        var flink = StreamExecutionEnvironment.getExecutionEnvironment();
        var groups = flink instanceof LocalStreamEnvironment
                ? KinesisAnalyticsRuntime.getApplicationProperties("development.json")
                : KinesisAnalyticsRuntime.getApplicationProperties();
        var text = new SimpleStringSchema();
        groups.forEach((id, group) -> flink
                .addSource(new FlinkKinesisConsumer<>(group.getProperty("input"), text, group))
                .map(Long::parseLong)
                .keyBy(number -> 0)
                .reduce(Long::sum)
                .map(sum -> id + " " + sum)
                .sinkTo(KinesisStreamsSink.<String>builder()
                        .setKinesisClientProperties(group)
                        .setStreamName(group.getProperty("output"))
                        .setSerializationSchema(text)
                        .setPartitionKeyGenerator(line -> id)
                        .build()));
        flink.execute("sum");
    }
}
