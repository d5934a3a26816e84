package millrace.flink.launch;

import java.util.Arrays;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.util.ExceptionUtils;

/** Calls the main method of the class in its first argument, and ends the JVM if that fails. */
public final class Program {
    private Program() {}

    public static void main(String[] arguments) {
        try {
            Class.forName(arguments[0], true, Thread.currentThread().getContextClassLoader())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (Throwable error) {
            // The REST API reports a job's own end. An interrupt means a lost leadership.
            if (ExceptionUtils.findThrowable(error, JobExecutionException.class).isEmpty()
                    && ExceptionUtils.findThrowable(error, InterruptedException.class).isEmpty()) {
                Application.fail(error);
            }
            ExceptionUtils.rethrow(error);
        }
    }
}
