package io.omerta.sim.agents.node;

import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.agents.decision.LedgerView;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an agent reads in its own node's ledger. It is given no other. */
final class LedgerKnowledge {

    static final String LISTED = "listed";
    static final String EXPELLED = "expelled";

    /** Of those that concern the node, and as many of the others, which thus cannot crowd them out. */
    private static final int ENTRIES_REMEMBERED = 32;

    private record Known(long number, Candidate fact) {}

    private final OwnedNode node;
    private final Deque<Known> own = new ArrayDeque<>();
    private final Deque<Known> others = new ArrayDeque<>();
    private long entries;
    private String refusal = "";

    LedgerKnowledge(OwnedNode node) {
        this.node = node;
    }

    void taken(Fact fact) {
        if (!(fact instanceof Candidate candidate)) {
            return;
        }
        boolean isOwn = candidate.slot().account().equals(node.peer()) || Objects.equals(payee(candidate), node.peer());
        Deque<Known> memory = isOwn ? own : others;
        // A restored node takes its statements again.
        if (memory.stream().noneMatch(known -> known.fact().id().equals(fact.id()))) {
            if (memory.size() == ENTRIES_REMEMBERED) {
                memory.remove();
            }
            memory.add(new Known(++entries, candidate));
        }
    }

    void refused(String why) {
        refusal = why;
    }

    /** Those that the ledger holds, by the agent's names for them, oldest first. */
    Map<String, Candidate> entries(History history) {
        Map<String, Candidate> named = new LinkedHashMap<>();
        Stream.concat(own.stream(), others.stream())
                .filter(known -> history.fact(known.fact().id()) != null)
                .sorted(Comparator.comparingLong(Known::number))
                .forEach(known -> named.put("e" + known.number(), known.fact()));
        return named;
    }

    /** A refusal is shown once. */
    LedgerView view(PeerLedger peer) {
        LedgerNode ledger = peer.node();
        History history = ledger.history();
        List<PeerId> witnesses = history.offices().present().witnesses();
        Set<PeerId> expelled = new LinkedHashSet<>(history.roll().expelled());
        String shown = refusal;
        refusal = "";
        return new LedgerView(
                node.nameOf(history.offices().present().steward()),
                witnesses.stream().map(witness -> witness(witness, peer)).toList(),
                history.terms().quorum(witnesses.size()),
                history.roll().grantMicros(),
                ledger.spendableMicros(),
                node.ledger().witnessing().name().toLowerCase(Locale.ROOT),
                node.ledger().peers().stream()
                        .map(member -> new LedgerView.Member(
                                node.nameOf(member),
                                history.roll().isListed(member)
                                        ? LISTED
                                        : expelled.contains(member) ? EXPELLED : "unlisted",
                                history.ledger().balanceMicros(member)))
                        .toList(),
                entries(history).entrySet().stream()
                        .map(named -> entry(named.getKey(), named.getValue(), history))
                        .toList(),
                shown);
    }

    private LedgerView.Witness witness(PeerId witness, PeerLedger peer) {
        Long sinceMillis = peer.node().office().owingSinceMillis(witness);
        // The ledger's own time stands still between its inputs.
        long owingMillis = sinceMillis == null ? 0 : node.ledger().clockMillis() - sinceMillis;
        return new LedgerView.Witness(
                node.nameOf(witness),
                TimeUnit.MILLISECONDS.toMinutes(Math.max(0, owingMillis)),
                peer.node().history().slots().doubleTestimonies().containsKey(witness));
    }

    private LedgerView.Entry entry(String name, Candidate fact, History history) {
        Slots slots = history.slots();
        PeerId payee = fact instanceof Fact.TopUp topUp && history.fact(topUp.lock()) instanceof Fact.Lock lock
                ? lock.payee()
                : payee(fact);
        return new LedgerView.Entry(
                name,
                switch (fact) {
                    case Fact.Payment _ -> "payment";
                    case Fact.Lock _ -> "lock";
                    case Fact.Outcome _ -> "outcome";
                    case Fact.Repeat _ -> "repeat";
                    case Fact.TopUp _ -> "top-up";
                },
                node.nameOf(fact.slot().account()),
                payee == null ? "unknown" : node.nameOf(payee),
                micros(fact),
                state(fact, history),
                history.offices().present().witnesses().stream()
                        .filter(witness -> slots.hasTestified(witness, fact))
                        .map(node::nameOf)
                        .toList(),
                slots.candidates(fact.slot()).size() - 1);
    }

    private static String state(Candidate fact, History history) {
        Slots slots = history.slots();
        Fact.Entry entry = fact instanceof Fact.Outcome outcome ? outcome.lock() : (Fact.Entry) fact;
        Hash paying = entry.origin().id();
        if (!fact.equals(slots.winner(fact.slot())) || !history.ledger().isOnChain(paying)) {
            return "lost";
        }
        if (!history.ledger().counts(paying)) {
            return "waiting";
        }
        if (!slots.isDecided(fact) || !history.firm().counts(paying)) {
            return "counted";
        }
        return slots.isSealed(fact) ? "sealed" : "firm";
    }

    private static @Nullable PeerId payee(Candidate fact) {
        return switch (fact) {
            case Fact.Payment payment -> payment.payee();
            case Fact.Lock lock -> lock.payee();
            case Fact.Outcome outcome -> outcome.lock().payee();
            case Fact.Repeat repeat -> payee(repeat.origin());
            case Fact.TopUp _ -> null;
        };
    }

    private static long micros(Candidate fact) {
        return switch (fact) {
            case Fact.Payment payment -> payment.amountMicros();
            case Fact.Lock lock -> lock.amountMicros();
            case Fact.Outcome outcome -> outcome.totalMicros();
            case Fact.Repeat repeat -> micros(repeat.origin());
            case Fact.TopUp topUp -> topUp.totalMicros();
        };
    }
}
