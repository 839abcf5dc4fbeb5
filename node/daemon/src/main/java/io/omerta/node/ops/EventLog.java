package io.omerta.node.ops;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** One line for each event: when, how bad, what, and details by name. For use by several threads. */
public final class EventLog {
    private static final JsonMapper JSON = new JsonMapper();

    private final PrintStream out;
    private volatile LogLevel level;
    private volatile LogFormat format;

    public EventLog(PrintStream out, LogLevel level, LogFormat format) {
        this.out = out;
        this.level = level;
        this.format = format;
    }

    /** Takes new settings. */
    public void set(LogLevel newLevel, LogFormat newFormat) {
        level = newLevel;
        format = newFormat;
    }

    public void info(String what, String... details) {
        log(LogLevel.INFO, what, details);
    }

    public void warn(String what, String... details) {
        log(LogLevel.WARN, what, details);
    }

    /**
     * Logs an event, if its level is wanted.
     *
     * @param details names and values in turn
     */
    public void log(LogLevel severity, String what, String... details) {
        if (severity.compareTo(level) <= 0) {
            Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            String word = severity.name().toLowerCase(Locale.ROOT);
            out.println(format == LogFormat.JSON ? json(now, word, what, details) : text(now, word, what, details));
        }
    }

    private static String text(Instant now, String level, String what, String... details) {
        StringBuilder line = new StringBuilder(now + " " + level + " " + what);
        for (int i = 0; i + 1 < details.length; i += 2) {
            line.append(i == 0 ? ": " : ", ").append(details[i]).append(' ').append(details[i + 1]);
        }
        return line.toString();
    }

    private static String json(Instant now, String level, String what, String... details) {
        ObjectNode event = JSON.createObjectNode();
        event.put("time", now.toString()).put("level", level).put("event", what);
        for (int i = 0; i + 1 < details.length; i += 2) {
            event.put(details[i].replace(' ', '_'), details[i + 1]);
        }
        try {
            return JSON.writeValueAsString(event);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }
}
