import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.common.KinesisClientUtil;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.exceptions.InvalidStateException;
import software.amazon.kinesis.exceptions.ShutdownException;
import software.amazon.kinesis.lifecycle.events.InitializationInput;
import software.amazon.kinesis.lifecycle.events.LeaseLostInput;
import software.amazon.kinesis.lifecycle.events.ProcessRecordsInput;
import software.amazon.kinesis.lifecycle.events.ShardEndedInput;
import software.amazon.kinesis.lifecycle.events.ShutdownRequestedInput;
import software.amazon.kinesis.metrics.NullMetricsFactory;
import software.amazon.kinesis.processor.RecordProcessorCheckpointer;
import software.amazon.kinesis.processor.ShardRecordProcessor;
import software.amazon.kinesis.processor.SingleStreamTracker;
import software.amazon.kinesis.retrieval.RetrievalSpecificConfig;
import software.amazon.kinesis.retrieval.fanout.FanOutConfig;
import software.amazon.kinesis.retrieval.polling.PollingConfig;

/**
 * Reads a stream with the Kinesis Client Library: {@code Consumer ENDPOINT STREAM APPLICATION
 * polling|fan-out RECORDS SECONDS [WORKER]}.
 *
 * <p>The endpoint is the URL of Kinesis, DynamoDB and CloudWatch. The program ends with success
 * after so many records, all with a checkpoint, and with a failure if they do not come in time.
 *
 * <p>Each line that it prints begins with the time in milliseconds, a word and a shard:
 *
 * <ul>
 *   <li>{@code record}, with sequence number, partition key and data,
 *   <li>{@code lease}, with the checkpoint that it begins after,
 *   <li>{@code checkpoint}, with the sequence number of the last record before it,
 *   <li>{@code lost}: another worker has the lease now,
 *   <li>{@code ended}: the shard has no more records.
 * </ul>
 */
final class Consumer implements ShardRecordProcessor {

    private static final int STOP_SECONDS = 60;
    /** The library begins to work so long after it has looked at the shards for the first time. */
    private static final int SYNC_MILLIS = 1_000;

    /** How many records are still to come, for all shards. */
    private final CountDownLatch left;
    private String shard;

    private Consumer(CountDownLatch left) {
        this.left = left;
    }

    public static void main(String[] arguments) {
        boolean done = false;
        try {
            done = consume(arguments);
        } catch (Exception failure) {
            failure.printStackTrace();
        }
        // The library's threads would keep the program alive.
        System.exit(done ? 0 : 1);
    }

    private static boolean consume(String[] arguments) throws Exception {
        URI endpoint = URI.create(arguments[0]);
        String stream = arguments[1], application = arguments[2], mode = arguments[3];
        var left = new CountDownLatch(Integer.parseInt(arguments[4]));
        int seconds = Integer.parseInt(arguments[5]);
        String worker = arguments.length > 6 ? arguments[6] : application + "-worker";
        var fromStart = InitialPositionInStreamExtended.newInitialPosition(
            InitialPositionInStream.TRIM_HORIZON
        );
        var builder = KinesisClientUtil.adjustKinesisClientBuilder(KinesisAsyncClient.builder());
        try (
            var kinesis = client(endpoint, builder);
            var dynamoDb = client(endpoint, DynamoDbAsyncClient.builder());
            var cloudWatch = client(endpoint, CloudWatchAsyncClient.builder())
        ) {
            var configs = new ConfigsBuilder(
                new SingleStreamTracker(stream, fromStart),
                application,
                kinesis,
                dynamoDb,
                cloudWatch,
                worker,
                () -> new Consumer(left)
            );
            RetrievalSpecificConfig retrieval = switch (mode) {
                case "polling" -> new PollingConfig(stream, kinesis);
                case "fan-out" -> new FanOutConfig(kinesis)
                    .streamName(stream)
                    .applicationName(application);
                default -> throw new IllegalArgumentException(mode);
            };
            var scheduler = scheduler(configs, retrieval);
            new Thread(scheduler, "scheduler").start();
            if (!left.await(seconds, TimeUnit.SECONDS)) {
                System.err.println(left.getCount() + " records did not come");
                return false;
            }
            return scheduler.startGracefulShutdown().get(STOP_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static Scheduler scheduler(ConfigsBuilder configs, RetrievalSpecificConfig retrieval) {
        return new Scheduler(
            configs.checkpointConfig(),
            configs.coordinatorConfig(),
            configs.leaseManagementConfig().shardSyncIntervalMillis(SYNC_MILLIS),
            configs.lifecycleConfig(),
            configs.metricsConfig().metricsFactory(new NullMetricsFactory()),
            configs.processorConfig(),
            configs.retrievalConfig().retrievalSpecificConfig(retrieval)
        );
    }

    private static <B extends AwsClientBuilder<B, C>, C> C client(URI endpoint, B builder) {
        return builder
            .endpointOverride(endpoint)
            .region(Region.US_EAST_1)
            .credentialsProvider(EnvironmentVariableCredentialsProvider.create())
            .build();
    }

    @Override
    public void initialize(InitializationInput input) {
        shard = input.shardId();
        print("lease", input.extendedSequenceNumber().sequenceNumber());
    }

    @Override
    public void processRecords(ProcessRecordsInput input) {
        String last = null;
        for (var record : input.records()) {
            var data = StandardCharsets.UTF_8.decode(record.data());
            last = record.sequenceNumber();
            print("record", last, record.partitionKey(), data);
        }
        checkpoint(input.checkpointer());
        if (last != null) {
            print("checkpoint", last);
        }
        input.records().forEach(record -> left.countDown());
    }

    @Override
    public void leaseLost(LeaseLostInput input) {
        print("lost");
    }

    @Override
    public void shardEnded(ShardEndedInput input) {
        checkpoint(input.checkpointer());
        print("ended");
    }

    @Override
    public void shutdownRequested(ShutdownRequestedInput input) {
        checkpoint(input.checkpointer());
    }

    private void print(String what, CharSequence... details) {
        String line = System.currentTimeMillis() + " " + what + " " + shard;
        System.out.println(details.length == 0 ? line : line + " " + String.join(" ", details));
    }

    private static void checkpoint(RecordProcessorCheckpointer checkpointer) {
        try {
            checkpointer.checkpoint();
        } catch (InvalidStateException | ShutdownException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
