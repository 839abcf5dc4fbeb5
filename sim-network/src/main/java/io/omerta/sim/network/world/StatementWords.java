package io.omerta.sim.network.world;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.schema.ChoiceSchema;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names statements for people, as the plan does or else by kind and number, and says what they contain. */
public final class StatementWords {
    static final String MISSING = "missing";

    private final Function<PeerId, String> members;
    private final Function<Hash, Optional<String>> given;
    private final Map<Hash, String> names = new LinkedHashMap<>();
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

    StatementWords(Function<PeerId, String> members, Function<Hash, Optional<String>> given) {
        this.members = members;
        this.given = given;
    }

    /** Of a statement in one history, such as "firm". */
    public static String standing(History history, Hash id) {
        Fact fact = history.fact(id);
        if (fact == null) {
            return MISSING;
        }
        if (fact instanceof Fact.Entry) {
            if (!history.ledger().isOnChain(id)) {
                return "off the winning chain";
            }
            return history.firm().counts(id) ? "firm" : history.ledger().counts(id) ? "counted" : "waiting for money";
        }
        if (fact instanceof Fact.Candidate outcome) {
            return outcome.equals(history.slots().decided(outcome.slot()))
                    ? "decided"
                    : outcome.equals(history.slots().winner(outcome.slot())) ? "winning" : "beaten by a rival";
        }
        return "held";
    }

    /** Returns whether the statement had no name yet. */
    boolean add(Kind kind, Hash id) {
        if (names.containsKey(id)) {
            return false;
        }
        String word = ChoiceSchema.word(kind).replace('_', '-');
        names.put(id, word + " " + given.apply(id).orElseGet(() -> "#" + counts.merge(kind, 1, Integer::sum)));
        return true;
    }

    String name(Hash id) {
        return names.getOrDefault(id, given.apply(id).orElse("an earlier or unseen statement"));
    }

    /** Short enough for a diagram, in the column of a node. */
    String title(Fact fact, PeerId signer, PeerId node) {
        String whose = signer.equals(node) ? "" : members.apply(signer) + "'s ";
        return switch (fact) {
            case Fact.Testimony testimony -> whose + "testimony for " + few(testimony.ids());
            case Fact.SignOff off -> whose + "sign-off for " + name(off.successor());
            case Fact.Seal seal -> whose + "seal of " + few(seal.ids());
            default -> name(fact.id());
        };
    }

    String content(Fact fact, PeerId signer) {
        return members.apply(signer) + " "
                + switch (fact) {
                    case Fact.Payment payment ->
                        "pays " + members.apply(payment.payee()) + " " + credits(payment.amountMicros())
                                + place(payment);
                    case Fact.Lock lock ->
                        "locks " + credits(lock.amountMicros()) + " for " + members.apply(lock.payee()) + place(lock);
                    case Fact.Repeat repeat -> "repeats " + name(repeat.origin().id()) + place(repeat);
                    case Fact.TopUp up -> "raises " + name(up.lock()) + " to " + credits(up.totalMicros()) + place(up);
                    case Fact.Outcome end -> "ends " + name(end.lock().id()) + " with " + credits(end.totalMicros());
                    case Fact.Testimony testimony ->
                        "testifies in " + (testimony.term() == null ? "the first term" : name(testimony.term()))
                                + " for " + all(testimony.ids());
                    case Fact.Seal seal -> "seals " + all(seal.ids());
                    case Fact.Admission admission ->
                        "admits " + members.apply(admission.member()) + " with " + credits(admission.grantMicros());
                    case Fact.Addition sum ->
                        "adds " + credits(sum.totalMicros()) + " for " + members.apply(sum.member());
                    case Fact.Removal removal -> "removes " + members.apply(removal.member());
                    case Fact.KeyChange _ -> "changes the network key";
                    case Fact.Roster list -> "lists " + peers(list.listed());
                    case Fact.Term term ->
                        (term.isForced() ? "forces" : "proposes") + " a term with the witnesses "
                                + peers(term.witnesses()) + "; the first is its steward";
                    case Fact.SignOff off ->
                        "signs off for " + name(off.successor()) + ", and has testified for " + all(off.ids());
                    case Fact.Opening opening -> "opens " + name(opening.term());
                    case Fact.Batch _ -> "names what its next statement has no room for";
                    case Fact.Follow follow -> "follows " + name(follow.term());
                };
    }

    private String place(Fact.Entry entry) {
        return entry.previous() == null ? ", as its first entry" : ", after " + name(entry.previous());
    }

    private String few(List<Hash> ids) {
        return ids.size() == 1 ? name(ids.getFirst()) : ids.size() + " statements";
    }

    private String all(List<Hash> ids) {
        return ids.isEmpty() ? "nothing" : ids.stream().map(this::name).collect(Collectors.joining(", "));
    }

    private static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    private String peers(List<PeerId> peers) {
        return peers.stream().map(members).collect(Collectors.joining(", "));
    }
}
