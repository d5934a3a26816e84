import com.google.common.util.concurrent.ListenableFuture;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.kinesis.producer.KinesisProducer;
import software.amazon.kinesis.producer.KinesisProducerConfiguration;
import software.amazon.kinesis.producer.UserRecordResult;

/**
 * Writes records with the Kinesis Producer Library, which puts many into one: {@code Producer HOST
 * PORT STREAM RECORDS SECONDS}.
 *
 * <p>The library speaks HTTPS only, and is told not to check the certificate. Each record becomes a
 * line with shard, sequence number, partition key and data, once it is in the stream.
 *
 * <p>If RECORDS is {@code endless}, it writes until its standard input ends. The records of a key
 * then have running numbers, and each waits until the one before it is in the stream.
 */
final class Producer {

    private static final int KEYS = 100;
    private static final int KEYS_IN_TURN = 40;

    private final KinesisProducer library;
    private final String stream;
    private final long deadline;
    private volatile boolean isOver;

    private Producer(String[] arguments) {
        library = new KinesisProducer(configuration(arguments[0], Long.parseLong(arguments[1])));
        stream = arguments[2];
        deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[4]));
    }

    public static void main(String[] arguments) {
        boolean done = false;
        var producer = new Producer(arguments);
        try {
            if (arguments[3].equals("endless")) {
                producer.produceInTurn();
            } else {
                producer.produce(Integer.parseInt(arguments[3]));
            }
            done = true;
        } catch (Exception failure) {
            failure.printStackTrace();
        } finally {
            producer.library.destroy();
        }
        // The library's threads would keep the program alive.
        System.exit(done ? 0 : 1);
    }

    private void produce(int records) throws Exception {
        Map<String, ListenableFuture<UserRecordResult>> sent = new LinkedHashMap<>();
        for (int n = 0; n < records; n++) {
            String key = "key-" + n % KEYS, data = "record-" + n;
            sent.put(key + " " + data, put(key, data));
        }
        library.flush();
        for (var record : sent.entrySet()) {
            print(record.getKey(), record.getValue());
        }
    }

    private void produceInTurn() throws Exception {
        var threads = Executors.newFixedThreadPool(KEYS_IN_TURN);
        List<Future<Void>> writers = new ArrayList<>();
        for (int n = 0; n < KEYS_IN_TURN; n++) {
            String key = "key-" + n;
            Callable<Void> writer = () -> {
                for (int number = 0; !isOver; number++) {
                    print(key + " " + number, put(key, Integer.toString(number)));
                }
                return null;
            };
            writers.add(threads.submit(writer));
        }
        while (System.in.read() != -1) {}
        isOver = true;
        for (var writer : writers) {
            writer.get();
        }
    }

    private ListenableFuture<UserRecordResult> put(String key, String data) {
        var bytes = ByteBuffer.wrap(data.getBytes(StandardCharsets.UTF_8));
        return library.addUserRecord(stream, key, bytes);
    }

    /** Prints a record with its place, once it has one. */
    private void print(String record, Future<UserRecordResult> sent) throws Exception {
        var result = sent.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        String place = result.getShardId() + " " + result.getSequenceNumber();
        System.out.println(place + " " + record);
    }

    private static KinesisProducerConfiguration configuration(String host, long port) {
        return new KinesisProducerConfiguration()
            .setKinesisEndpoint(host)
            .setKinesisPort(port)
            .setCloudwatchEndpoint(host)
            .setCloudwatchPort(port)
            .setStsEndpoint(host)
            .setStsPort(port)
            .setVerifyCertificate(false)
            .setRegion("us-east-1")
            .setCredentialsProvider(EnvironmentVariableCredentialsProvider.create())
            .setAggregationEnabled(true)
            .setMetricsLevel("none");
    }
}
