import com.amazonaws.services.kinesisanalytics.runtime.KinesisAnalyticsRuntime;
import java.net.*;
import java.util.concurrent.Callable;
import org.apache.flink.streaming.api.environment.*;

/** Prints what a jar sees, submits an endless job, and returns. */
public class Probe {
    public static void main(String[] arguments) throws Exception {
        var flink = StreamExecutionEnvironment.getExecutionEnvironment();
        var groups = KinesisAnalyticsRuntime.getApplicationProperties();
        if (groups.containsKey("Flood")) {
            for (int line = 0; line < 4000; line++) {
                System.out.println("x".repeat(8000));
            }
            throw new IllegalStateException("outer", new IllegalStateException("flooded"));
        }
        show("local", () -> flink instanceof LocalStreamEnvironment);
        show("properties", () -> groups);
        show("home", () -> System.getProperty("user.home"));
        show("metadata", () -> new InetSocketAddress("169.254.169.254", 80));
        show("native", () -> new shaded.awssdk.crt.io.ClientBootstrap());
        show("other", () -> new InetSocketAddress("localhost", 443).getPort());
        show("https", () -> call("https://1.data-kinesis.eu-west-1.amazonaws.com"));
        show("http", () -> call("http://SQS.us-east-1.api.aws"));
        var error = new Exception("outer", new Exception("inner"));
        error.printStackTrace();
        org.slf4j.LoggerFactory.getLogger("Probe").warn("first\nsecond", error);
        flink.fromSequence(0, Long.MAX_VALUE - 1).filter(number -> {
            Thread.sleep(100);
            return number == 0;
        }).print("job");
        flink.executeAsync();
    }

    private static int call(String url) throws Exception {
        if (!InetAddress.getByName(new URL(url).getHost()).isLoopbackAddress()) {
            throw new IllegalStateException("this would leave the machine");
        }
        var connection = (HttpURLConnection) new URL(url + "/?Action=ListQueues").openConnection();
        return connection.getResponseCode();
    }

    private static void show(String name, Callable<Object> probe) {
        try {
            System.out.println(name + ": " + probe.call());
        } catch (Exception error) {
            System.out.println(name + ": " + error);
        }
    }
}
