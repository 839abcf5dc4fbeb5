package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.setup.Call;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.state.ActorGraph;
import io.omerta.protocol.explore.state.ActorGraphs;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Answer;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Moves;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.explore.state.VisitedStates;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses, where it makes no difference in which order different members move, those who move first (Valmari, "Stubborn
 * Sets for Reduced State Space Generation", 1990; in the words of Clarke, Grumberg and Peled, ample sets).
 *
 * <p>Members can be explored alone if nobody else, as long as they do not move, can send them what they await where they
 * are: then each of their moves, faults included, could as well have come before what the others did meanwhile. A message
 * that waits for a later state comes to the same as one that arrives there, but see {@link #minded}. At least one of
 * these moves must stay possible whatever the others do, so that no end is missed; none may change what invariants of
 * several members see; none may ask a host what others could ask it too; and none may send to another member whose fault
 * could meet the letter. That nobody is put off for ever, the search itself takes care of.
 */
public final class StubbornSets {
    private static final int CHOICES_AT_FIRST = 1024;

    /** Places of states have six bits where there are graphs. */
    private static final int STATES_IN_WORD = 8;

    private final Session session;
    private final ActorGraphs all;
    private final List<Call> calls;
    private final Visibility visibility;
    private final Successors successors;
    private final boolean lateTimers;
    private final boolean ordered;

    /** By place of the member. */
    private final List<ActorGraph> graphs = new ArrayList<>();

    /** What of the graphs the choices found so far rely on. */
    private int version;

    /** What choices depend on, by number. */
    private VisitedStates rows = new VisitedStates();

    /** By number and place of the first member; 0 where it has not been found yet. */
    private long[] choices = new long[CHOICES_AT_FIRST];

    /** A choice that the search has relied on, and the first state that it was made for. */
    private record Choice(SystemState state, int first, long members) {}

    private List<Choice> made = new ArrayList<>();

    /** Number of the row of the state that is looked at, or {@link VisitedStates#ABSENT}. */
    private int row;

    /** Members with whom a choice for this state is still to be begun. */
    private long untried;

    /** The last choice for this state that did not suffice. */
    private long refused;

    private final long everybody;
    private final long[] reached;
    private final long[] sends;
    private final long[] available;

    /** What could arrive at each member when it last did all it can, if it has. */
    private final long[] stepped;

    private final boolean[] isStepped;

    /** @param graphs of the session's transaction, not empty */
    public StubbornSets(
            Session session,
            ActorGraphs graphs,
            List<Call> calls,
            Visibility visibility,
            Successors successors,
            Setup setup) {
        this.successors = successors;
        this.session = session;
        this.all = graphs;
        this.version = graphs.version();
        this.calls = calls;
        this.visibility = visibility;
        this.lateTimers = setup.timers() != Setup.Timers.ANY;
        this.ordered = setup.ordered();
        for (Member member : session.members()) {
            ActorGraph graph = graphs.of(member.role());
            if (graph != null) {
                this.graphs.add(graph);
            }
        }
        this.everybody = this.graphs.size() == Long.SIZE ? -1 : (1L << this.graphs.size()) - 1;
        this.stepped = new long[this.graphs.size()];
        this.isStepped = new boolean[this.graphs.size()];
        this.sends = new long[this.graphs.size()];
        this.reached = new long[this.graphs.size()];
        this.available = new long[this.graphs.size()];
    }

    /** Changes whenever choices may come out otherwise. */
    int version() {
        return all.version();
    }

    /**
     * Whether every choice so far comes out the same with the graphs as they are now. Then a new search would only retrace
     * this one; otherwise the choices are forgotten, for a new one.
     */
    boolean confirmChoices() {
        List<Choice> earlier = made;
        made = new ArrayList<>();
        forgetChoices();
        for (Choice choice : earlier) {
            row = VisitedStates.ABSENT;
            if (choose(choice.state(), choice.first()) != choice.members()) {
                made.clear();
                forgetChoices();
                return false;
            }
        }
        return true;
    }

    private void forgetChoices() {
        version = all.version();
        rows = new VisitedStates();
        choices = new long[CHOICES_AT_FIRST];
    }

    /** Turns to a state. Choices begin with a member who has a letter or a timer to take. */
    void begin(SystemState state) {
        row = VisitedStates.ABSENT;
        refused = everybody;
        untried = state.addressed();
        if (!lateTimers) {
            for (ActorState actor : state.actors) {
                untried |= actor.hasArmedTimer() ? 1L << actor.place : 0;
            }
        }
    }

    /** Fills a list with the moves of the next choice that suffices but for putting others off. False if there is none. */
    boolean next(SystemState state, Moves moves) {
        while (untried != 0) {
            long members = choose(state, Long.numberOfTrailingZeros(untried));
            untried &= untried - 1;
            if (members != everybody && members != refused) {
                successors.list(state, members, moves);
                if (suffice(state, members, moves)) {
                    return true;
                }
                refused = members;
            }
        }
        return false;
    }

    /**
     * Members who can be explored alone, a bit for each; possibly everybody. It depends on little of a state, and is found
     * once for all states that have that in common.
     *
     * @param first place of a member who is among them
     */
    private long choose(SystemState state, int first) {
        if (row == VisitedStates.ABSENT || version != all.version()) {
            row = row(state);
        }
        int place = row * graphs.size() + first;
        if (place >= choices.length) {
            choices = Arrays.copyOf(choices, Math.max(2 * choices.length, place + 1));
        }
        if (choices[place] == 0) {
            choices[place] = find(state, first);
            made.add(new Choice(state, first, choices[place]));
        }
        return choices[place];
    }

    /** Number of what choices depend on. Leaves behind what can arrive at members. */
    private int row(SystemState state) {
        if (version != all.version()) {
            forgetChoices();
        }
        for (ActorState actor : state.actors) {
            available[actor.place] = actor.waiting;
        }
        for (long word : state.letters) {
            available[Flight.to(word)] |= Flight.kindBit(word);
        }
        StructuralHash hash = new StructuralHash().add(state.called);
        long states = (state.faults.lies() > 0 ? 1 : 0) + (doFaultsSeeFlight(state) ? 2 : 0);
        long expired = 0;
        for (ActorState actor : state.actors) {
            hash.add(available[actor.place]);
            expired |= actor.hasExpiredTimer ? 1L << actor.place : 0;
            states = states * Long.SIZE + actor.state;
            if (actor.place % STATES_IN_WORD == STATES_IN_WORD - 1) {
                hash.add(states);
                states = 0;
            }
        }
        hash.add(states).add(expired);
        return rows.add(hash.high(), hash.low());
    }

    private long find(SystemState state, int first) {
        long chosen = 1L << first;
        long more = chosen;
        while (more != 0 && chosen != everybody) {
            more = disturbing(state, chosen);
            chosen |= more;
        }
        return chosen;
    }

    /** Members who can send something to chosen ones that these can await, as long as these do not move. */
    private long disturbing(SystemState state, long chosen) {
        long sent = reach(state, chosen);
        long disturbing = 0;
        for (long left = chosen; left != 0; left &= left - 1) {
            int place = Long.numberOfTrailingZeros(left);
            long minded = graphs.get(place).received & minded(state, place);
            if ((sent & minded) != 0) {
                for (int other = 0; other < graphs.size(); other++) {
                    if ((chosen >>> other & 1) == 0 && (sends[other] & minded) != 0) {
                        disturbing |= 1L << other;
                    }
                }
            }
        }
        return disturbing;
    }

    /** Bits of the messages of which it matters whether they are sent to a member before its next move or after it. */
    private long minded(SystemState state, int place) {
        ActorGraph graph = graphs.get(place);
        int at = state.actors[place].state;
        if (state.actors[place].hasExpiredTimer) {
            return graph.received; // it is tried again after any input
        }
        if (doFaultsSeeFlight(state)) {
            return graph.awaited(at);
        }
        return lateTimers || ordered ? graph.mindedInHaste(at, available[place]) : graph.minded(at);
    }

    /** A crash loses all that is on its way, and a repetition queues behind it. */
    private boolean doFaultsSeeFlight(SystemState state) {
        return state.faults.crashes() > 0 || (ordered && state.faults.duplicates() > 0);
    }

    /** Finds what all but the chosen members can come to without these. Bits of the messages they can send. */
    private long reach(SystemState state, long chosen) {
        for (int place = 0; place < reached.length; place++) {
            ActorState actor = state.actors[place];
            reached[place] = (chosen >>> place & 1) == 0 ? 1L << actor.state : 0;
            sends[place] = 0;
            isStepped[place] = false;
        }
        long sent = 0;
        long before;
        do {
            before = sent;
            for (int place = 0; place < reached.length; place++) {
                if (reached[place] != 0) {
                    step(state, place, sent);
                    sent |= sends[place];
                }
            }
        } while (sent != before);
        return sent;
    }

    /** Lets a member do all it can from the states it has come to, given what all others can send. */
    private void step(SystemState state, int place, long sent) {
        ActorGraph graph = graphs.get(place);
        long arriving = available[place] | (sent & graph.received);
        if (state.faults.lies() > 0 && session.members().get(place).byzantine()) {
            sends[place] = graph.sent;
        }
        if (arriving == stepped[place] && isStepped[place]) {
            return;
        }
        stepped[place] = arriving;
        isStepped[place] = true;
        long done = 0;
        for (long left = reached[place]; left != 0; left = reached[place] & ~done) {
            done |= Long.lowestOneBit(left);
            for (ActorGraph.Edge edge : graph.edges(Long.numberOfTrailingZeros(left))) {
                if (isPossible(state, place, edge, arriving)) {
                    reached[place] |= 1L << edge.to();
                    sends[place] |= edge.sends();
                }
            }
        }
    }

    private boolean isPossible(SystemState state, int place, ActorGraph.Edge edge, long arriving) {
        return switch (edge.cause()) {
            case AUTO, COLLECT -> true;
            case MESSAGE -> (arriving >>> edge.message() & 1) != 0;
            case TIMEOUT -> !lateTimers || state.actors[place].hasExpiredTimer;
            case TRIGGER -> isCallLeft(state, place, edge.trigger());
        };
    }

    private boolean isCallLeft(SystemState state, int place, String trigger) {
        for (Call call : calls) {
            if (call.member().place() == place
                    && (state.called & call.once()) == 0
                    && call.input().trigger().equals(trigger)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the moves of chosen members can stand for all moves of a state.
     *
     * @param moves all that the chosen members can do
     */
    private boolean suffice(SystemState state, long chosen, Moves moves) {
        boolean isOneSure = false;
        for (int i = 0; i < moves.size(); i++) {
            long move = moves.get(i);
            if (state.faults.lies() > 0 && successors.isOfLiar(state, move)) {
                return false;
            }
            // An input that is interrupted is among the moves as a whole one, too.
            isOneSure |= Moves.kind(move) == Moves.DELIVER || Moves.kind(move) == Moves.EXPIRE;
            Reaction reaction = successors.reaction(move);
            if (reaction != null
                    && (visibility.isVisible(reaction)
                            || asksForAll(state, reaction)
                            || (doFaultsSeeFlight(state) && sendsBeyond(chosen, reaction)))) {
                return false;
            }
        }
        return isOneSure;
    }

    /** Such a letter may leave just after a fault of its recipient, which it would not escape if it left before. */
    private static boolean sendsBeyond(long chosen, Reaction reaction) {
        for (long word : reaction.words()) {
            if ((chosen >>> Flight.to(word) & 1) == 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether a host is asked for the first time what every host answers alike. */
    private static boolean asksForAll(SystemState state, Reaction reaction) {
        for (Answer answer : reaction.asked()) {
            if (((ValueList) answer.key()).get(0) instanceof Value.Absent && !state.knows(answer)) {
                return true;
            }
        }
        return false;
    }
}
