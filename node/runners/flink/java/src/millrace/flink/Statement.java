package millrace.flink;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.table.api.ValidationException;

/** A statement of a SQL script: the characters from {@code start} up to {@code end}. */
record Statement(String script, int start, int end) {
    /** A doubled quote needs no rule: it reads as two quoted tokens in a row. */
    private static final Pattern TOKEN = Pattern.compile(
        "(?s)(?<comment>(?:--|//)[^\r\n]*|/\\*(?!\\+).*?\\*/)|'[^']*'|\"[^\"]*\"|`[^`]*`|\\w+|\\S");
    private static final List<String> OPEN_SET = List.of("EXECUTE", "STATEMENT", "SET", "BEGIN");
    private static final Pattern POSITION = Pattern.compile(
        "(?i)(?:from| ?at) line (\\d{1,9}), column (\\d{1,9})(?: to line \\d+, column \\d+)?:?");

    /** Splits a script at its semicolons. A statement set yields the statements in it. */
    static List<Statement> split(String script) {
        List<Statement> statements = new ArrayList<>();
        List<String> words = new ArrayList<>();
        int start = 0;
        for (Matcher token = TOKEN.matcher(script); token.find(); ) {
            if (token.group().equals(";")) {
                if (!words.isEmpty()) {
                    statements.add(new Statement(script, start, token.start()));
                }
                words.clear();
            } else if (token.group("comment") == null) {
                start = words.isEmpty() ? token.start() : start;
                words.add(token.group().toUpperCase(Locale.ROOT));
                if (words.equals(OPEN_SET)) {
                    words.clear();
                }
            }
        }
        if (!words.isEmpty()) {
            statements.add(new Statement(script, start, script.length()));
        }
        return statements;
    }

    /** The text, moved to its place in the script so that Flink's errors have the right place. */
    String sql() {
        return "\n".repeat(line(start) - 1) + " ".repeat(column() - 1)
            + script.substring(start, end);
    }

    /** Describes a failure in one line that starts with its position. It has no cause. */
    ValidationException error(Throwable failure) {
        String position = "line " + line(start) + ", column " + column();
        String reason = failure.toString();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() == null) {
                continue;
            }
            Matcher found = POSITION.matcher(cause.getMessage());
            // Flink parses views and computed columns again, as texts with their own positions.
            if (found.find() && hasLine(Integer.parseInt(found.group(1)))) {
                position = "line " + found.group(1) + ", column " + found.group(2);
            }
            reason = found.replaceFirst("");
        }
        reason = reason.replaceFirst("(?s)Was expecting one of.*", "").replaceAll("\\s+", " ");
        return new ValidationException(position + ": " + reason.strip());
    }

    private boolean hasLine(int line) {
        return line(start) <= line && line <= line(end);
    }

    private int line(int offset) {
        return 1 + (int) script.chars().limit(offset).filter(letter -> letter == '\n').count();
    }

    private int column() {
        return start - script.lastIndexOf('\n', start);
    }
}
