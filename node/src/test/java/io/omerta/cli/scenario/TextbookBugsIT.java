package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.machine.Languages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each bug of examples/textbook-bugs shows under the schedule that its README describes, whether or not the fuzzer finds it. */
class TextbookBugsIT {
    /** The bugs whose schedules let servers decide differently. */
    private static final List<String> DISAGREEING = List.of(
            "sends-before-flush",
            "longest-history",
            "obeys-old-primary",
            "overwrites-in-place",
            "counts-old-promises",
            "counts-twice");

    @TempDir
    static Path folder;

    @BeforeAll
    static void copy() throws IOException {
        Languages.requirePython();
        try (Stream<Path> files = Files.list(Path.of("examples/textbook-bugs"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, folder.resolve(file.getFileName().toString()));
            }
        }
    }

    /** @param calls each as "MILLISECONDS CLIENT SERVER OP"; the nth writes n, and a cas expects the value before it */
    record Schedule(String model, String bug, String calls, String... faults) {
        String operations() {
            List<String> all = new ArrayList<>();
            for (String call : calls.split(", ")) {
                String[] words = call.split(" ");
                int id = all.size() + 1;
                all.add("{id: %d, at: %s ms, client: %s, server: %s, op: %s%s%s}"
                        .formatted(
                                id,
                                words[0],
                                words[1],
                                words[2],
                                words[3],
                                words[3].equals("read") ? "" : ", value: " + id,
                                words[3].equals("cas") ? ", expected: " + (id - 1) : ""));
            }
            return all.toString();
        }

        @Override
        public String toString() {
            return model + "/" + bug;
        }
    }

    static Stream<Schedule> schedules() {
        String cutOff = "{type: partition, at: 0 s, groups: [[node_0], [node_2]]}";
        String unaware = "{type: drop-message, from: node_0, to: node_1, messages: [chosen], probability: 1}";
        return Stream.of(
                new Schedule(
                        "chain",
                        "skips-gaps",
                        "100 3 0 write, 120 4 0 cas, 600 5 2 read",
                        "{type: drop-message, messages: [update]}"),
                new Schedule(
                        "chain",
                        "forgets-requests",
                        "100 3 0 write, 400 4 0 write, 1500 5 2 read",
                        "{type: duplicate-message, messages: [request], delay: 1 s}",
                        "{type: crash, at: 700 ms, duration: 10 ms, nodes: [node_0]}"),
                new Schedule(
                        "chain",
                        "sends-before-flush",
                        "100 3 0 write, 300 4 2 read, 400 4 0 write, 800 5 2 read",
                        "{type: disk, at: 0 s, nodes: all, unflushed: lose}",
                        "{type: crash-after, nodes: [node_0], step: send, names: [update]}"),
                new Schedule(
                        "primary-backup",
                        "reads-alone",
                        "1500 3 1 write, 1800 3 1 read, 2000 4 0 read",
                        "{type: partition, at: 200 ms, groups: [[node_0], [node_1, node_2]]}"),
                new Schedule(
                        "primary-backup",
                        "longest-history",
                        "300 3 0 read, 320 4 0 read, 1200 5 1 write, 2500 5 1 read",
                        "{type: partition, at: 200 ms, duration: 1300 ms, groups: [[node_0], [node_1, node_2]]}",
                        "{type: crash, at: 1450 ms, duration: 100 ms, nodes: [node_1]}",
                        "{type: crash, at: 1450 ms, nodes: [node_2]}"),
                new Schedule(
                        "primary-backup",
                        "obeys-old-primary",
                        "1100 3 0 write, 2000 4 1 read",
                        "{type: partition, at: 200 ms, groups: [[node_0], [node_1]]}",
                        "{type: drop-message, from: node_1, messages: [update], probability: 1, duration: 1500 ms}"),
                new Schedule(
                        "paxos",
                        "overwrites-in-place",
                        "100 3 0 write, 500 4 2 read",
                        cutOff,
                        unaware,
                        "{type: disk, at: 0 s, nodes: all, unflushed: tear}",
                        "{type: crash-after, nodes: [node_1], step: write, nth: 3}"),
                new Schedule(
                        "paxos",
                        "counts-old-promises",
                        "100 3 2 read, 250 4 0 write, 1500 5 2 read",
                        cutOff,
                        unaware,
                        "{type: delay-message, from: node_1, to: node_2, messages: [promise], delay: 750 ms}",
                        "{type: drop-message, from: node_2, to: node_1, messages: [prepare], probability: 1,"
                                + " at: 200 ms, duration: 800 ms}"),
                new Schedule(
                        "paxos",
                        "counts-twice",
                        "100 3 0 write, 600 4 2 read",
                        cutOff,
                        unaware,
                        "{type: drop-message, to: node_1, messages: [accept]}",
                        "{type: duplicate-message, messages: [accepted], delay: 5 ms}"),
                new Schedule(
                        "lease",
                        "wall-clock",
                        "100 3 1 read, 250 4 0 write, 400 5 1 read",
                        "{type: clock, at: 200 ms, nodes: [node_0], offset: 1 s}"),
                new Schedule(
                        "lease",
                        "term-from-arrival",
                        "100 3 1 read, 700 4 0 write, 1000 5 1 read",
                        "{type: delay-message, messages: [grant], delay: 700 ms}"),
                new Schedule(
                        "lease",
                        "forgets-leases",
                        "100 3 1 read, 250 4 0 write, 400 5 1 read",
                        "{type: crash, at: 200 ms, duration: 10 ms, nodes: [node_0]}"));
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void aScheduleBreaksItsBugAndNotTheCorrectVersion(Schedule schedule) {
        String output = new Workspace(folder)
                .omerta(
                        1,
                        "run ~/" + schedule.model() + ".yaml --replications 1",
                        "variants=[{name: correct}, {name: planted, set: {workload.settings.bug: " + schedule.bug()
                                + "}}]",
                        "workload.clients.final_reads=false",
                        "workload.clients.operations=" + schedule.operations(),
                        "faults=" + List.of(schedule.faults()));

        assertSays(
                output,
                "violated      planted: the history is linearizable",
                "held          correct: the history is linearizable");
        assertEquals(
                DISAGREEING.contains(schedule.bug()),
                output.contains("violated      planted: all nodes decide the same"),
                output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chain", "primary-backup", "paxos", "lease"})
    void theFuzzerFindsNothingInACorrectVersion(String model) {
        new Workspace(folder)
                .omerta(
                        0,
                        "hunt ~/" + model + ".yaml --variant correct --to ~/none.yaml --budget 1h --runs "
                                + RegisterGuideIT.RUNS);
    }
}
