package io.omerta.protocol.peer.v3;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How far the witnesses and the steward are with their work, as one node sees it.
 *
 * @param quorum the testimonies that decide a slot
 * @param undecided slots without a quorum or a seal
 * @param unsealed slots without a seal, the undecided ones included
 * @param contests the unsealed slots that have rivals, the undecided ones first
 * @param silenceMillis for how long a silent witness has owed its testimony
 */
public record Finality(
        PeerId steward,
        List<Witness> witnesses,
        int quorum,
        int undecided,
        int unsealed,
        List<Contest> contests,
        long silenceMillis) {
    /**
     * @param behind the unsealed slots in which it has not testified
     * @param owingSinceMillis when the first of them came after its last testimony; null if none did
     * @param isSilent whether that was {@link Finality#silenceMillis} ago
     * @param proof that it has signed for two rivals, or null
     */
    public record Witness(
            PeerId peer,
            int behind,
            @Nullable Long owingSinceMillis,
            boolean isSilent,
            Slots.@Nullable DoubleTestimony proof) {}

    /** @param rivals the winner first */
    public record Contest(Slot slot, List<Rival> rivals, boolean isDecided) {}

    public record Rival(Fact.Candidate fact, int testimonies) {}

    /** Reads each unsealed slot once. */
    static Finality of(LedgerNode node, long nowMillis) {
        History history = node.history();
        Slots slots = history.slots();
        List<PeerId> peers = history.members().witnesses();
        int quorum = history.terms().quorum(peers.size());
        int[] behind = new int[peers.size()];
        int undecided = 0;
        List<Contest> contests = new ArrayList<>();
        for (Slot slot : slots.unsealed()) {
            List<Fact.Candidate> rivals = slots.candidates(slot);
            for (int i = 0; i < behind.length; i++) {
                PeerId witness = peers.get(i);
                behind[i] += rivals.stream().anyMatch(rival -> slots.hasTestified(witness, rival)) ? 0 : 1;
            }
            boolean isDecided = slots.decided(slot) != null;
            undecided += isDecided ? 0 : 1;
            if (rivals.size() > 1) {
                contests.add(contest(slots, slot, isDecided));
            }
        }
        contests.sort(Comparator.comparing(Contest::isDecided));
        List<PeerId> silent = node.office().silentWitnesses(nowMillis);
        List<Witness> witnesses = IntStream.range(0, behind.length)
                .mapToObj(i -> new Witness(
                        peers.get(i),
                        behind[i],
                        node.office().owingSinceMillis(peers.get(i)),
                        silent.contains(peers.get(i)),
                        slots.doubleTestimonies().get(peers.get(i))))
                .toList();
        return new Finality(
                history.offices().present().steward(),
                witnesses,
                quorum,
                undecided,
                slots.unsealed().size(),
                List.copyOf(contests),
                node.rules().get(ProtocolRule.WITNESS_SILENCE));
    }

    private static Contest contest(Slots slots, Slot slot, boolean isDecided) {
        Fact.Candidate winner = slots.winner(slot);
        return new Contest(
                slot,
                slots.candidates(slot).stream()
                        .sorted(Comparator.comparing(rival -> !rival.equals(winner)))
                        .map(rival -> new Rival(rival, slots.testimonies(rival)))
                        .toList(),
                isDecided);
    }

    public List<PeerId> silent() {
        return witnesses.stream().filter(Witness::isSilent).map(Witness::peer).toList();
    }

    /** Whether so many witnesses are silent that nothing becomes firm. */
    public boolean isStalled() {
        return witnesses.size() - silent().size() < quorum;
    }
}
