package millrace.flink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.operations.BeginStatementSetOperation;
import org.apache.flink.table.operations.EndStatementSetOperation;
import org.apache.flink.table.operations.ModifyOperation;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.apache.flink.table.operations.UseOperation;
import org.apache.flink.table.operations.command.SetOperation;
import org.apache.flink.table.operations.ddl.AlterOperation;
import org.apache.flink.table.operations.ddl.CreateOperation;
import org.apache.flink.table.operations.ddl.DropOperation;

/** {@code SqlRunner FILE} submits all INSERTs of a Flink SQL script as one job. */
public final class SqlRunner {
    /** The runner depends on other settings, such as those of checkpoints. */
    private static final List<String> SETTABLE = List.of("table.", "pipeline.", "state.backend.");

    private final TableEnvironmentInternal tables =
        (TableEnvironmentInternal) TableEnvironment.create(EnvironmentSettings.inStreamingMode());
    private final Map<Statement, ModifyOperation> inserts = new LinkedHashMap<>();

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("usage: SqlRunner FILE");
        }
        String script = Files.readString(Path.of(arguments[0]));
        new SqlRunner().run(script.replaceFirst("^\uFEFF", ""));
    }

    private void run(String script) {
        // Flink's default ids depend on operator chains, which change with the parallelism.
        tables.getConfig().set("table.exec.uid.generation", "ALWAYS");
        // Windows must not move when an application moves to another host.
        tables.getConfig().set("table.local-time-zone", "UTC");
        for (Statement statement : Statement.split(script)) {
            attempt(statement, () -> add(statement));
        }
        if (inserts.isEmpty()) {
            throw new ValidationException("the script has no INSERT statement");
        }
        try {
            tables.executeInternal(List.copyOf(inserts.values()));
        } catch (RuntimeException failure) {
            // The planner's errors name no statement. Planning each one alone finds it.
            inserts.forEach((statement, insert) ->
                attempt(statement, () -> tables.explainInternal(List.of(insert))));
            throw failure;
        }
    }

    private void add(Statement statement) {
        Operation operation = tables.getParser().parse(statement.sql()).get(0);
        if (operation instanceof SinkModifyOperation insert) {
            inserts.put(statement, insert);
        } else if (operation instanceof SetOperation set && set.getKey().isPresent()) {
            String key = set.getKey().get();
            if (SETTABLE.stream().noneMatch(key::startsWith)) {
                throw new ValidationException("SET accepts only keys that start with " + SETTABLE);
            }
            tables.getConfig().set(key, set.getValue().orElseThrow());
        } else if (operation instanceof CreateOperation || operation instanceof AlterOperation
                || operation instanceof DropOperation || operation instanceof UseOperation) {
            tables.executeInternal(operation);
        } else if (!(operation instanceof BeginStatementSetOperation
                || operation instanceof EndStatementSetOperation)) {
            throw new ValidationException("a script takes only CREATE, ALTER, DROP, USE, SET and "
                + "INSERT: to run a query, create a table and INSERT INTO it");
        }
    }

    private static void attempt(Statement statement, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | AssertionError failure) {
            // Calcite reports some mistakes in a query as assertion errors.
            throw statement.error(failure);
        }
    }
}
