package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Call;
import io.omerta.protocol.explore.setup.Domains;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.SymbolicTerms;
import io.omerta.protocol.explore.state.ChosenSurroundings.Delays;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Drop;
import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.machine.Fault;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Stepper;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Steps members, each step once: equal states and equal letters are one object, and remember what came of them. */
public final class Reactions {
    private static final long START = 0;
    private static final long RECEIVE = 1L << 32;
    private static final long EXPIRE = 2L << 32;
    private static final long CALL = 3L << 32;
    private static final int MOMENT_SHIFT = 34;
    private static final Answer[] NO_ANSWERS = {};

    private static final long[] NO_DELAYS = {};

    /** @param arrivalsMillis of the messages that wait, which are used up when they have waited too long */
    private record ActorKey(int place, int drawn, Fingerprint configuration, List<Long> arrivalsMillis) {}

    private record LetterKey(int from, int to, Fingerprint body) {}

    private final Session session;
    private final SymbolicTerms terms;
    private final HostAnswers host;
    private final ActorGraphs graphs;
    private final UnsignedLiterals literals;
    private final Map<ActorKey, ActorState> actors = new LinkedHashMap<>();
    private final Map<LetterKey, Letter> letters = new LinkedHashMap<>();
    private final Map<String, Integer> kinds = new LinkedHashMap<>();
    private final StructuralHash hash = new StructuralHash();

    private final Stepper stepper = new Stepper(Execution.ADAPTIVE);
    private final Map<Long, Integer> moments = new LinkedHashMap<>();
    private long nowMillis = Domains.NOW_MILLIS;

    /** Without a clock no delay matters, so one stands for all. */
    private Delays delays = Delays.SHORTEST;

    /** What {@link #moment()} gave last, and for which time. */
    private long moment;

    private long numberedMillis = -1;

    /** Reactions so far. */
    private int count;

    private Reaction[] numbered = new Reaction[64];
    private final List<Letter> numberedLetters = new ArrayList<>();

    /**
     * @param messages of the transaction
     * @param graphs in which what is seen is noted
     */
    public Reactions(
            Session session, SymbolicTerms terms, HostAnswers host, List<MessageModel> messages, ActorGraphs graphs) {
        this.session = session;
        this.terms = terms;
        this.host = host;
        this.graphs = graphs;
        this.literals = new UnsignedLiterals(messages);
        messages.forEach(message -> kinds.put(message.name(), kinds.size()));
    }

    /** A member before it has started. */
    ActorState initial(Member member) {
        return actor(member, member.machine().initial(), 0);
    }

    public Reaction get(int number) {
        return numbered[number];
    }

    /** The reaction to the same input if the host answers otherwise, or null. The methods for inputs give the first. */
    @Nullable
    Reaction other(Reaction reaction) {
        return reaction.isLast() ? null : numbered[reaction.number() + 1];
    }

    Reaction start(ActorState actor) {
        Reaction known = known(actor, START);
        return known != null ? known : steps(actor, START, new MachineInput.Start());
    }

    public Reaction receive(ActorState actor, int letter) {
        Reaction known = known(actor, RECEIVE + letter);
        return known != null ? known : steps(actor, RECEIVE + letter, received(letter(letter)));
    }

    private static MachineInput received(Letter letter) {
        return new MachineInput.Received(letter.from().peer(), letter.message(), letter.body());
    }

    Reaction expire(ActorState actor, int timer) {
        Reaction known = known(actor, EXPIRE + timer);
        return known != null ? known : steps(actor, EXPIRE + timer, new MachineInput.Expired(timer));
    }

    Reaction call(ActorState actor, Call call) {
        Reaction known = known(actor, CALL + call.number());
        return known != null ? known : steps(actor, CALL + call.number(), call.input());
    }

    /** Whether no letter before one of a flight has the same sender and recipient. */
    boolean isFirstInChannel(long[] flight, int place) {
        Member from = letter(Flight.number(flight[place])).from();
        for (int i = place - 1; i >= 0; i--) {
            if (Flight.to(flight[i]) == Flight.to(flight[place])
                    && letter(Flight.number(flight[i])).from() == from) {
                return false;
            }
        }
        return true;
    }

    /** A member as it was before it made some random draws, which it will not make again. */
    ActorState forgetful(ActorState before, ActorState after) {
        return actor(before.member, before.configuration, after.drawn);
    }

    /** Every copy in a {@link Flight}. */
    public List<Letter> letters(long[] flight) {
        List<Letter> all = new ArrayList<>();
        for (long word : flight) {
            all.addAll(Collections.nCopies(Flight.copies(word), letter(Flight.number(word))));
        }
        return all;
    }

    public Letter letter(int number) {
        return numberedLetters.get(number);
    }

    Letter letter(Member from, Member to, MessageModel message, Struct body) {
        hash.clear().add(body);
        LetterKey key = new LetterKey(from.place(), to.place(), new Fingerprint(hash.high(), hash.low()));
        Letter known = letters.get(key);
        if (known == null) {
            known = new Letter(letters.size(), kind(message), from, to, message, body);
            letters.put(key, known);
            numberedLetters.add(known);
        }
        return known;
    }

    private int kind(MessageModel message) {
        return kinds.getOrDefault(message.name(), 0);
    }

    private long waiting(Configuration configuration) {
        long waiting = 0;
        for (Configuration.Waiting one : configuration.waiting()) {
            waiting |= 1L << kind(one.message());
        }
        return waiting;
    }

    private ActorState actor(Member member, Configuration configuration, int drawn) {
        List<Configuration.Waiting> deferred = configuration.waiting();
        List<Long> arrivalsMillis = deferred.isEmpty()
                ? List.of()
                : deferred.stream().map(Configuration.Waiting::sinceMillis).toList();
        ActorKey key = new ActorKey(member.place(), drawn, configuration.fingerprint(), arrivalsMillis);
        ActorState known = actors.get(key);
        if (known == null) {
            known = new ActorState(
                    actors.size(),
                    member,
                    configuration,
                    drawn,
                    nowMillis,
                    waiting(configuration),
                    graphs.of(member.role()));
            actors.put(key, known);
        }
        return known;
    }

    /** Sets the clock that machines see from now on, if there is one. */
    public void setClock(@Nullable Due due) {
        if (due != null) {
            nowMillis = due.nowMillis();
            delays = Delays.SAMPLED;
        }
    }

    public void setClock(long millis) {
        nowMillis = millis;
    }

    /** Number of the moment on the clock, as a part of the number of an input; never 0. */
    private long moment() {
        if (numberedMillis != nowMillis) {
            numberedMillis = nowMillis;
            moment = (moments.computeIfAbsent(nowMillis, unknown -> moments.size()) + 1L) << MOMENT_SHIFT;
        }
        return moment;
    }

    /** A step that has not looked at the clock is the same at all times. */
    private @Nullable Reaction known(ActorState actor, long input) {
        int number = actor.reactions.get(input);
        if (number == ReactionTable.UNKNOWN && actor.readsClock) {
            number = actor.reactions.get(input | moment());
        }
        return number == ReactionTable.UNKNOWN ? null : numbered[number];
    }

    private Reaction steps(ActorState actor, long key, MachineInput input) {
        ChosenSurroundings surroundings = surroundings(actor.member, actor.drawn, nowMillis, delays);
        int first = count;
        boolean isOfMoment = false;
        Reaction reaction;
        do {
            Outcome outcome = step(actor.member, actor.configuration, input, surroundings);
            ActorState next = actor(actor.member, outcome.next(), surroundings.drawn());
            isOfMoment |= surroundings.wasClockRead();
            List<Answer> answers = List.copyOf(surroundings.answers());
            reaction = reaction(actor, next, outcome, answers, !surroundings.advance());
            if (count == numbered.length) {
                numbered = Arrays.copyOf(numbered, 2 * count);
            }
            numbered[count++] = reaction;
        } while (!reaction.isLast());
        actor.reactions.put(isOfMoment ? key | moment() : key, first);
        actor.readsClock |= isOfMoment;
        return numbered[first];
    }

    /** Takes a step, and does not remember it. */
    Outcome step(Member member, Configuration from, MachineInput input, ChosenSurroundings surroundings) {
        return stepper.step(member.machine(), from, input, surroundings);
    }

    /** Surroundings of one step at a time of the clock. */
    ChosenSurroundings surroundings(Member member, int drawn, long nowMillis, Delays chosen) {
        return new ChosenSurroundings(session, member, terms, host, drawn, nowMillis, chosen);
    }

    private Reaction reaction(
            ActorState actor, ActorState next, Outcome outcome, List<Answer> answers, boolean isLast) {
        List<Letter> sent = new ArrayList<>();
        List<TransitionModel> moved = new ArrayList<>();
        List<MessageModel> misaddressed = new ArrayList<>();
        Map<Integer, Long> started = new TreeMap<>();
        @Nullable Fault fault = null;
        @Nullable String notAwaited = null;
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Append append) {
                fault = fault == null
                        ? literals.in(append.body(), append.block().body())
                        : fault;
            } else if (effect instanceof MachineEffect.Send send) {
                fault = fault == null ? literals.in(send.body(), send.message().body()) : fault;
                Member to = session.member(send.to());
                if (to != null && send.message().isFor(to.role())) {
                    sent.add(letter(actor.member, to, send.message(), send.body()));
                } else {
                    misaddressed.add(send.message());
                }
            } else if (effect instanceof MachineEffect.Moved move) {
                moved.add(move.transition());
                graphs.observe(actor.member.role(), move.transition(), move.otherwise());
            } else if (effect instanceof MachineEffect.ArmTimer arm) {
                started.put(arm.timer(), arm.delayMillis());
            } else if (effect instanceof MachineEffect.CancelTimer cancel) {
                started.remove(cancel.timer());
            } else if (effect instanceof MachineEffect.Faulted faulted) {
                fault = fault == null ? faulted.fault() : fault;
            } else if (effect instanceof MachineEffect.Dropped dropped && dropped.reason() == Drop.NOT_AWAITED) {
                notAwaited = dropped.what();
            }
        }
        boolean isRefusal = next == actor && sent.isEmpty() && moved.isEmpty() && fault == null;
        return new Reaction(
                count,
                actor,
                next,
                answers,
                sent,
                moved,
                started.isEmpty()
                        ? NO_DELAYS
                        : started.values().stream().mapToLong(Long::longValue).toArray(),
                actor.armed & ~next.armed,
                fault,
                notAwaited,
                misaddressed,
                isLast,
                isRefusal,
                isRefusal && answers.isEmpty() && (notAwaited != null || actor.isAtEnd()),
                answers.toArray(NO_ANSWERS),
                sent.isEmpty()
                        ? Flight.empty()
                        : sent.stream().mapToLong(Flight::word).toArray(),
                bits(started.keySet()));
    }

    private static long bits(Iterable<Integer> timers) {
        long bits = 0;
        for (int timer : timers) {
            bits |= 1L << timer;
        }
        return bits;
    }
}
