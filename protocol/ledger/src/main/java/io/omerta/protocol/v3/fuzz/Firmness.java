package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@link Claim#FIRM_PAYMENTS_STAY}. It notes all that is ever firm at an honest node, and the decided slots behind it. If such
 * a slot ends with another winner, the claim's conditions are judged for that slot alone.
 */
final class Firmness {
    private static final long SPLIT_MILLIS = 3 * Club.DAY;

    /** A winner, and the witnesses of a node at which it was decided. */
    private record Decision(Slot slot, Hash winner, List<PeerId> witnesses) {}

    /** An undecided slot in which the steward has the testimony of every witness. */
    private record Split(int testimonies, long sinceMillis) {}

    private final Club club;
    private final Log log;
    private final Set<PeerId> liars = new LinkedHashSet<>();
    private final FirmPayments payments = new FirmPayments();

    /** With the witnesses that a restore had made forget the slot, if it was unsealed at the node that first had the decision. */
    private final Map<Decision, Set<PeerId>> decisions = new LinkedHashMap<>();

    /** For each slot, the witnesses that were restored or replaced while they or the steward held it unsealed. */
    private final Map<Slot, Set<PeerId>> forgetful = new LinkedHashMap<>();

    private final Map<Slot, Set<PeerId>> restoredSinceDecided = new LinkedHashMap<>();
    private final Set<Slot> lostDecisions = new LinkedHashSet<>();
    private final Map<Slot, Split> splits = new LinkedHashMap<>();
    private final Set<Slot> sealedSplits = new LinkedHashSet<>();

    Firmness(Club club, Log log) {
        this.club = club;
        this.log = log;
    }

    void lies(PeerId witness) {
        liars.add(witness);
    }

    /** A witness is about to be replaced, and so counts as lying in the slots that are unsealed at any node. */
    void replaces(PeerId witness, List<Member> members) {
        members.forEach(member ->
                member.slots().unsealed().forEach(slot -> of(forgetful, slot).add(witness)));
    }

    /**
     * Comes after a restore, as {@link #replaces} comes before it. If no node has a slot as decided any more, it has lost the last copy of
     * its seal. It is then unsealed again, for all witnesses that were restored since the decision.
     */
    void restored(Member restored, List<Member> members) {
        for (Decision decision : decisions.keySet()) {
            Slot slot = decision.slot();
            of(restoredSinceDecided, slot).add(restored.id);
            if (members.stream().allMatch(member -> member.slots().decided(slot) == null)) {
                of(forgetful, slot).addAll(of(restoredSinceDecided, slot));
                lostDecisions.add(slot);
            }
        }
    }

    private static Set<PeerId> of(Map<Slot, Set<PeerId>> witnesses, Slot slot) {
        return witnesses.computeIfAbsent(slot, unused -> new LinkedHashSet<>());
    }

    /** What each payment and lock pays in a member's firm ledger. */
    static Map<Hash, Long> firmAt(Member member) {
        Map<Hash, Long> firm = new LinkedHashMap<>();
        for (Item item : firmItems(member)) {
            Hash origin = item.entry().origin().id();
            if (!(item.entry() instanceof TopUp)) {
                firm.put(origin, member.firm().paidMicros(origin));
            }
        }
        return firm;
    }

    private static List<Item> firmItems(Member member) {
        List<Item> items = new ArrayList<>();
        member.firm()
                .accounts()
                .keySet()
                .forEach(account -> items.addAll(member.firm().chain(account, Long.MAX_VALUE)));
        return items;
    }

    /** After an input that has changed a member's accounts. */
    void changed(Member member) {
        payments.note(member.firm());
        List<PeerId> witnesses = member.node().history().members().witnesses();
        for (Item item : firmItems(member)) {
            note(new Decision(item.entry().slot(), item.entry().id(), witnesses), member);
            if (item.entry().origin() instanceof Lock lock && item.paysMicros() == item.costMicros()) {
                Candidate outcome = member.slots().decided(Slot.outcomeOf(lock));
                if (outcome != null) {
                    note(new Decision(outcome.slot(), outcome.id(), witnesses), member);
                }
            }
        }
    }

    private void note(Decision decision, Member at) {
        if (!decisions.containsKey(decision)) {
            boolean isUnsealed = at.slots().unsealed().contains(decision.slot());
            if (!isUnsealed && lostDecisions.contains(decision.slot()) && isKnownWinner(decision)) {
                // A lost seal can come back, beside that of a rival. Witnesses that were named later have no part in
                // either.
                return;
            }
            decisions.put(
                    decision,
                    isUnsealed
                            ? new LinkedHashSet<>(of(restoredSinceDecided, decision.slot()))
                            : Collections.emptySet());
        }
    }

    private boolean isKnownWinner(Decision decision) {
        return decisions.keySet().stream().anyMatch(known -> known.winner().equals(decision.winner()));
    }

    /** After any input of the steward. */
    void watchSplits(Member steward) {
        Slots slots = steward.slots();
        splits.forEach((slot, split) -> {
            if (!slots.unsealed().contains(slot) && club.now() >= split.sinceMillis() + SPLIT_MILLIS) {
                sealedSplits.add(slot);
            }
        });
        splits.keySet().removeIf(slot -> !slots.unsealed().contains(slot) || slots.decided(slot) != null);
        List<PeerId> witnesses = steward.node().history().members().witnesses();
        for (Slot slot : slots.unsealed()) {
            if (slots.candidates(slot).size() > 1
                    && slots.decided(slot) == null
                    && witnesses.stream().allMatch(witness -> slots.hasTestified(witness, slot))) {
                int testimonies = slots.candidates(slot).stream()
                        .mapToInt(slots::testimonies)
                        .sum();
                splits.merge(
                        slot,
                        new Split(testimonies, club.now()),
                        (old, now) -> old.testimonies() == testimonies ? old : now);
            }
        }
    }

    /** Returns the payments and locks that depend on a slot in which the conditions have not held. */
    Set<Hash> end(History history) {
        log.count(Count.FIRM_PAYMENTS, payments.count());
        Map<Slot, Count> outside = new LinkedHashMap<>();
        for (Decision decision : decisions.keySet()) {
            Candidate winner = history.slots().winner(decision.slot());
            if (winner == null || !winner.id().equals(decision.winner())) {
                outside.put(decision.slot(), brokenCondition(decision));
            }
        }
        outside.values().forEach(condition -> log.count(condition, 1));
        Set<Hash> dependent = payments.dependentOn(outside.keySet(), history.ledger());
        List<Hash> lost = payments.lost(history.ledger());
        Claim.FIRM_PAYMENTS_STAY.require(
                dependent.containsAll(lost),
                "a firm payment was lost, although no slot that it depends on has changed");
        log.count(Count.FIRM_PAYMENTS_LOST_WITH_THEM, lost.size());
        return dependent;
    }

    static long lost(Ledger ledger, Map<Hash, Long> payments) {
        return payments.entrySet().stream()
                .filter(payment -> ledger.paidMicros(payment.getKey()) < payment.getValue())
                .count();
    }

    private Count brokenCondition(Decision overturned) {
        Set<PeerId> forgot = new LinkedHashSet<>(of(forgetful, overturned.slot()));
        forgot.addAll(requireNonNull(decisions.get(overturned)));
        int all = overturned.witnesses().size();
        long lying = overturned.witnesses().stream()
                .filter(witness -> liars.contains(witness) || forgot.contains(witness))
                .count();
        if (3 * lying > all) {
            return Count.OVERTURNED_BY_OVER_A_THIRD;
        }
        Claim.FIRM_PAYMENTS_STAY.require(
                6 * lying >= all && sealedSplits.contains(overturned.slot()),
                "a firm statement of " + club.name(overturned.slot().account()) + " has lost its slot, in which "
                        + lying + " of " + all + " witnesses lied");
        return Count.OVERTURNED_AFTER_A_SPLIT;
    }
}
