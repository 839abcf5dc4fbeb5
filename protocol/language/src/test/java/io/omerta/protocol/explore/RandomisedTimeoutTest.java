package io.omerta.protocol.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.trace.Counterexample;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ranges of delays, the field {@code up} and calls by role, in the model checker. */
class RandomisedTimeoutTest {
    private static final String RACE =
            """
            transaction race "Race"
            parameters ( LOW = 2 seconds  HIGH = 8 seconds  RIVAL = 7 seconds )
            actor Hare (
                state RUNNING initial
                state DONE terminal
                RUNNING -> DONE on timeout(LOW, HIGH)
            )
            actor Tortoise (
                state RUNNING initial
                state DONE terminal
                RUNNING -> DONE on timeout(RIVAL)
            )
            """;
    private static final String HARE_WINS =
            "invariant First ( ALL(Tortoise, t => t.state != Tortoise.DONE or ALL(Hare, h => h.up and h.state == Hare.DONE)) )";

    private static Report report(Setup setup) {
        return new Explorer(setup).explore(Faults.NONE, Bounds.NONE, true, Progress.NONE);
    }

    @Test
    void theLongestDelayIsTriedAndItsCounterexampleReplays() {
        Setup setup = Protocols.setup(RACE + HARE_WINS).withTimers(Setup.Timers.TICKS);
        Counterexample found = Objects.requireNonNull(report(setup).counterexample());

        assertTrue(found.moves().get(0).endsWith("= 8000"), found.moves()::toString);
        assertEquals(found, new Explorer(setup).replay(Faults.NONE, found.moves()));
    }

    @Test
    void sampledDelaysProveNothing() {
        Setup setup = Protocols.setup(RACE.replace("7 seconds", "9 seconds") + HARE_WINS);

        assertEquals(
                Report.Verdict.INCONCLUSIVE,
                report(setup.withTimers(Setup.Timers.TICKS)).verdict());
    }

    @Test
    void withoutAClockARangeAddsNoStates() {
        Report ranged = report(Protocols.setup(RACE));

        assertEquals(Report.Verdict.HELD, ranged.verdict());
        assertEquals(report(Protocols.setup(RACE.replace("LOW, HIGH", "LOW"))).states(), ranged.states());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"HIGH, LOW|write the shortest delay first", "LOW, 30|names two parameters", "LOW, HIHG|HIHG"})
    void aWrongRangeIsExplained(String range, String message) {
        var diagnostics = Checker.check(Source.of("race.omt", RACE.replace("LOW, HIGH", range)), ImportSource.none())
                .diagnostics();

        assertTrue(diagnostics.stream().anyMatch(each -> each.message().contains(message)), diagnostics::toString);
    }

    @Test
    void aCallOfARoleIsMadeByEachMember() {
        Setup two = Protocols.setup(
                        Protocols.RETRY + "invariant One ( COUNT(Client, c => c.state == Client.DONE) <= 1 )")
                .withInstances(Protocols.counts("Client", 2));

        assertEquals(
                Report.Verdict.HELD,
                report(two.withCalls(List.of("Client[1].ask(Server)"))).verdict());
        assertEquals(
                Report.Verdict.VIOLATED,
                report(two.withCalls(List.of("Client.ask(Server)"))).verdict());
    }
}
