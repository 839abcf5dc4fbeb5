package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.TaskResult;
import io.omerta.protocol.job.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskBookTest {
    @TempDir
    private Path folder;

    private TaskBook open(String more) throws IOException {
        return new TaskBook(
                4,
                2,
                Files.writeString(folder.resolve("tasks"), more, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    @Test
    void aJournalFromBeforeNoticesOpensAndThenKeepsThem() throws IOException {
        TaskState.Run run = new TaskState.Run(1, "a", "p", 1, JobAction.Checkpoint.RESUME, true);
        TaskState.Run closing = new TaskState.Run(1, "a", "p", 1, JobAction.Checkpoint.RESUME, true, true);
        try (TaskBook book = open("""
                {"tally":{"provider":"p","millis":-1,"failures":1,"wrong":0}}
                {"state":{"task":0,"attempts":1,"begun":1,"triesUsed":0,"lostAt":[],"checkpointBy":["p"],"runs":[{"attempt":1,\
                "vm":"a","provider":"p","order":1,"checkpoint":"RESUME","hasAdvanced":true}],"results":[],"end":null}}
                """)) {
            assertEquals(List.of(run), book.state(0).runs());
            book.save(new TaskState(0, 1, 1, 0, List.of(), List.of("p"), List.of(closing), List.of(), null));
            book.count(ProviderTally.Entry.notice("p"));
            book.sync();
        }
        try (TaskBook book = open("")) {
            assertEquals(List.of(closing), book.state(0).runs());
            assertEquals(List.of(new ProviderSummary("p", 0, 1, 0, 0, 1)), book.providers());
        }
    }

    @Test
    void anEarlierJournalKeepsItsEndsInOrderItsTriesAndItsQueues() throws IOException {
        List<TaskState> states;
        try (TaskBook book = open("""
                {"what":"begun","task":0,"machine":"a"}
                {"what":"begun","task":1,"machine":"b"}
                {"what":"ended","task":1,"machine":"b","exit":0,"seconds":1.5}
                {"what":"lost","task":0,"machine":"a","running":true}
                {"what":"begun","task":0,"machine":"b"}
                {"what":"lost","task":0,"machine":"b","running":true}
                {"what":"begun","task":3,"machine":"c"}
                {"what":"ended","task":3,"machine":"c","exit":1,"seconds":1}
                {"what":"retry","task":3,"machine":""}
                {"what":"begun","task":3,"machine":"d"}
                {"what":"begun","task":2,"machine":"d"}
                {"what":"ended","task":3,"mach""")) {
            states = book.states();
            book.save(book.state(2).retried());
            book.sync();
        }
        assertEquals(
                List.of(
                        new TaskEnd(1, "b", 0, 1.5, 1, false, "", ""),
                        new TaskEnd(0, "b", -1, 0, 2, true, "its VMs were lost", "")),
                states.stream()
                        .filter(state -> state.end() != null)
                        .map(state -> TaskEnd.of(state, state.end()))
                        .toList());
        assertEquals(2, states.get(2).runs().get(0).attempt());
        assertTrue(states.get(2).runs().get(0).order()
                < states.get(3).runs().get(0).order());
        try (TaskBook book = open("")) {
            assertEquals(states.subList(0, 3), book.states().subList(0, 3));
            assertEquals(List.of(), book.state(2).runs());
        }
    }

    /** The fields are named after record components, so renaming one needs a migration. */
    @Test
    void theStoredFormIsStable() throws IOException {
        try (TaskBook book = open("""
                {"state":{"task":1,"attempts":4,"begun":3,"triesUsed":2,"lostAt":["p"],"checkpointBy":["q"],"results":[],\
                "runs":[{"attempt":4,"vm":"a","provider":"q","order":7,"checkpoint":"DISCARD","hasAdvanced":true}],\
                "end":{"attempt":3,"vm":"b","provider":"r","kind":"FAILED","exitCode":5,"millis":6,"digest":"d","problem":"x","resumedFrom":["q"]}}}
                {"tally":{"provider":"r","millis":6,"failures":1,"wrong":2}}
                """)) {
            assertEquals(
                    new TaskState(
                            1,
                            4,
                            3,
                            2,
                            List.of("p"),
                            List.of("q"),
                            List.of(new TaskState.Run(4, "a", "q", 7, JobAction.Checkpoint.DISCARD, true)),
                            List.of(),
                            new TaskResult(3, "b", "r", TaskResult.Kind.FAILED, 5, 6, "d", "x", List.of("q"))),
                    book.state(1));
            assertEquals(List.of(new ProviderSummary("r", 1, 1, 2, 6, 0)), book.providers());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aResultIsPublishedWhereverACrashHasInterruptedThat(int moved) throws IOException {
        Path results = Files.createDirectories(folder.resolve("results"));
        List<String> names = List.of("0.err", "0/file", "0.out");
        for (int i = 0; i < names.size(); i++) {
            Path file = (i < moved ? results : results.resolve("attempts/0.1")).resolve(names.get(i));
            Files.createDirectories(file.getParent());
            Files.writeString(file, "new");
        }
        if (moved == 0) {
            Files.createDirectories(results.resolve("0/stale"));
        }
        try (TaskBook book = open("")) {
            book.save(new TaskState(
                    0,
                    1,
                    1,
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    new TaskResult(1, "a", "p", TaskResult.Kind.SUCCEEDED, 0, 1, "", "", List.of())));
            book.sync();
        }

        new JobStore(new JobOrder("abc", 1, "true", "", 1, 1, 0, false, TestOrders.VM, 0), folder).close();

        for (String name : names) {
            assertEquals("new", Files.readString(results.resolve(name)));
        }
        assertFalse(Files.exists(results.resolve("0/stale")));
    }
}
