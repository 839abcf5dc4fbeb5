package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The standard output or error of one attempt, as far as the node has fetched it. */
public record TaskLog(int task, int attempt, boolean isError, Path file) {
    private static final Pattern NAME = Pattern.compile("([0-9]{1,9})(?:\\.([0-9]{1,9}))?\\.(out|err)");

    /** Sorted by task and attempt. A job of an earlier version has only the results of its tasks. */
    public static List<TaskLog> all(JobFolder job) throws IOException {
        List<TaskLog> logs = new ArrayList<>();
        for (Path file : JobFolder.content(Files.isDirectory(job.logs()) ? job.logs() : job.results())) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                logs.add(new TaskLog(
                        Integer.parseInt(name.group(1)),
                        name.group(2) == null ? 1 : Integer.parseInt(name.group(2)),
                        name.group(3).equals("err"),
                        file));
            }
        }
        logs.sort(Comparator.comparingInt(TaskLog::task)
                .thenComparingInt(TaskLog::attempt)
                .thenComparing(TaskLog::isError));
        return logs;
    }

    public String title() {
        return "task " + task + ", attempt " + attempt;
    }
}
