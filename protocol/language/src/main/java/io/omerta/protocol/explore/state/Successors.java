package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Call;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.Setup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds every move that is possible in a state, always in the same order, and the states that they lead to. */
public final class Successors {
    public static final long EVERYBODY = -1;

    private final Session session;
    private final Reactions reactions;
    private final Call[] calls;
    private final long allCalled;
    private final Adversary adversary;
    private final boolean ordered;
    private final boolean lateTimers;
    private final boolean journalFirst;
    private final boolean ticks;

    public Successors(Session session, Reactions reactions, List<Call> calls, Adversary adversary, Setup setup) {
        this.session = session;
        this.reactions = reactions;
        this.calls = calls.toArray(Call[]::new);
        this.allCalled = calls.stream().mapToLong(Call::once).reduce(0, (a, b) -> a | b);
        this.adversary = adversary;
        this.ordered = setup.ordered();
        this.journalFirst = setup.journal() == Setup.Journal.BEFORE_SENDING;
        this.lateTimers = setup.timers() != Setup.Timers.ANY;
        this.ticks = setup.timers() == Setup.Timers.TICKS;
    }

    /** The states in which a session can begin: all members have started, one after the other. */
    public List<Successor> beginnings(Faults faults) {
        ActorState[] actors = session.members().stream().map(reactions::initial).toArray(ActorState[]::new);
        SystemState nothing =
                new SystemState(actors, Flight.empty(), new Answer[0], faults, 0, ticks ? Due.NONE : null);
        reactions.setClock(nothing.due);
        List<Successor> begun = new ArrayList<>();
        begin(nothing, 0, List.of(), begun);
        return begun;
    }

    private void begin(SystemState state, int place, List<Reaction> before, List<Successor> begun) {
        for (Reaction reaction = reactions.start(state.actors[place]);
                reaction != null;
                reaction = reactions.other(reaction)) {
            if (state.allows(reaction)) {
                SystemState next = reacted(state, reaction, state.letters, 0, state.due);
                List<Reaction> all = new ArrayList<>(before);
                all.add(reaction);
                if (place + 1 == state.actors.length) {
                    List<Answer> answers =
                            all.stream().flatMap(one -> one.answers().stream()).toList();
                    begun.add(new Successor(new Move.Begin(session.members().get(0), answers), next, all));
                } else {
                    begin(next, place + 1, all, begun);
                }
            }
        }
    }

    /** All moves, each with the state after it. */
    public List<Successor> of(SystemState state) {
        Moves moves = new Moves();
        list(state, EVERYBODY, moves);
        List<Successor> found = new ArrayList<>(moves.size());
        for (int i = 0; i < moves.size(); i++) {
            long move = moves.get(i);
            Reaction reaction = reaction(move);
            found.add(new Successor(
                    told(state, move), after(state, move), reaction == null ? List.of() : List.of(reaction)));
        }
        return found;
    }

    /**
     * Fills a list with the moves of some members.
     *
     * @param members a bit for each
     */
    public void list(SystemState state, long members, Moves found) {
        found.clear();
        reactions.setClock(state.due);
        addDeliveries(state, members, found);
        if (!lateTimers || state.letters.length == 0) {
            addExpiries(state, members, found);
        }
        if (state.called != allCalled) {
            addCalls(state, members, found);
        }
        int inputs = found.size();
        Faults left = state.faults;
        if (left.drops() > 0 || left.duplicates() > 0 || left.lies() > 0) {
            addLossesAndRepetitions(state, members, found);
        }
        if (left.crashes() > 0) {
            addCrashes(state, members, inputs, found);
        }
        if (left.lies() > 0) {
            addLies(state, members, found);
        }
    }

    private static boolean isAmong(long members, int place) {
        return (members >>> place & 1) != 0;
    }

    /** Whether a letter can arrive now. */
    public boolean isNext(long[] flight, int place) {
        return !ordered || reactions.isFirstInChannel(flight, place);
    }

    private void addDeliveries(SystemState state, long members, Moves found) {
        for (int i = 0; i < state.letters.length; i++) {
            long word = state.letters[i];
            if (isAmong(members, Flight.to(word)) && isNext(state.letters, i)) {
                addInput(
                        state,
                        Moves.DELIVER,
                        i,
                        reactions.receive(state.actors[Flight.to(word)], Flight.number(word)),
                        found);
            }
        }
    }

    private void addExpiries(SystemState state, long members, Moves found) {
        Due due = state.due == null ? null : state.due.jumped();
        reactions.setClock(due);
        for (ActorState actor : state.actors) {
            for (long left = isAmong(members, actor.place) ? actor.armed : 0; left != 0; left &= left - 1) {
                int timer = Long.numberOfTrailingZeros(left);
                if (due == null || due.of(actor.place, timer) <= due.nowMillis()) {
                    addInput(state, Moves.EXPIRE, timer, reactions.expire(actor, timer), found);
                }
            }
        }
        reactions.setClock(state.due);
    }

    private void addCalls(SystemState state, long members, Moves found) {
        for (int i = 0; i < calls.length; i++) {
            Call call = calls[i];
            if ((state.called & call.once()) == 0
                    && isAmong(members, call.member().place())) {
                addInput(
                        state,
                        Moves.CALL,
                        i,
                        reactions.call(state.actors[call.member().place()], call),
                        found);
            }
        }
    }

    /** A move for each way in which the host may still answer. A call that is refused is none. */
    private void addInput(SystemState state, int kind, int index, Reaction first, Moves found) {
        for (Reaction reaction = first; reaction != null; reaction = reactions.other(reaction)) {
            if ((kind != Moves.CALL || !reaction.isRefusal()) && state.allows(reaction)) {
                found.add(kind, index, reaction.number());
            }
        }
    }

    /** When the network may lose nothing any more, a liar may still keep its own letter back, for a lie. */
    private void addLossesAndRepetitions(SystemState state, long members, Moves found) {
        Faults left = state.faults;
        for (int i = 0; i < state.letters.length; i++) {
            int letter = Flight.number(state.letters[i]);
            if (isAmong(members, Flight.to(state.letters[i]))) {
                if (left.drops() > 0
                        || (left.lies() > 0 && reactions.letter(letter).from().byzantine())) {
                    found.add(Moves.LOSE, i, letter);
                }
                if (left.duplicates() > 0) {
                    found.add(Moves.REPEAT, i, letter);
                }
            }
        }
    }

    private void addLies(SystemState state, long members, Moves found) {
        for (Adversary.Lies lies : adversary.lies(state)) {
            if (isAmong(members, lies.liar())) {
                for (int letter : lies.letters()) {
                    found.add(Moves.LIE, 0, letter);
                }
            }
        }
    }

    /**
     * A crash costs a member what was on its way to it, and what it had not sent yet.
     *
     * @param inputs how many of the moves found so far are inputs of members
     */
    private void addCrashes(SystemState state, long members, int inputs, Moves found) {
        for (long left = members & state.addressed(); left != 0; left &= left - 1) {
            found.add(Moves.CRASH, Long.numberOfTrailingZeros(left), 0);
        }
        for (int i = 0; i < inputs; i++) {
            int of = reactions.get(Moves.number(found.get(i))).words().length;
            for (int sent = 0; sent < of; sent++) {
                found.addInterrupted(found.get(i), journalFirst ? sent : sent + 1);
            }
        }
    }

    /** The reaction that a member has gone through after a move, or null. */
    public @Nullable Reaction reaction(long move) {
        return Moves.isInput(move) && (journalFirst || !Moves.isInterrupted(move))
                ? reactions.get(Moves.number(move))
                : null;
    }

    /** The bit that a move takes if it is a call, or 0. */
    public long once(long move) {
        return Moves.kind(move) == Moves.CALL ? calls[Moves.index(move)].once() : 0;
    }

    /** The clock when an input is taken. */
    static Due clock(Due before, long move) {
        return Moves.kind(move) == Moves.EXPIRE ? before.jumped() : before;
    }

    /** Whether liars have a part in a move: they know what is on its way from them and to them. */
    public boolean isOfLiar(SystemState state, long move) {
        int kind = Moves.kind(move);
        if (kind == Moves.LOSE || (kind == Moves.DELIVER && !Moves.isInterrupted(move))) {
            return Flight.isOfLiar(state.letters[Moves.index(move)]);
        }
        return Moves.isInput(move)
                ? reactions.get(Moves.number(move)).next().member.byzantine()
                : told(state, move).member().byzantine();
    }

    /** The state after one of its moves. */
    public SystemState after(SystemState state, long move) {
        if (!Moves.isInput(move)) {
            return afterFault(state, move);
        }
        Reaction reaction = reactions.get(Moves.number(move));
        if (Moves.isInterrupted(move)) {
            return interrupted(state, reaction, move);
        }
        long[] flight =
                Moves.kind(move) == Moves.DELIVER ? Flight.without(state.letters, Moves.index(move)) : state.letters;
        return reacted(
                state, reaction, flight, state.called | once(move), state.due == null ? null : clock(state.due, move));
    }

    private SystemState reacted(SystemState state, Reaction reaction, long[] flight, long called, @Nullable Due due) {
        return new SystemState(
                state.actorsWith(reaction.next()),
                Flight.and(flight, reaction.words(), ordered),
                state.answersWith(reaction),
                state.faults,
                called,
                due == null ? null : due.after(reaction));
    }

    private SystemState afterFault(SystemState state, long move) {
        Faults left = state.faults;
        return switch (Moves.kind(move)) {
            case Moves.LOSE -> state.with(
                    Flight.without(state.letters, Moves.index(move)),
                    left.drops() > 0 ? left.withoutDrop() : left.withoutLie());
            case Moves.CRASH -> state.with(
                    Flight.withoutThoseTo(state.letters, Moves.index(move)), left.withoutCrash());
            default -> state.with(
                    Flight.and(state.letters, new long[] {Flight.word(reactions.letter(Moves.number(move)))}, ordered),
                    Moves.kind(move) == Moves.LIE ? left.withoutLie() : left.withoutDuplicate());
        };
    }

    /**
     * A crash while a member takes an input. Written before anything is sent, the input has been taken and the rest of its
     * messages is lost; written afterwards, messages have left that the member knows nothing of.
     */
    private SystemState interrupted(SystemState state, Reaction reaction, long move) {
        ActorState becomes = journalFirst ? reaction.next() : reactions.forgetful(reaction.before(), reaction.next());
        long[] sent = Arrays.copyOf(reaction.words(), Moves.sent(move));
        Due due = state.due == null ? null : clock(state.due, move);
        return new SystemState(
                state.actorsWith(becomes),
                Flight.and(Flight.withoutThoseTo(state.letters, becomes.place), sent, ordered),
                state.answersWith(reaction),
                state.faults.withoutCrash(),
                state.called | once(move),
                due == null || becomes != reaction.next() ? due : due.after(reaction));
    }

    private Move told(SystemState state, long move) {
        return switch (Moves.kind(move)) {
            case Moves.LOSE -> new Move.Lose(reactions.letter(Moves.number(move)));
            case Moves.REPEAT -> new Move.Repeat(reactions.letter(Moves.number(move)));
            case Moves.LIE -> new Move.Lie(reactions.letter(Moves.number(move)));
            case Moves.CRASH -> new Move.Crash(session.members().get(Moves.index(move)));
            default -> toldInput(state, move);
        };
    }

    private Move toldInput(SystemState state, long move) {
        Reaction reaction = reactions.get(Moves.number(move));
        int index = Moves.index(move);
        Move input =
                switch (Moves.kind(move)) {
                    case Moves.DELIVER -> new Move.Deliver(
                            reactions.letter(Flight.number(state.letters[index])), reaction.answers());
                    case Moves.EXPIRE -> new Move.Expire(reaction.next().member, index, reaction.answers());
                    default -> new Move.Make(calls[index], reaction.answers());
                };
        return Moves.isInterrupted(move)
                ? new Move.Interrupted(input, Moves.sent(move), reaction.sent().size())
                : input;
    }
}
