import com.amazonaws.auth.EnvironmentVariableCredentialsProvider;
import com.amazonaws.kinesisvideo.client.KinesisVideoClientConfiguration;
import com.amazonaws.kinesisvideo.java.auth.JavaCredentialsProviderImpl;
import com.amazonaws.kinesisvideo.java.client.KinesisVideoJavaClientFactory;
import com.amazonaws.kinesisvideo.java.mediasource.file.ImageFileMediaSource;
import com.amazonaws.kinesisvideo.java.mediasource.file.ImageFileMediaSourceConfiguration;
import com.amazonaws.kinesisvideo.producer.*;
import com.amazonaws.kinesisvideo.storage.DefaultStorageCallbacks;
import com.amazonaws.kinesisvideo.streaming.DefaultStreamCallbacks;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;

/** AWS's Java producer, with the settings of its sample and frames that can be recomputed. */
final class Camera extends ImageFileMediaSource {
    static final int FRAME_MS = 40;
    static final int FRAGMENT_FRAMES = 5;
    /** The producer counts time in units of 100 ns. */
    private static final long MILLISECOND = 10_000;

    /** The timecode of each PERSISTED fragment, by its number. */
    final Map<String, Long> persisted = new ConcurrentSkipListMap<>();
    volatile boolean isOn = true;

    /** The producer creates the stream. */
    Camera(String endpoint, String stream) throws Exception {
        super(stream);
        // The native core is in the JAR, and the test puts this directory on the library path.
        String library = "libKinesisVideoProducerJNI.so";
        String directory = System.getenv("LD_LIBRARY_PATH");
        Files.copy(
            Camera.class.getResourceAsStream("/lib/ubuntu/" + library),
            Path.of(directory, library));

        var credentials = new EnvironmentVariableCredentialsProvider();
        var configuration = KinesisVideoClientConfiguration.builder()
            .withRegion(Failover.REGION)
            .withEndpoint(endpoint)
            .withCredentialsProvider(new JavaCredentialsProviderImpl(credentials))
            .withStorageCallbacks(new DefaultStorageCallbacks())
            .build();
        var inMemory = StorageInfo.DeviceStorageType.DEVICE_STORAGE_TYPE_IN_MEM;
        var storage = new StorageInfo(0, inMemory, 256 << 20, 90, directory);
        var device = new DeviceInfo(0, "camera", storage, 1, null);
        configure(new ImageFileMediaSourceConfiguration.Builder().fps(1000 / FRAME_MS).build());
        KinesisVideoJavaClientFactory
            .createKinesisVideoClient(configuration, device, Executors.newScheduledThreadPool(2))
            .registerMediaSource(this);
    }

    /** Every seventh fragment needs more than one log entry. */
    static ByteBuffer frame(int index) {
        byte[] data = new byte[index % (7 * FRAGMENT_FRAMES) == 0 ? 600_000 : 3_000];
        new Random(index).nextBytes(data);
        return ByteBuffer.wrap(data).putInt(0, index);
    }

    /** Sends frames until the camera is turned off. Returns the number of fragments. */
    int record() throws Exception {
        long start = System.currentTimeMillis();
        int index = 0;
        for (; isOn || index % FRAGMENT_FRAMES != 0; index++) {
            long time = (start + index * FRAME_MS) * MILLISECOND;
            int flags = index % FRAGMENT_FRAMES == 0 ? FrameFlags.FRAME_FLAG_KEY_FRAME : 0;
            getMediaSourceSink().onFrame(
                new KinesisVideoFrame(index, flags, time, time, 20 * MILLISECOND, frame(index)));
            Thread.sleep(FRAME_MS);
        }
        stop();
        return index / FRAGMENT_FRAMES;
    }

    @Override
    public StreamCallbacks getStreamCallbacks() {
        return new DefaultStreamCallbacks() {
            @Override
            public void fragmentAckReceived(long upload, KinesisVideoFragmentAck ack) {
                if (ack.getAckType().getIntType() == FragmentAckType.FRAGMENT_ACK_TYPE_PERSISTED) {
                    persisted.put(ack.getSequenceNumber(), ack.getTimestamp());
                }
            }
        };
    }
}
