package io.omerta.protocol.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Reduction;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.trace.Counterexample;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What a reduction leaves out makes no difference, in protocols that nobody has thought of. */
class DrawnProtocolsTest {
    private static final int PROTOCOLS = Integer.getInteger("omerta.drawn", 1_500);
    private static final Bounds SMALL = new Bounds(2_000, 1_000);
    private static final List<Reduction> REDUCTIONS = List.of(Reduction.STATES, Reduction.STATES_AND_ORDERS);

    /** Of a protocol whose counterexample ends with the other of two interchangeable members than the search. */
    private static final int TWINS_SEED = -7_647;

    private static final int TWO_GROUPS_SEED = 2_974;

    /** @param reached each state and number that a member of a role has had */
    private record Explored(Report report, Set<String> reached) {}

    private static Explored explore(Setup setup, Faults faults, Bounds bounds, Reduction reduction) {
        Set<String> reached = new TreeSet<>();
        Report report = new Explorer(setup).explore(faults, bounds, reduction, Progress.NONE, coverage -> {
            for (Reaction reaction : coverage.taken()) {
                ActorState next = reaction.next();
                reached.add(next.member.role() + " " + next.state().name() + " " + next.configuration.variable(0));
            }
        });
        return new Explored(report, reached);
    }

    @Test
    void membersComeToTheSameWithEveryReduction() {
        int compared = 0;
        for (int seed = 0; seed < PROTOCOLS; seed++) {
            DrawnProtocol drawn = new DrawnProtocol(new SplittableRandom(seed));
            Setup setup = drawn.setup("");
            Explored exact = explore(setup, drawn.faults(), SMALL, Reduction.NONE);
            if (exact.report().verdict() == Report.Verdict.HELD) {
                compared++;
                for (Reduction reduction : REDUCTIONS) {
                    Explored reduced = explore(setup, drawn.faults(), Bounds.NONE, reduction);
                    String which = reduction + " of seed " + seed;
                    assertEquals(exact.reached(), reduced.reached(), which);
                    assertEquals(exact.report().unreached(), reduced.report().unreached(), which);
                }
            }
        }
        assertTrue(2 * compared > PROTOCOLS, "only " + compared + " were small enough");
    }

    /** With the members of one role told apart while those of another are sorted, it has more than 5,000 states. */
    @Test
    void membersOfTwoRolesAreExchangedTogether() {
        DrawnProtocol drawn = new DrawnProtocol(new SplittableRandom(TWO_GROUPS_SEED));

        Report report = explore(drawn.setup(""), drawn.faults(), new Bounds(3_000, 1_000), Reduction.STATES)
                .report();

        assertEquals(Report.Verdict.HELD, report.verdict());
    }

    @Test
    void propertiesHaveTheSameVerdictAndCounterexamplesRepeat() {
        int violated = 0;
        for (int seed = TWINS_SEED; seed < TWINS_SEED + PROTOCOLS / 3; seed++) {
            DrawnProtocol drawn = new DrawnProtocol(new SplittableRandom(seed));
            Setup setup = drawn.setup(drawn.property());
            Report.Verdict exact = explore(setup, drawn.faults(), SMALL, Reduction.NONE)
                    .report()
                    .verdict();
            for (Reduction reduction : exact == Report.Verdict.INCONCLUSIVE ? List.<Reduction>of() : REDUCTIONS) {
                Report reduced =
                        explore(setup, drawn.faults(), Bounds.NONE, reduction).report();
                String which = reduction + " of seed " + seed;
                assertEquals(exact, reduced.verdict(), which);
                Counterexample found = reduced.counterexample();
                if (found != null) {
                    violated++;
                    Counterexample again = new Explorer(setup).replay(drawn.faults(), found.moves());
                    assertNotNull(again, which);
                    assertEquals(found.violation(), again.violation(), which);
                }
            }
        }
        assertTrue(violated > PROTOCOLS / 30, "only " + violated + " were violated");
    }
}
