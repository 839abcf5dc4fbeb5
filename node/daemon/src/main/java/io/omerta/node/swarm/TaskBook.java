package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which task of a job is where, on the disk before anything follows from it. A line that a crash has cut off had no consequences. For
 * use by several threads.
 */
final class TaskBook implements Closeable {
    private static final JsonMapper JSON = new JsonMapper();

    private final int tries;
    private final Writer journal;
    private final int[] begun;

    /** How often a task was begun before its last retry. */
    private final int[] earlier;

    /** How often the machine was lost that was running a task. */
    private final int[] losses;

    private final Map<Integer, TaskEnd> ends = new LinkedHashMap<>();
    private final PriorityQueue<Integer> waiting = new PriorityQueue<>();

    /** By machine, in the order in which they were begun. */
    private final Map<String, List<Attempt>> running = new LinkedHashMap<>();

    /** Machines that were lost or found nothing to do: nobody would fetch a result from them. */
    private final Set<String> gone = new HashSet<>();

    /** @param file of what has happened so far; made if it is missing */
    TaskBook(int count, int tries, Path file) throws IOException {
        this.tries = tries;
        this.begun = new int[count];
        this.earlier = new int[count];
        this.losses = new int[count];
        for (int task = 0; task < count; task++) {
            waiting.add(task);
        }
        if (Files.exists(file)) {
            repeat(Files.readAllLines(file, StandardCharsets.UTF_8));
        }
        this.journal = Files.newBufferedWriter(
                file, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (Files.size(file) > 0) {
            journal.write('\n'); // the last line may be cut off
        }
    }

    private void repeat(List<String> lines) {
        for (String line : lines) {
            JsonNode entry;
            try {
                entry = JSON.readTree(line);
            } catch (IOException cut) {
                continue;
            }
            int task = entry.path("task").asInt(-1);
            String machine = entry.path("machine").asText();
            if (task < 0 || task >= begun.length) {
                continue;
            }
            switch (entry.path("what").asText()) {
                case "begun" -> begin(task, machine);
                case "ended" -> end(new Attempt(task, begun[task]), machine, entry);
                case "lost" -> lose(
                        new Attempt(task, begun[task]),
                        machine,
                        entry.path("running").asBoolean());
                case "retry" -> reopen(task);
                default -> {}
            }
        }
    }

    private Attempt begin(int task, String machine) {
        waiting.remove(task);
        Attempt attempt = new Attempt(task, ++begun[task]);
        running.computeIfAbsent(machine, unknown -> new ArrayList<>()).add(attempt);
        return attempt;
    }

    private void end(Attempt attempt, String machine, JsonNode entry) {
        takeOff(attempt, machine);
        ends.put(
                attempt.task(),
                new TaskEnd(
                        attempt.task(),
                        machine,
                        entry.path("exit").asInt(),
                        entry.path("seconds").asDouble(),
                        attempt.number() - earlier[attempt.task()],
                        entry.path("given_up").asBoolean(),
                        entry.path("problem").asText()));
    }

    private void lose(Attempt attempt, String machine, boolean wasRunning) {
        takeOff(attempt, machine);
        losses[attempt.task()] += wasRunning ? 1 : 0;
        if (losses[attempt.task()] >= tries) {
            ends.put(
                    attempt.task(),
                    new TaskEnd(attempt.task(), machine, -1, 0, attempt.number() - earlier[attempt.task()], true));
        } else {
            waiting.add(attempt.task());
        }
    }

    private void takeOff(Attempt attempt, String machine) {
        List<Attempt> there = running.get(machine);
        if (there != null) {
            there.remove(attempt);
            if (there.isEmpty()) {
                running.remove(machine);
            }
        }
    }

    private void write(String what, int task, String machine, @Nullable ObjectNode more) throws IOException {
        ObjectNode entry =
                JSON.createObjectNode().put("what", what).put("task", task).put("machine", machine);
        if (more != null) {
            entry.setAll(more);
        }
        journal.write(JSON.writeValueAsString(entry) + "\n");
        journal.flush();
    }

    /** What a machine is to do next: first what it has begun already. Null if nothing waits; it is dealt nothing after that. */
    synchronized @Nullable Attempt next(String machine) throws IOException {
        List<Attempt> there = running.get(machine);
        if (there != null) {
            return there.get(0);
        }
        Integer task = waiting.peek();
        if (task == null || gone.contains(machine)) {
            gone.add(machine);
            return null;
        }
        write("begun", task, machine, null);
        return begin(task, machine);
    }

    /** Whether {@link #next} would take a waiting task for a machine. */
    synchronized boolean wouldBegin(String machine) {
        return !waiting.isEmpty() && !running.containsKey(machine);
    }

    /** Gives all that waits to those of some machines that are not gone, to each as much as to the others; tells what these have. */
    synchronized Map<String, List<Attempt>> deal(List<String> among) throws IOException {
        List<String> machines =
                among.stream().filter(machine -> !gone.contains(machine)).toList();
        for (int i = 0; !machines.isEmpty() && !waiting.isEmpty(); i++) {
            int task = waiting.peek();
            String machine = machines.get(i % machines.size());
            write("begun", task, machine, null);
            begin(task, machine);
        }
        Map<String, List<Attempt>> dealt = new LinkedHashMap<>();
        machines.forEach(machine -> dealt.put(machine, List.copyOf(running.getOrDefault(machine, List.of()))));
        return dealt;
    }

    synchronized void ended(Attempt attempt, String machine, int exitCode, double seconds, String problem)
            throws IOException {
        ObjectNode more = JSON.createObjectNode()
                .put("exit", exitCode)
                .put("seconds", seconds)
                .put("problem", problem);
        write("ended", attempt.task(), machine, more);
        end(attempt, machine, more);
    }

    /** Ends a task without a result, because another attempt would fare no better. */
    synchronized void giveUp(Attempt attempt, String machine, String problem) throws IOException {
        ObjectNode more =
                JSON.createObjectNode().put("exit", -1).put("given_up", true).put("problem", problem);
        write("ended", attempt.task(), machine, more);
        end(attempt, machine, more);
    }

    /** Takes an idle VM out of use although tasks wait; returns false if it is busy or none waits. */
    synchronized boolean retire(String machine) {
        return wouldBegin(machine) && gone.add(machine);
    }

    /** Whether a task has ended on a VM. */
    synchronized boolean hasUsed(String machine) {
        return ends.values().stream().anyMatch(end -> end.machine().equals(machine));
    }

    /** Queues every task that has not succeeded, with all its tries. */
    synchronized void retry() throws IOException {
        for (int task = 0; task < begun.length; task++) {
            TaskEnd end = ends.get(task);
            if (begun[task] > 0 && (end == null || !end.succeeded())) {
                write("retry", task, "", null);
                reopen(task);
            }
        }
    }

    private void reopen(int task) {
        machines().forEach(machine -> takeOff(new Attempt(task, begun[task]), machine));
        if (ends.remove(task) != null || !waiting.contains(task)) {
            waiting.add(task);
        }
        losses[task] = 0;
        earlier[task] = begun[task];
    }

    /** A machine is gone: what it had begun is begun anew elsewhere, or given up if that was tried too often. */
    synchronized List<Attempt> lost(String machine) throws IOException {
        gone.add(machine);
        List<Attempt> there = List.copyOf(running.getOrDefault(machine, List.of()));
        for (Attempt attempt : there) {
            boolean wasRunning = attempt.equals(there.get(0)); // the others waited there
            write("lost", attempt.task(), machine, JSON.createObjectNode().put("running", wasRunning));
            lose(attempt, machine, wasRunning);
        }
        return there;
    }

    /** The machines that have begun something which has not ended. */
    synchronized List<String> machines() {
        return List.copyOf(running.keySet());
    }

    /** The VM of each running task. */
    synchronized Map<Integer, String> placement() {
        Map<Integer, String> placement = new TreeMap<>();
        running.forEach((machine, attempts) -> attempts.forEach(attempt -> placement.put(attempt.task(), machine)));
        return placement;
    }

    synchronized int waiting() {
        return waiting.size();
    }

    synchronized int running() {
        return running.values().stream().mapToInt(List::size).sum();
    }

    /** How tasks ended, in the order in which they did, from one of them on. */
    synchronized List<TaskEnd> ends(int from) {
        return ends.values().stream().skip(from).toList();
    }

    synchronized boolean isDone() {
        return ends.size() == begun.length;
    }

    @Override
    public synchronized void close() throws IOException {
        journal.close();
    }
}
