package millrace.flink;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A producer's record. The Kinesis Producer Library (KPL) packs many into one stream record. */
record UserRecord(String key, byte[] data) {
    private static final int MAGIC = 0xF3899AC2;
    private static final int DIGEST_BYTES = 16;
    // Protobuf tags: a field's number, then three bits for its wire type.
    private static final int KEY_TABLE = 1 << 3 | 2;
    private static final int RECORDS = 3 << 3 | 2;
    private static final int KEY_INDEX = 1 << 3;
    private static final int DATA = 3 << 3 | 2;

    /** The value of a Protobuf field: a number, or a length and that many bytes. */
    private record Value(int number, byte[] bytes) {}

    /** As in the KCL, anything but a valid aggregate is an ordinary record. */
    List<UserRecord> deaggregate() {
        int end = data.length - DIGEST_BYTES;
        if (end <= Integer.BYTES || ByteBuffer.wrap(data).getInt() != MAGIC) {
            return List.of(this);
        }
        byte[] message = Arrays.copyOfRange(data, Integer.BYTES, end);
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(message);
            if (!Arrays.equals(digest, 0, DIGEST_BYTES, data, end, data.length)) {
                return List.of(this);
            }
            List<String> keys = values(message, KEY_TABLE).stream()
                .map(key -> new String(key.bytes, StandardCharsets.UTF_8)).toList();
            return values(message, RECORDS).stream().map(record -> new UserRecord(
                keys.get(values(record.bytes, KEY_INDEX).get(0).number),
                values(record.bytes, DATA).get(0).bytes)).toList();
        } catch (BufferUnderflowException | IndexOutOfBoundsException malformed) {
            return List.of(this);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static List<Value> values(byte[] message, int wantedTag) {
        List<Value> values = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(message); rest.hasRemaining(); ) {
            int tag = varint(rest);
            int number = varint(rest);
            int length = (tag & 7) == 0 ? 0 : Objects.checkIndex(number, rest.remaining() + 1);
            byte[] bytes = new byte[length];
            rest.get(bytes);
            if (tag == wantedTag) {
                values.add(new Value(number, bytes));
            }
        }
        return values;
    }

    private static int varint(ByteBuffer rest) {
        for (int value = 0, shift = 0; ; shift += 7) {
            byte next = rest.get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
