package millrace.flink;

import java.io.IOException;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarksWithIdleness;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.generated.GeneratedWatermarkGeneratorSupplier;

/**
 * Finds rows without an event time, which would fail the first window that gets them.
 *
 * <p>The time may be a computed column. Only the table's watermark generator can compute it here.
 */
final class RowTime {
    private final WatermarkGenerator<?> generator;

    RowTime(WatermarkGenerator<?> generator) {
        this.generator = generator instanceof WatermarksWithIdleness<?> idle ? unwrap(idle)
            : generator;
    }

    /** Accepts every row of a table without a watermark. */
    void check(RowData row) throws IOException {
        if (generator instanceof GeneratedWatermarkGeneratorSupplier.DefaultWatermarkGenerator table
                && table.extractTimestamp(row) == Long.MIN_VALUE) {
            throw new IOException("its event time is NULL");
        }
    }

    /** Flink has no accessor for this. Its version is pinned. */
    private static WatermarkGenerator<?> unwrap(WatermarksWithIdleness<?> idle) {
        try {
            var field = WatermarksWithIdleness.class.getDeclaredField("watermarks");
            field.setAccessible(true);
            return (WatermarkGenerator<?>) field.get(idle);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of Flink is not supported", changed);
        }
    }
}
