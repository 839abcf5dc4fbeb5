package io.omerta.protocol.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.trace.Counterexample;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With a clock that jumps from timer to timer, timers run out in their order and deadlines are met or missed. */
class TicksTest {
    private static final Setup QUESTION = Protocols.setup(Protocols.QUESTION)
            .withCalls(List.of("Client.ask(Server, 7)"))
            .withTimers(Setup.Timers.TICKS);

    private static Report report(Setup setup, Faults faults) {
        return new Explorer(setup).explore(faults, Bounds.NONE, true, Progress.NONE);
    }

    private static String violated(Setup setup, Faults faults) {
        Counterexample counterexample = report(setup, faults).counterexample();
        assertNotNull(counterexample, "nothing was found");
        return counterexample.violation().property();
    }

    @Test
    void theTimerThatIsDueFirstRunsOutFirst() {
        Setup twoClocks = Protocols.setup(
                Protocols.CLOCKS
                        + """
                parameters ( LONGER = 6 seconds )
                actor Slow (
                    state RUNNING initial
                    state DONE terminal
                    RUNNING -> DONE on timeout(LONGER)
                )
                invariant InOrder ( ALL(Slow, s => s.state != Slow.DONE or ALL(Clock, c => c.state == Clock.DONE)) )
                """);
        assertEquals("invariant InOrder", violated(twoClocks.withTimers(Setup.Timers.LATE), Faults.NONE));
        assertEquals(
                Report.Verdict.HELD,
                report(twoClocks.withTimers(Setup.Timers.TICKS), Faults.NONE).verdict());
    }

    private static Setup doneWithin(String limit) {
        return Protocols.setup(Protocols.CLOCKS + "parameters ( LIMIT = " + limit + " )"
                        + " eventually Done within LIMIT ( ALL(Clock, c => c.state == Clock.DONE) )")
                .withTimers(Setup.Timers.TICKS);
    }

    @Test
    void aDeadlineIsMissedIfNothingHappensUntilAfterIt() {
        assertEquals("eventually Done", violated(doneWithin("4 seconds"), Faults.NONE));
        assertEquals(
                Report.Verdict.HELD,
                report(doneWithin("5 seconds"), Faults.NONE).verdict());
    }

    @Test
    void theHonestAreInTimeOnAGoodNetwork() {
        Setup punctual = QUESTION.withPunctual(List.of("PATIENCE"));
        assertEquals(Report.Verdict.HELD, report(punctual, Faults.NONE).verdict());
        assertEquals("never runs out: PATIENCE", violated(punctual, new Faults(1, 0, 0, 0)));
    }

    /** Where time stands still, who asks until it has passed asks for ever. */
    @Test
    void theClockGoesOn() {
        Setup until = Protocols.setup(Protocols.RETRY
                        .replace("tries = 1 ", "tries = 1 began = NOW() ")
                        .replace("tries uint )", "tries uint began timestamp )")
                        .replace("when tries < TRIES", "when NOW() < began + PATIENCE * 3"))
                .withTimers(Setup.Timers.TICKS);
        assertEquals(Report.Verdict.HELD, report(until, new Faults(1, 0, 0, 0)).verdict());
    }

    @Test
    void aCounterexampleHappensAgain() {
        Counterexample found = report(QUESTION.withPunctual(List.of("PATIENCE")), new Faults(1, 0, 0, 0))
                .counterexample();
        assertNotNull(found);
        assertEquals(
                found,
                new Explorer(QUESTION.withPunctual(List.of("PATIENCE"))).replay(new Faults(1, 0, 0, 0), found.moves()));
    }

    @Test
    void whatIsToBePunctualIsATimeout() {
        IllegalArgumentException refusal = assertThrows(
                IllegalArgumentException.class, () -> new Explorer(QUESTION.withPunctual(List.of("PATIENC"))));
        assertEquals("no transition waits for timeout(PATIENC); did you mean PATIENCE?", refusal.getMessage());
    }

    private static Setup ticking(String text) {
        return Protocols.setup("transaction 87 \"Ticking\" " + text).withTimers(Setup.Timers.TICKS);
    }

    @Test
    void aSessionThatBeginsByItselfHasItsDeadlineThoughNobodyCalls() {
        Setup setup = ticking(
                """
                parameters ( PATIENCE = 5 seconds  LIMIT = 4 seconds )
                actor Clock (
                    trigger hurry() in [RUNNING]
                    state RUNNING initial
                    state DONE terminal
                    RUNNING -> DONE on hurry
                    RUNNING -> DONE on timeout(PATIENCE)
                )
                eventually Done within LIMIT ( ALL(Clock, c => c.state == Clock.DONE) )
                """);
        assertEquals("eventually Done", violated(setup, Faults.NONE));
    }

    @Test
    void whatHoldsEverAfterHoldsWhileAMessageIsInFlight() {
        Setup setup = ticking(
                """
                parameters ( PATIENCE = 5 seconds  LIMIT = 4 seconds )
                message BACK from Clock to [Clock] ( n uint )
                actor Clock (
                    state HOME initial idle
                    state AWAY
                    state DONE terminal
                    HOME -> AWAY on timeout(PATIENCE) ( SEND(peer_id, BACK { n 1 }) )
                    AWAY -> DONE on BACK
                )
                eventually Home within LIMIT ( ALL(Clock, c => c.state != Clock.AWAY) )
                """);
        assertEquals("eventually Home", violated(setup, Faults.NONE));
    }

    /** Without the message, which a crash can cost, it is done after twice its patience. */
    @Test
    void theClockGoesOnAlsoIfAMemberCrashesOverItsTimer() {
        Setup setup = ticking(
                """
                parameters ( PATIENCE = 5 seconds )
                message BACK from Clock to [Clock] ( n uint )
                actor Clock (
                    store ( began timestamp  took duration )
                    state IDLE initial
                    state HOME
                    state AWAY
                    state DONE terminal
                    IDLE -> HOME auto ( began = NOW() )
                    HOME -> AWAY on timeout(PATIENCE) ( SEND(peer_id, BACK { n 1 }) )
                    AWAY -> DONE on BACK
                    AWAY -> DONE on timeout(PATIENCE) ( took = NOW() - began )
                )
                invariant Twice ( ALL(Clock, c => c.took == null or c.took == PATIENCE * 2) )
                """);
        assertEquals(Report.Verdict.HELD, report(setup, new Faults(0, 0, 1, 0)).verdict());
    }

    /** The message is sent at once or after six minutes, and awaited after twelve: only the later one is still good. */
    @Test
    void howLongAMessageHasWaitedIsPartOfAState() {
        Setup setup = ticking(
                """
                parameters ( SHORT = 1 minutes  HALF = 6 minutes  WHOLE = 12 minutes )
                message NEWS from Sender to [Receiver] ( n uint )
                actor Sender (
                    trigger tell(receiver peer_id) in [EARLY, LATE]
                    state EARLY initial
                    state LATE
                    state DONE terminal
                    EARLY -> LATE on timeout(HALF)
                    EARLY -> DONE on tell ( SEND(receiver, NEWS { n 1 }) )
                    LATE -> DONE on tell ( SEND(receiver, NEWS { n 1 }) )
                    LATE -> DONE on timeout(SHORT)
                )
                actor Receiver (
                    state BUSY initial
                    state OPEN
                    state TOLD terminal
                    state UNTOLD terminal
                    BUSY -> OPEN on timeout(WHOLE)
                    OPEN -> TOLD on NEWS
                    OPEN -> UNTOLD on timeout(HALF)
                )
                invariant Untold ( ALL(Receiver, r => r.state != Receiver.TOLD) )
                """);
        assertEquals("invariant Untold", violated(setup, Faults.NONE));
    }

    @Test
    void whoIsLeftAloneFindsTheClockWhereItWas() {
        Setup setup = ticking(
                """
                parameters ( PATIENCE = 5 seconds )
                actor Clock (
                    store ( since timestamp )
                    state FIRST initial
                    state SECOND
                    state DONE terminal
                    FIRST -> SECOND on timeout(PATIENCE) ( since = NOW() )
                    SECOND -> DONE on timeout(PATIENCE) when NOW() - since >= PATIENCE
                )
                """);
        assertEquals(Report.Verdict.HELD, report(setup, Faults.NONE).verdict());
    }

    @Test
    void whoHasMovedAtItsStartDoesNotRestThere() {
        Setup setup = ticking(
                """
                message BACK from Clock to [Clock] ( n uint )
                actor Clock (
                    state IDLE initial
                    state AWAY
                    state DONE terminal
                    IDLE -> AWAY auto ( SEND(peer_id, BACK { n 1 }) )
                    AWAY -> DONE on BACK
                )
                """);
        assertEquals("no deadlock", violated(setup, new Faults(1, 0, 0, 0)));
    }

    @Test
    void whoseTimerRunsFromItsStartDoesNotRestThere() {
        Setup setup = Protocols.setup(Protocols.CLOCKS.replace(
                "RUNNING -> DONE on timeout(PATIENCE)",
                "RUNNING -> DONE on timeout(PATIENCE) when false else -> RUNNING"));
        assertEquals("rests by timeouts alone", violated(setup, Faults.NONE));
    }

    @Test
    void whoWaitsWithoutATimerIsNoticed() {
        Setup patient = Protocols.setup(Protocols.QUESTION.replace("WAITING -> FAILED on timeout(PATIENCE)", ""))
                .withCalls(List.of("Client.ask(Server, 7)"));
        assertEquals(
                List.of("Client has no timer in WAITING: it is stuck if messages are lost, see --drops"),
                List.copyOf(report(patient, Faults.NONE).notices().keySet()));
    }
}
