import java.util.Map;
import java.util.Scanner;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.util.ExceptionUtils;

/** Runs many SQL jobs in one JVM. Each command and each reply is a line of JSON. */
public class Jobs {
    public static class Command {
        public String verb;
        public String argument;
        public Map<String, String> settings;
    }

    private static JobClient job;

    public static void main(String[] arguments) throws Exception {
        var json = new ObjectMapper();
        var replies = System.out;
        System.setOut(System.err);
        for (var lines = new Scanner(System.in); lines.hasNextLine(); ) {
            String error = "";
            try {
                run(json.readValue(lines.nextLine(), Command.class));
            } catch (Exception failure) {
                error = ExceptionUtils.stringifyException(failure);
            }
            replies.println(json.writeValueAsString(error));
        }
        System.exit(0);
    }

    private static void run(Command command) throws Exception {
        switch (command.verb) {
            case "start" -> {
                var tables = TableEnvironment.create(Configuration.fromMap(command.settings));
                for (String statement : command.argument.split(";")) {
                    job = tables.executeSql(statement).getJobClient().orElse(null);
                }
            }
            case "stop" ->
                job.stopWithSavepoint(false, command.argument, SavepointFormatType.CANONICAL).get();
            case "snapshot" ->
                job.triggerSavepoint(command.argument, SavepointFormatType.CANONICAL).get();
            case "cancel" -> job.cancel().get();
            case "wait" -> job.getJobExecutionResult().get();
            default -> throw new IllegalArgumentException(command.verb);
        }
    }
}
