package io.omerta.protocol.v3.node;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node proposes to the steward's owner, who alone changes the witnesses. */
public final class WitnessChoice {

    /** With these numbers of witnesses two, one or none may lie. Two or three would need unanimity, and bear no liar either. */
    private static final List<Integer> SIZES = List.of(7, 4, 1);

    private final long silentMillis;
    private final History history;

    /** When the first statement arrived that a witness has not answered with any testimony. */
    private final Map<PeerId, Long> owingSinceMillis;

    WitnessChoice(RuleSet rules, Store store, History history) {
        this.silentMillis = rules.get(ProtocolRule.WITNESS_SILENCE);
        this.history = history;
        this.owingSinceMillis = store.summary("witnesses.owing", Codec.PEER, Codec.LONG);
    }

    /**
     * Adds witnesses up to the greatest default number that can be reached, and removes none.
     *
     * @param present the steward first
     * @param candidates the members that have a grant, those seen most first
     */
    public static <T> List<T> fill(List<T> present, List<T> candidates) {
        List<T> all =
                Stream.concat(present.stream(), candidates.stream()).distinct().toList();
        int size = SIZES.stream()
                .filter(places -> places <= all.size())
                .findFirst()
                .orElse(0);
        return List.copyOf(all.subList(0, Math.max(size, present.size())));
    }

    /**
     * The same after witnesses have left. If only two or three remain, the steward is left alone: else any member that is off would
     * keep all payments from becoming firm.
     */
    public static <T> List<T> refill(List<T> remaining, List<T> candidates) {
        List<T> filled = fill(remaining, candidates);
        return needsUnanimity(filled.size()) ? List.of(filled.get(0)) : filled;
    }

    public static boolean needsUnanimity(int witnesses) {
        return witnesses == 2 || witnesses == 3;
    }

    /** The successor becomes the first. The former steward takes its place if it had one, so that the number stays. */
    public static List<PeerId> handedOver(List<PeerId> present, PeerId successor) {
        List<PeerId> next = new ArrayList<>(present);
        next.replaceAll(witness -> witness.equals(successor) ? present.get(0) : witness);
        next.set(0, successor);
        return List.copyOf(next);
    }

    /** The witnesses that have owed a testimony for 14 days. In an idle network nobody owes one. */
    List<PeerId> silent(long nowMillis) {
        return history.members().witnesses().stream()
                .filter(witness -> nowMillis - owingSinceMillis.getOrDefault(witness, nowMillis) >= silentMillis)
                .toList();
    }

    @Nullable
    Long owingSinceMillis(PeerId witness) {
        return owingSinceMillis.get(witness);
    }

    /** @param isOld whether it came by reconciliation */
    void taken(Fact fact, boolean isOld, long nowMillis) {
        if (fact instanceof Testimony testimony) {
            owingSinceMillis.remove(testimony.witness());
        } else if (fact instanceof SignOff off) {
            owingSinceMillis.remove(off.witness());
        } else if (fact instanceof Seal seal
                && isOld
                && seal.steward().equals(history.members().steward())) {
            // Testimony in sealed slots is not reconciled, so a node that was away cannot tell who has given it.
            owingSinceMillis.clear();
        } else if (fact instanceof Candidate candidate
                && history.slots().unsealed().contains(candidate.slot())) {
            for (PeerId witness : history.members().witnesses()) {
                if (!owingSinceMillis.containsKey(witness)
                        && !history.slots().hasTestified(witness, candidate.slot())) {
                    owingSinceMillis.put(witness, nowMillis);
                }
            }
        }
    }

    void termChanged() {
        owingSinceMillis.keySet().retainAll(history.members().witnesses());
    }
}
