package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.state.Moves;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Successor;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.explore.state.VisitedStates;
import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One search through all states, those of fewer moves first. */
public final class BreadthFirst {
    /** States between two reports of progress. */
    private static final int PROGRESS_EVERY = 1024;

    /** Of a state in which the session can begin. */
    static final int NO_PARENT = -1;

    /** One state in so many has the fingerprint that was summed up along its run compared with that of the whole. */
    private static final int COMPARED_EVERY = 64;

    private final Successors successors;
    private final VainLetters vain;
    private final Arrivals arrivals;
    private final @Nullable StubbornSets stubborn;
    private final Checks checks;
    private final Coverage coverage;
    private final VisitedStates visited = new VisitedStates();
    private final Frontier frontier;
    private final Moves moves = new Moves();

    /** By number of a state, the one that it was first found from. */
    private int[] parents = new int[PROGRESS_EVERY];

    /** Moves to the states that are being found. */
    private int level;

    private long transitions;
    private int depth;
    private boolean complete = true;
    private boolean tooDeep;
    private boolean outdated;

    /** Whether a state that has not been expanded yet was come to. */
    private boolean open;

    /**
     * A step after which a property does not hold.
     *
     * @param from number of the state before it
     */
    public record Found(int from) {}

    /** @param stubborn null if members are never explored alone */
    public BreadthFirst(
            Successors successors,
            VainLetters vain,
            Arrivals arrivals,
            @Nullable StubbornSets stubborn,
            Checks checks,
            Coverage coverage) {
        this.successors = successors;
        this.vain = vain;
        this.arrivals = arrivals;
        this.stubborn = stubborn;
        this.checks = checks;
        this.coverage = coverage;
        this.frontier = new Frontier(successors, vain);
    }

    /** Searches until a property is violated, nothing is left, a bound is reached, or it is outdated. */
    public @Nullable Found run(List<Successor> beginnings, Bounds bounds, Progress progress) {
        Found found = begin(beginnings);
        int before = version();
        int sizeAtChange = Integer.MAX_VALUE;
        int levelEnd = 0;
        for (int expanded = 0; found == null && expanded < visited.size(); expanded++) {
            if (expanded == levelEnd) {
                level++;
                levelEnd = visited.size();
            }
            if (visited.size() >= bounds.states()
                    || (expanded % PROGRESS_EVERY == 0 && !progress.goesOn(visited.size(), transitions, depth))) {
                complete = false;
                tooDeep = false;
                return null;
            }
            if (level > bounds.depth()) {
                complete = false;
                tooDeep = true;
            } else {
                found = expand(frontier.remove(), expanded);
            }
            if (before != version() && sizeAtChange == Integer.MAX_VALUE) {
                sizeAtChange = visited.size();
            }
            // Soon after the first change, for most changes come together; and before much has been done in vain.
            if (found == null
                    && stubborn != null
                    && sizeAtChange < Integer.MAX_VALUE
                    && (expanded + 1 == visited.size() || visited.size() / 2 >= sizeAtChange)) {
                outdated = !stubborn.confirmChoices();
                if (outdated) {
                    return null;
                }
                before = version();
                sizeAtChange = Integer.MAX_VALUE;
            }
        }
        return found;
    }

    /** Of what the choice of moves relies on. */
    private int version() {
        return stubborn == null ? 0 : stubborn.version();
    }

    private @Nullable Found begin(List<Successor> beginnings) {
        for (Successor step : beginnings) {
            coverage.step(step);
            Violation violation = checks.fault(step);
            if (violation == null) {
                SystemState state = vain.settled(step.next(), coverage::count);
                Fingerprint fingerprint = arrivals.fingerprint(state);
                violation = isNew(fingerprint.high(), fingerprint.low(), NO_PARENT) ? arrive(state) : null;
            }
            if (violation != null) {
                complete = false;
                return new Found(NO_PARENT);
            }
        }
        return null;
    }

    /**
     * Goes on from a state. Where the moves of some members suffice, they are taken alone, unless they all lead to states
     * that have been expanded: then others could be put off for ever (Bosnacki, Leue and Lluch Lafuente, "Partial-Order
     * Reduction for General State Exploring Algorithms", 2009).
     */
    private @Nullable Found expand(SystemState state, int number) {
        if (number % COMPARED_EVERY == 0 && number(state) != number) {
            throw new IllegalStateException(
                    "state " + number + " is not the one that its moves were reckoned to lead to");
        }
        if (stubborn != null) {
            stubborn.begin(state);
        }
        open = false;
        boolean all = false;
        while (!open && !all) {
            all = stubborn == null || !stubborn.next(state, moves);
            if (all) {
                successors.list(state, Successors.EVERYBODY, moves);
            }
            Violation violation = takeMoves(state, number);
            if (violation != null) {
                complete = false;
                return new Found(number);
            }
        }
        return null;
    }

    private @Nullable Violation takeMoves(SystemState state, int number) {
        arrivals.find(state, visited.high(number), visited.low(number), moves);
        for (int i = 0; i < moves.size(); i++) {
            visited.prefetch(arrivals.high(i));
        }
        Violation violation = null;
        for (int i = 0; i < moves.size() && violation == null; i++) {
            violation = take(state, number, i);
        }
        return violation;
    }

    private @Nullable Violation take(SystemState state, int number, int place) {
        transitions++;
        long move = moves.get(place);
        Reaction reaction = successors.reaction(move);
        Violation fault = reaction != null && coverage.count(reaction.number(), 1) ? checks.fault(reaction) : null;
        if (fault != null) {
            return fault;
        }
        boolean unsettled = arrivals.countVain(place, coverage);
        if (!isNew(arrivals.high(place), arrivals.low(place), number)) {
            return null;
        }
        if (arrivals.isBusy(place)
                && (reaction == null ? !Moves.isInput(move) : checks.isKnownToHold(state, reaction))) {
            frontier.add(state, move, unsettled);
            return null;
        }
        return arrive(vain.settled(successors.after(state, move), VainLetters.UNCOUNTED));
    }

    /** Notes that a state was come to. */
    private boolean isNew(long high, long low, int parent) {
        int known = visited.size();
        int number = visited.add(high, low);
        open |= number > parent;
        if (number < known) {
            return false;
        }
        if (number == parents.length) {
            parents = Arrays.copyOf(parents, 2 * number);
        }
        parents[number] = parent;
        depth = level;
        return true;
    }

    private @Nullable Violation arrive(SystemState state) {
        if (state.isQuiet()) {
            coverage.quiet(state);
        }
        frontier.add(state, Moves.NONE, false);
        return checks.check(state);
    }

    int parent(int state) {
        return parents[state];
    }

    /** The number of a state that was found, or {@link VisitedStates#ABSENT}. */
    int number(SystemState state) {
        return visited.number(arrivals.fingerprint(state));
    }

    public int states() {
        return visited.size();
    }

    public long transitions() {
        return transitions;
    }

    public int depth() {
        return depth;
    }

    /** Whether what the choice of moves relies on has changed meanwhile, so that something may have been left out. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Whether the bound of depth, and no other, has kept it from going on. */
    public boolean isTooDeep() {
        return tooDeep;
    }

    public boolean isComplete() {
        return complete;
    }
}
