import com.amazonaws.client.builder.AwsClientBuilder.EndpointConfiguration;
import com.amazonaws.kinesisvideo.parser.ebml.InputStreamParserByteSource;
import com.amazonaws.kinesisvideo.parser.mkv.Frame;
import com.amazonaws.kinesisvideo.parser.mkv.StreamingMkvReader;
import com.amazonaws.kinesisvideo.parser.utilities.*;
import com.amazonaws.services.kinesisvideo.*;
import com.amazonaws.services.kinesisvideo.model.*;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.*;

/**
 * AWS's Java clients of video streams. The arguments are the URLs of three nodes. The test that runs
 * this answers the lines "leader", "kill N", "terminate N" and "restart N".
 */
public final class Failover {
    static final String REGION = "us-east-1";
    private static final String STREAM = "camera";
    private static final int TIMEOUT_SECONDS = 90;
    private static final Scanner ANSWERS = new Scanner(System.in);

    record Fragment(long producerMs, List<ByteBuffer> frames) {}

    public static void main(String[] endpoints) {
        try {
            recordThroughKills(endpoints, background(() -> putWithTheSdk(endpoints)));
        } catch (Throwable failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        // The producer's threads would keep the JVM running.
        Runtime.getRuntime().halt(0);
    }

    static void recordThroughKills(String[] endpoints, Future<?> beforeKills) throws Exception {
        var balancer = new Balancer(endpoints);
        var camera = new Camera(balancer.endpoint(), STREAM);
        Future<Integer> sent = background(camera::record);
        progress(camera);
        beforeKills.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        // As in a rolling upgrade, the node ends the request with the error 5000.
        balancer.node = 1;
        ask("terminate 0");
        ask("restart 0");
        progress(camera);

        int leader;
        while ((leader = ask("leader")) == balancer.node) {
            balancer.node = (leader + 1) % 3;
            balancer.disconnect();
            progress(camera);
        }
        ask("kill " + leader);
        progress(camera);
        ask("restart " + leader);

        // The producer misses some acknowledgements, so it sends stored fragments again.
        balancer.mute();
        until("lost acknowledgements", () -> balancer.lost.get() >= 3);
        int own = balancer.node;
        balancer.node = leader;
        ask("kill " + own);
        progress(camera);
        camera.isOn = false;
        int count = sent.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        var stored = read(endpoints[leader], STREAM);
        var timecodes = new TreeMap<String, Long>();
        int index = 0;
        for (var fragment : stored.entrySet()) {
            timecodes.put(fragment.getKey(), (long) index * Camera.FRAME_MS);
            for (ByteBuffer frame : fragment.getValue().frames) {
                equal(frame.getInt(0), index);
                equal(frame, Camera.frame(index++));
            }
        }
        equal(index, count * Camera.FRAGMENT_FRAMES);
        equal(camera.persisted, timecodes);
        System.out.println(count + " fragments were sent, persisted and read once");
    }

    static Void putWithTheSdk(String[] endpoints) throws Exception {
        AmazonKinesisVideoClientBuilder.standard()
            .withEndpointConfiguration(new EndpointConfiguration(endpoints[0], REGION))
            .build()
            .createStream(
                new CreateStreamRequest().withStreamName("sdk").withDataRetentionInHours(1));
        String ffmpeg = "ffmpeg -v error -f lavfi -i testsrc2=s=160x120:d=3 -c:v libx264"
            + " -preset ultrafast -g 25 -f matroska -";
        long startMs = 1_700_000_000_123L;
        var request = new PutMediaRequest()
            .withStreamName("sdk")
            .withFragmentTimecodeType(FragmentTimecodeType.RELATIVE)
            .withProducerStartTimestamp(new Date(startMs))
            .withPayload(new ProcessBuilder(ffmpeg.split(" ")).start().getInputStream());
        var persisted = new TreeMap<String, Long>();
        var done = new CompletableFuture<Void>();
        var client = AmazonKinesisVideoPutMediaClient.builder().withEndpoint(endpoints[1]);
        client.withRegion(REGION).build().putMedia(request, new PutMediaAckResponseHandler() {
            public void onAckEvent(AckEvent ack) {
                if (ack.getAckEventType().getEnumValue() == AckEventType.Values.PERSISTED) {
                    persisted.put(ack.getFragmentNumber(), ack.getFragmentTimecode());
                }
            }

            public void onFailure(Throwable failure) {
                done.completeExceptionally(failure);
            }

            public void onComplete() {
                done.complete(null);
            }
        });
        done.get();
        var stored = read(endpoints[2], "sdk");
        equal(stored.keySet(), persisted.keySet());
        stored.forEach((number, one) -> equal(one.producerMs, startMs + persisted.get(number)));
        equal(stored.values().stream().mapToInt(one -> one.frames.size()).sum(), 75);
        return null;
    }

    /** A stream's fragments by number, as AWS's parser library reads them from GetMedia. */
    static Map<String, Fragment> read(String endpoint, String stream) throws Exception {
        var earliest = new StartSelector().withStartSelectorType(StartSelectorType.EARLIEST);
        var media = AmazonKinesisVideoMediaClientBuilder.standard()
            .withEndpointConfiguration(new EndpointConfiguration(endpoint, REGION))
            .build()
            .getMedia(new GetMediaRequest().withStreamName(stream).withStartSelector(earliest));
        var fragments = new LinkedHashMap<String, Fragment>();
        var source = new InputStreamParserByteSource(media.getPayload());
        var processor = new FrameVisitor.FrameProcessor() {
            @Override
            public void process(Frame frame, MkvTrackMetadata track, Optional<FragmentMetadata> of) {
                long producerMs = of.orElseThrow().getProducerSideTimestampMillis();
                String number = of.orElseThrow().getFragmentNumberString();
                fragments.putIfAbsent(number, new Fragment(producerMs, new ArrayList<>()));
                ByteBuffer data = frame.getFrameData();
                ByteBuffer copy = ByteBuffer.allocate(data.remaining()).put(data).flip();
                fragments.get(number).frames.add(copy);
            }
        };
        StreamingMkvReader.createDefault(source).apply(FrameVisitor.create(processor));
        return fragments;
    }

    static void progress(Camera camera) throws Exception {
        int goal = camera.persisted.size() + 5;
        until(goal + " persisted fragments", () -> camera.persisted.size() >= goal);
    }

    static void until(String what, Callable<Boolean> holds) throws Exception {
        for (int tries = 0; !holds.call(); tries++) {
            if (tries == TIMEOUT_SECONDS * 50) {
                throw new TimeoutException(what);
            }
            Thread.sleep(20);
        }
    }

    static int ask(String line) {
        System.out.println(line);
        return ANSWERS.nextInt();
    }

    static <T> Future<T> background(Callable<T> work) {
        var task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    static void equal(Object found, Object expected) {
        if (!found.equals(expected)) {
            throw new AssertionError(found + ", not " + expected);
        }
    }
}
