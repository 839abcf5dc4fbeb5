package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;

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

/** Each bug of examples/hard-bugs shows under the schedule that its README describes, and needs every fault of it. */
class HardBugsIT {
    /** Harms nothing by itself. It settles what a crash leaves, which the seed would otherwise do. */
    private static final String DISKS = "{type: disk, at: 0 s, nodes: all, unflushed: lose, flush_time: 5 ms}";

    @TempDir
    static Path folder;

    @BeforeAll
    static void copy() throws IOException {
        Path examples = Path.of("examples/hard-bugs");
        Workspace workspace = new Workspace(folder);
        for (String part : List.of("", "models")) {
            try (Stream<Path> files = Files.list(examples.resolve(part))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    workspace.write(examples.relativize(file).toString(), Files.readString(file));
                }
            }
        }
    }

    /** @param calls each as "MILLISECONDS CLIENT SERVER OP", and a key if the service has keys; the nth writes n */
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
                                words.length > 4 ? ", key: " + words[4] : "",
                                words[3].equals("read") ? "" : ", value: " + id));
            }
            return all.toString();
        }

        @Override
        public String toString() {
            return model + "/" + bug;
        }
    }

    static Stream<Schedule> schedules() {
        String noLink = "{type: partition, at: 0 s, groups: [[node_0], [node_2]]}";
        String leaderCutOff = "{type: partition, at: 600 ms, duration: 900 ms, groups: [[node_0], [node_1, node_2]]}";
        return Stream.of(
                new Schedule(
                        "quorums",
                        "reuses-stamps",
                        "100 3 0 write, 500 4 0 write, 1000 4 2 read, 1300 4 1 read",
                        "{type: drop-message, from: node_0, to: node_1, messages: [store]}",
                        "{type: crash-after, nodes: [node_0], step: send, names: [store], downtime: 100 ms}",
                        "{type: drop-message, at: 450 ms, from: node_2, to: node_0, messages: [answer]}"),
                new Schedule(
                        "quorums",
                        "acks-from-memory",
                        "100 3 0 write, 800 4 2 read",
                        noLink,
                        "{type: duplicate-message, to: node_1, messages: [store], delay: 1 ms}",
                        "{type: crash-after, nodes: [node_1], step: send, names: [stored]}"),
                new Schedule(
                        "quorums",
                        "copies-older-peer",
                        "100 3 0 write, 800 4 2 read",
                        noLink,
                        "{type: crash, at: 500 ms, duration: 10 ms, nodes: [node_1]}"),
                new Schedule(
                        "mirror",
                        "promotes-stale-backup",
                        "200 3 1 write, 2000 4 2 read, 2200 4 1 read",
                        "{type: partition, at: 100 ms, groups: [[node_1], [node_2]]}",
                        "{type: crash, at: 1200 ms, duration: 900 ms, nodes: [node_1]}"),
                new Schedule(
                        "mirror",
                        "alone-while-joining",
                        "200 3 1 write, 1400 3 1 write, 2200 4 2 read, 2400 5 1 read",
                        "{type: crash, at: 100 ms, duration: 950 ms, nodes: [node_2]}",
                        "{type: partition, at: 1150 ms, groups: [[node_1], [node_0, node_2]]}"),
                new Schedule(
                        "mirror",
                        "truncates-to-watermark",
                        "200 3 1 write, 1500 4 2 read, 1700 4 1 read",
                        "{type: crash, at: 500 ms, duration: 10 ms, nodes: [node_2]}",
                        "{type: crash, at: 600 ms, duration: 1 s, nodes: [node_1]}"),
                new Schedule(
                        "mirror",
                        "versions-by-clock",
                        "200 3 1 write, 500 3 1 write, 1700 4 2 read, 1900 4 1 read",
                        "{type: clock, at: 400 ms, nodes: [node_1], offset: -400 ms}",
                        "{type: crash, at: 800 ms, duration: 1 s, nodes: [node_1]}"),
                new Schedule(
                        "raft-log",
                        "commits-before-check",
                        "700 3 0 write 1, 1200 4 1 write 2, 2800 5 0 read 2, 3000 5 1 read 2",
                        leaderCutOff,
                        "{type: crash, at: 2 s, nodes: [node_1]}"),
                new Schedule(
                        "raft-log",
                        "truncates-on-late-append",
                        "610 3 0 write 1, 1600 4 2 read 1, 1800 4 1 read 1, 2000 4 0 read 1",
                        "{type: duplicate-message, at: 490 ms, to: node_1, messages: [append], delay: 300 ms}",
                        "{type: drop-message, at: 590 ms, from: node_0, to: node_2, messages: [append], probability: 1,"
                                + " duration: 200 ms}",
                        "{type: crash, at: 695 ms, nodes: [node_0]}"),
                new Schedule(
                        "raft-log",
                        "replays-replaced-entries",
                        "700 3 0 write 1, 1200 4 1 write 2, 1350 4 1 read 2, 3000 5 0 read 2, 3200 5 1 read 2",
                        "{type: drop-message, at: 600 ms, duration: 500 ms, from: node_0, messages: [append],"
                                + " probability: 1}",
                        "{type: crash, at: 1800 ms, duration: 10 ms, nodes: [node_0]}",
                        "{type: crash, at: 2200 ms, nodes: [node_1]}"));
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void aScheduleBreaksOnlyItsBugAndOnlyWithAllItsFaults(Schedule schedule) {
        List<String> faults = List.of(schedule.faults());
        List<String> variants = new ArrayList<>();
        variants.add(variant("planted", schedule.bug(), faults));
        variants.add(variant("correct", "none", faults));
        for (int left = 0; left < faults.size(); left++) {
            List<String> others = new ArrayList<>(faults);
            others.remove(left);
            variants.add(variant("without-" + left, schedule.bug(), others));
        }

        String output = new Workspace(folder)
                .omerta(
                        1,
                        "run ~/" + schedule.model() + ".yaml --replications 1",
                        "variants=" + variants,
                        "workload.clients.final_reads=false",
                        "workload.clients.operations=" + schedule.operations());

        assertSays(
                output,
                "violated      planted: the history is linearizable",
                "held          in " + (faults.size() + 1) + " variants: the history is linearizable");
    }

    private static String variant(String name, String bug, List<String> faults) {
        return "{name: %s, set: {workload.bug: %s, faults: [%s, %s]}}"
                .formatted(name, bug, DISKS, String.join(", ", faults));
    }
}
