package io.omerta.scenarios.run.model;

import io.omerta.scenarios.program.Excerpt;
import io.omerta.scenarios.program.ProgramLog;
import io.omerta.scenarios.program.Supervision;
import io.omerta.sim.network.Network;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the Java code of a replication logs. Loggers are static, so the logging framework finds it by the thread. Each line goes to the
 * step that logged it, and each kind of error becomes a warning.
 */
public final class PluginLog {
    private static final ThreadLocal<@Nullable PluginLog> OF_THREAD = new ThreadLocal<>();
    private static final int ERRORS_MAX = 10;
    private static final int FRAMES_MAX = 5;

    private final Network network;
    private final ProgramLog lines;
    private final Map<String, Notice> errors = new LinkedHashMap<>();

    PluginLog(Network network) {
        this.network = network;
        this.lines = new ProgramLog(network);
    }

    /** That of the replication which runs on this thread, or null. */
    public static @Nullable PluginLog current() {
        return OF_THREAD.get();
    }

    /** Takes what is logged on this thread during some work. */
    <T> T during(Supplier<T> work) {
        PluginLog before = OF_THREAD.get();
        OF_THREAD.set(this);
        try {
            return work.get();
        } finally {
            OF_THREAD.set(before);
        }
    }

    void follow(Supervision supervision) {
        lines.follow(supervision, false);
    }

    /** @param level as SLF4J names it */
    public void add(String level, String logger, String message, @Nullable Throwable thrown) {
        int node = network.actingNode();
        String source = logger.substring(logger.lastIndexOf('.') + 1);
        String line = message + (thrown == null ? "" : ": " + thrown);
        lines.add(node, level + " " + source + ": " + line + (thrown == null ? "" : frames(thrown)));
        if (level.equals("ERROR") && errors.size() < ERRORS_MAX) {
            String subject = logger + " " + (thrown == null ? message.replaceAll("\\d+", "") : origin(thrown));
            errors.computeIfAbsent(
                    subject,
                    first -> Notice.warning(
                            WarningId.LOGGED_ERROR,
                            subject,
                            String.format(
                                    Locale.ROOT,
                                    "%s logged an error at %.6f s%s: %s",
                                    source,
                                    network.kernel().now() / 1e9,
                                    node < 0
                                            ? ""
                                            : " on " + network.population().id(node),
                                    Excerpt.of(line.replaceAll("\\s+", " "), 300))));
        }
    }

    /** Messages hold terms and indices, so an exception is known by its class and place. */
    private static String origin(Throwable thrown) {
        return thrown.getClass().getName()
                + Stream.of(thrown.getStackTrace())
                        .findFirst()
                        .map(frame -> " " + frame)
                        .orElse("");
    }

    private static String frames(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                        .limit(FRAMES_MAX)
                        .map(frame -> "\n  at " + frame)
                        .collect(Collectors.joining())
                + (thrown.getCause() == null ? "" : "\n  caused by " + thrown.getCause());
    }

    /** None if nothing was logged. */
    Stream<Records> records() {
        return lines.records();
    }

    Stream<Notice> notices() {
        return Stream.concat(errors.values().stream(), lines.notice());
    }
}
