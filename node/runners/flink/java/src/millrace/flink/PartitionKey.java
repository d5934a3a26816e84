package millrace.flink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;

/** Joins columns into a partition key that is valid for any row. */
record PartitionKey(List<RowData.FieldGetter> columns) implements KeySelector<RowData, String> {
    private static final int CHARACTERS_MAX = 256;

    static PartitionKey of(String names, DataType table) {
        RowType row = (RowType) table.getLogicalType();
        List<RowData.FieldGetter> columns = new ArrayList<>();
        for (String name : names.split(",", -1)) {
            int index = row.getFieldIndex(name.strip());
            if (index < 0 || !row.getTypeAt(index).isAnyOf(LogicalTypeFamily.CHARACTER_STRING,
                    LogicalTypeFamily.NUMERIC, LogicalTypeFamily.TIMESTAMP)) {
                throw new ValidationException("'sink.partition-key' names '" + name
                    + "', which is not a column of strings, numbers or timestamps");
            }
            columns.add(RowData.createFieldGetter(row.getTypeAt(index), index));
        }
        return new PartitionKey(columns);
    }

    @Override
    public String getKey(RowData row) {
        var joined = new StringJoiner(",");
        columns.forEach(column -> joined.add(String.valueOf(column.getFieldOrNull(row))));
        String key = joined.toString().substring(0, Math.min(joined.length(), CHARACTERS_MAX));
        // Encoding replaces half of a surrogate pair, which the node would reject.
        return key.isEmpty() ? "null" : new String(key.getBytes(UTF_8), UTF_8);
    }
}
