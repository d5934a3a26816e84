package millrace.flink;

import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.flink.api.common.functions.util.ListCollector;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.data.utils.JoinedRowData;
import org.apache.flink.table.types.DataType;
import org.apache.flink.util.UserCodeClassLoader;

/** Turns a record into rows: the columns of the format, then the requested metadata. */
record RowDecoder(DeserializationSchema<RowData> format, List<String> metadata)
        implements Serializable {
    static final Map<String, DataType> METADATA = new TreeMap<>(Map.of(
        "timestamp", DataTypes.TIMESTAMP_LTZ(3).notNull(),
        "shard-id", DataTypes.STRING().notNull(),
        "sequence-number", DataTypes.STRING().notNull(),
        "partition-key", DataTypes.STRING()));

    private record Opening(MetricGroup getMetricGroup, UserCodeClassLoader getUserCodeClassLoader)
        implements DeserializationSchema.InitializationContext {}

    void open(SourceReaderContext context) throws Exception {
        format.open(new Opening(context.metricGroup(), context.getUserCodeClassLoader()));
    }

    List<RowData> decode(String shard, JsonNode record, UserRecord part) throws IOException {
        List<RowData> rows = new ArrayList<>(1);
        format.deserialize(part.data(), new ListCollector<>(rows));
        if (!metadata.isEmpty()) {
            RowData columns = metadata(shard, record, part);
            rows.replaceAll(row -> new JoinedRowData(row.getRowKind(), row, columns));
        }
        return rows;
    }

    private RowData metadata(String shard, JsonNode record, UserRecord part) {
        return GenericRowData.of(metadata.stream().<Object>map(key -> switch (key) {
            case "timestamp" -> TimestampData.fromEpochMillis(
                Math.round(record.required("ApproximateArrivalTimestamp").asDouble() * 1000));
            case "shard-id" -> StringData.fromString(shard);
            case "sequence-number" -> StringData.fromString(record.path("SequenceNumber").asText());
            case "partition-key" -> StringData.fromString(part.key());
            default -> throw new IllegalArgumentException("unknown metadata " + key);
        }).toArray());
    }
}
