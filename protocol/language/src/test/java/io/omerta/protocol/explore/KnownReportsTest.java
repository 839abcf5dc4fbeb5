package io.omerta.protocol.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Reduction;
import io.omerta.protocol.explore.setup.Setup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A search does not build most of the states that it counts. The figures here are those of one that built and hashed each
 * of them whole, for every combination of faults, clocks, channels and journals.
 */
class KnownReportsTest {
    private static final List<Faults> FAULTS = List.of(
            Faults.NONE,
            new Faults(1, 2, 0, 0),
            new Faults(0, 1, 1, 0),
            new Faults(0, 0, 0, 2),
            new Faults(1, 1, 1, 1));

    private static List<Setup> setups() {
        Setup vote = Protocols.setup(Protocols.VOTE.replace("QUORUM = 4", "QUORUM = 2"))
                .withCalls(List.of("Clerk[1].propose(Voter, true)", "Clerk[2].propose(Voter, false)"))
                .withByzantine(Protocols.counts("Voter", 1));
        List<Setup> all = new ArrayList<>();
        for (Setup setup : List.of(
                Protocols.setup(Protocols.QUESTION).withByzantine(Protocols.counts("Server", 1)),
                Protocols.setup(Protocols.RETRY).withInstances(Protocols.counts("Client", 2)),
                Protocols.setup(Protocols.RETRY).withByzantine(Protocols.counts("Client", 1)),
                Protocols.setup(Protocols.ACCOUNT),
                Protocols.setup(Protocols.GATE),
                Protocols.setup(Protocols.TWICE),
                vote.withInstances(Protocols.counts("Clerk", 2, "Voter", 2)),
                vote.withInstances(Protocols.counts("Clerk", 2, "Voter", 3)))) {
            for (Setup.Timers timers : Setup.Timers.values()) {
                all.add(setup.withTimers(timers));
                all.add(setup.withTimers(timers).withOrderedChannels(true));
                all.add(setup.withTimers(timers).withJournal(Setup.Journal.AFTER_SENDING));
            }
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 196351 states 466970 moves 878c72d3",
        "STATES, 163025 states 420586 moves 1db8dbc5",
        "STATES_AND_ORDERS, 160238 states 384700 moves edf51b55"
    })
    void statesMovesNoticesAndCounterexamplesAreTheKnownOnes(Reduction reduction, String expected) {
        long states = 0;
        long moves = 0;
        StringBuilder reports = new StringBuilder();
        for (Setup setup : setups()) {
            for (Faults faults : FAULTS) {
                Report report = new Explorer(setup).explore(faults, new Bounds(1_500, 30), reduction, Progress.NONE);
                states += report.states();
                moves += report.transitions();
                reports.append(report);
            }
        }
        assertEquals(
                expected,
                states + " states " + moves + " moves "
                        + Integer.toHexString(reports.toString().hashCode()));
    }
}
