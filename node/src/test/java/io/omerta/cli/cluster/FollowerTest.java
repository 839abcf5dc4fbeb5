package io.omerta.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.shard.PartFile;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.StudyHeader;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerTest {
    @TempDir
    private Path folder;

    private final Deque<Supplier<JobState>> answers = new ArrayDeque<>();
    private final List<String> notes = new ArrayList<>();
    private boolean gone;
    private Runnable reopenDamaged = () -> {};

    /** A cluster whose jobs do at once what a test wants, and end when the answers about them are used up. */
    private final class Instant implements Cluster {
        private final List<TreeSet<Integer>> submitted = new ArrayList<>();
        private final Consumer<TreeSet<Integer>> work;

        Instant(Consumer<TreeSet<Integer>> work) {
            this.work = work;
        }

        @Override
        public int cores() {
            return 1;
        }

        @Override
        public String submit(ClusterStudy study, TreeSet<Integer> parts) {
            submitted.add(parts);
            work.accept(parts);
            return "job " + submitted.size();
        }

        @Override
        public JobState state(String job) {
            return answers.isEmpty() ? JobState.OVER : answers.remove().get();
        }

        @Override
        public void cancel(String job) {}

        @Override
        public String cancelCommand(String job) {
            return "";
        }
    }

    private void write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean follow(Cluster cluster) {
        return follow(cluster, "--on slurm");
    }

    private boolean follow(Cluster cluster, String options) {
        ClusterStudy study = new ClusterStudy("study", folder, folder, List.of("omerta"), List.of("run"), 4, 1);
        Follower.User user = new Follower.User() {
            @Override
            public boolean isGone() {
                return gone;
            }

            @Override
            public void progress(String line) {}

            @Override
            public void note(String line) {
                notes.add(line);
            }
        };
        return new Follower(cluster, study, options, user, 1).follow(reopenDamaged);
    }

    private void finish(Collection<Integer> parts) {
        parts.forEach(part -> write(part + "-of-4.part", ""));
    }

    private JobState finished() {
        finish(List.of(1, 2, 3, 4));
        return JobState.OVER;
    }

    private static JobState silence() {
        throw new InvalidInputException("it does not answer");
    }

    private JobState interrupted() {
        gone = true;
        return silence();
    }

    @Test
    void whyNothingRunsIsSaidOnce() {
        JobState stuck = new JobState(4, List.of("no such image"));
        answers.addAll(List.of(() -> stuck, () -> stuck, this::finished));
        assertTrue(follow(new Instant(parts -> {})));
        assertEquals(List.of("job job 1 is pending: no such image"), notes);
    }

    @Test
    void aClusterThatIsSilentForAWhileIsAskedAgain() {
        answers.addAll(Collections.nCopies(5, FollowerTest::silence));
        answers.add(this::finished);
        Instant cluster = new Instant(parts -> {});
        assertTrue(follow(cluster));
        assertEquals(1, cluster.submitted.size());
        assertEquals(List.of("it does not answer\nretrying for some minutes"), notes);
    }

    @Test
    void aClusterThatStaysSilentIsLeftWithItsJob() {
        answers.addAll(Collections.nCopies(100, FollowerTest::silence));
        String message = assertThrows(InvalidInputException.class, () -> follow(new Instant(parts -> {})))
                .getMessage();
        assertTrue(message.startsWith("it does not answer\njob job 1 is still running"), message);
    }

    @Test
    void aJobUnderWayIsFollowedOnlyWithTheOptionsThatItHas() {
        Instant cluster = new Instant(parts -> {});
        answers.add(this::interrupted);
        assertFalse(follow(cluster, "--image typo"));
        assertEquals(1, notes.size());
        assertTrue(notes.get(0).startsWith("job job 1 is still running"), notes.get(0));

        gone = false;
        JobState waiting = new JobState(4, List.of());
        answers.addAll(List.of(() -> waiting, () -> waiting, this::finished));
        String message = assertThrows(InvalidInputException.class, () -> follow(cluster, "--image mended"))
                .getMessage();
        assertTrue(message.contains("running with other options: --image typo"), message);
        assertTrue(follow(cluster, "--image typo"));
        assertEquals(1, cluster.submitted.size());
    }

    @Test
    void aPartThatArrivesDamagedIsRunAgain() {
        Instant cluster = new Instant(this::finish);
        reopenDamaged = () -> {
            if (cluster.submitted.size() == 1) {
                assertTrue(folder.resolve("3-of-4.part").toFile().delete());
            }
        };
        assertTrue(follow(cluster));
        assertEquals(new TreeSet<>(List.of(3)), cluster.submitted.get(1));
    }

    @Test
    void slurmsReasonsCountOnlyWhileNothingRuns() {
        assertEquals(
                new JobState(3, List.of("PartitionTimeLimit; see --sbatch and --threads")),
                Slurm.stateOf("PENDING PartitionTimeLimit\nPENDING PartitionTimeLimit\nPENDING None"));
        assertEquals(new JobState(2, List.of()), Slurm.stateOf("PENDING Resources\nRUNNING None"));
        assertEquals(JobState.OVER, Slurm.stateOf(""));
    }

    @Test
    void onlyLostPartsAreTriedAgain() {
        Instant cluster = new Instant(parts -> {
            write(parts.first() + "-of-4.part", "");
            write(parts.last() + "-of-4.part", "");
        });
        assertTrue(follow(cluster));
        assertEquals(List.of(new TreeSet<>(List.of(1, 2, 3, 4)), new TreeSet<>(List.of(2, 3))), cluster.submitted);
    }

    @Test
    void whatNeverGetsFurtherIsGivenUpAfterThreeTries() {
        Instant cluster = new Instant(parts -> write("1-of-4.part", ""));
        String message =
                assertThrows(InvalidInputException.class, () -> follow(cluster)).getMessage();
        assertTrue(message.startsWith("shard 2 of 4 was lost 3 times"), message);
        assertTrue(message.endsWith("can see and write to that folder"), message);
        assertEquals(4, cluster.submitted.size());
    }

    @Test
    void anErrorOfTheScenarioIsToldAndNotTriedAgain() {
        Instant cluster = new Instant(parts -> {
            write("3.exit", "3\n");
            write("logs/3.txt", "error: no room\n0m0.000s 0m0.000s\n0m2.42s 0m0.37s\n");
        });
        String message =
                assertThrows(InvalidInputException.class, () -> follow(cluster)).getMessage();
        assertTrue(message.startsWith("shard 3 of 4 failed:\nerror: no room\nthe whole log"), message);
        assertEquals(1, cluster.submitted.size());
    }

    @Test
    void numbersOfPartsAreWrittenAsRanges() {
        assertEquals("1-3,5,8-9", ClusterStudy.ranges(new TreeSet<>(List.of(1, 2, 3, 5, 8, 9))));
    }

    @Test
    void aShardThatStoresMoreBeforeEachTimeLimitIsSubmittedAgain() {
        StudyHeader header =
                new StudyHeader(new Shard(1, 4), "study", "id", "program", List.of("run"), "a.yaml", "/", Map.of(), 24);
        FoundReplication found = new FoundReplication(
                new ReplicationFindings(
                        new RunResult.ReplicationTrace(0, 1, 1, ""),
                        new Trace.Marks(1024, new long[0]),
                        List.of(),
                        List.of(),
                        List.of()),
                List.of());
        finish(List.of(2, 3, 4));
        Instant cluster = new Instant(parts -> {
            try (PartFile part = Objects.requireNonNull(PartFile.open(folder.resolve("1-of-4.part"), header))) {
                part.add(new ReplicationKey("run", part.found().size()), found);
                if (part.found().size() == 6) {
                    part.finish();
                }
            }
        });

        assertTrue(follow(cluster));
        assertEquals(6, cluster.submitted.size());
    }

    @Test
    void aJobOnAnotherSlurmClusterIsFollowedAndCancelledThere() {
        List<String> calls = new ArrayList<>();
        Slurm slurm = new Slurm(List.of("--clusters=gpu2"), command -> {
            calls.add(String.join(" ", command));
            if (!command.contains("--clusters=gpu2")) {
                return new Tool.Answer(1, "", "Invalid job id specified");
            }
            return new Tool.Answer(
                    0,
                    switch (command.get(0)) {
                        case "sbatch" -> "17;gpu2";
                        case "sinfo" -> "CLUSTER: gpu2\n6";
                        default -> "CLUSTER: gpu2\nPENDING Priority";
                    },
                    "");
        });
        String job = slurm.submit(
                new ClusterStudy("study", folder, folder, List.of("omerta"), List.of("run"), 1, 1),
                new TreeSet<>(List.of(1)));

        assertEquals(6, slurm.cores());
        assertEquals(new JobState(1, List.of("Priority")), slurm.state(job));
        slurm.cancel(job);
        assertEquals("scancel --clusters=gpu2 17", calls.get(calls.size() - 1));
    }
}
