package millrace.flink;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;

/** A PutRecords call of an idempotent producer: see api/services/kinesis/producers.md. */
record ProducerCall(String producer, long sequence, byte[] body) {
    /** No stream accepts more. A node may close the connection on a much larger request. */
    private static final int RECORD_BYTES_MAX = 10 << 20;

    /** Throws if the stream is missing, access is denied, or the record is too large. */
    static void dryRun(Client client, String stream, String key, byte[] data)
            throws IOException, InterruptedException {
        if (data.length > RECORD_BYTES_MAX) {
            throw new IOException("a record of " + data.length + " bytes exceeds 10 MiB");
        }
        var input = Client.stream(stream).put("DryRun", true);
        input.putArray("Records").addObject().put("PartitionKey", key).put("Data", data);
        new ProducerCall(UUID.randomUUID().toString(), 0, Client.JSON.writeValueAsBytes(input))
            .sendAccepting("DryRunOperationException", client);
    }

    /** Repeats the whole call until all its records are stored. */
    void send(Client client) throws IOException, InterruptedException {
        var headers = Map.of("x-millrace-producer-id", producer,
            "x-millrace-producer-sequence", Long.toUnsignedString(sequence));
        for (var backoff = new Client.Backoff(); ; ) {
            var reply = client.call("PutRecords", body, headers);
            if (reply.path("FailedRecordCount").asInt(-1) == 0) {
                return;
            }
            backoff.pause("PutRecords: " + reply.findPath("ErrorMessage").asText());
        }
    }

    /** Sends a restored call. If a later one was sent, this one was complete. */
    void repeat(Client client) throws IOException, InterruptedException {
        sendAccepting("ProducerSequencePassedException", client);
    }

    private void sendAccepting(String code, Client client)
            throws IOException, InterruptedException {
        try {
            send(client);
        } catch (Client.Rejected rejected) {
            if (!rejected.code.equals(code)) {
                throw rejected;
            }
        }
    }

    void write(DataOutputStream state) throws IOException {
        state.writeUTF(producer);
        state.writeLong(sequence);
        state.writeInt(body.length);
        state.write(body);
    }

    static ProducerCall read(DataInputStream state) throws IOException {
        var call = new ProducerCall(state.readUTF(), state.readLong(), new byte[state.readInt()]);
        state.readFully(call.body);
        return call;
    }
}
