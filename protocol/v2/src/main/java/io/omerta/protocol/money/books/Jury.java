package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Those whom a peer asks about what it has missed, and when their answers decide. Who wakes learns from those who are awake, and
 * tells those who wake later: so a payment reaches peers that never meet anybody who saw it.
 *
 * @param beliefMicros in each of them
 * @param companions how many must have answered
 * @param isWeighed false without {@link MoneyRule#WEIGHT}: then any one yes decides
 * @param anchors the yes of any of them meets the head count
 */
public record Jury(Map<PeerId, Long> beliefMicros, int companions, boolean isWeighed, List<PeerId> anchors) {

    public static final int MEMBERS_MAX = 20;

    /** One of so many parts must say yes. Of laptops a third is awake, while liars may never sleep. */
    private static final int PARTS = 5;

    /** In those parts nobody weighs more than this or the median: one great partner that is gone must not block all findings. */
    private static final long SEAT_MICROS = 20_000_000;

    /** One without anchors. */
    public Jury(Map<PeerId, Long> beliefMicros, int companions, boolean isWeighed) {
        this(beliefMicros, companions, isWeighed, List.of());
    }

    /** Those whom a peer believes most. */
    public static Jury of(PeerId self, Belief belief, int companions, long nowSeconds) {
        Map<PeerId, Long> members = new LinkedHashMap<>();
        belief.mostBelieved(nowSeconds).stream()
                .filter(name -> !name.equals(self))
                .limit(MEMBERS_MAX)
                .forEach(name ->
                        members.put(name, Math.min(belief.believedMicros(name, nowSeconds), MoneyTerms.AMOUNT_MAX)));
        return new Jury(members, companions, belief.terms().has(MoneyRule.WEIGHT));
    }

    /** The same members, of whom some are anchors. */
    public Jury anchoredBy(List<PeerId> peers) {
        return new Jury(beliefMicros, companions, isWeighed, List.copyOf(peers));
    }

    /**
     * Whether those who say yes are believed for more than those who say no, and are a fifth of the whole jury. One voice
     * alone decides only if the head count is one, or if it is an anchor's.
     *
     * @param isNo of an answer that is no yes; one that is neither abstains
     */
    public <T> boolean finds(Map<PeerId, T> answers, Predicate<T> isYes, Predicate<T> isNo) {
        Set<PeerId> agreeing = new LinkedHashSet<>();
        long yes = 0;
        long no = 0;
        int answered = 0;

        for (Map.Entry<PeerId, Long> member : beliefMicros.entrySet()) {
            T answer = answers.get(member.getKey());
            if (answer != null) {
                answered++;
                if (isYes.test(answer)) {
                    yes += member.getValue();
                    agreeing.add(member.getKey());
                } else if (isNo.test(answer)) {
                    no += member.getValue();
                }
            }
        }
        int voices = agreeing.size();
        if (!isWeighed) {
            return voices > 0;
        }
        boolean areEnough = (answered >= companions && voices >= Math.min(2, companions))
                || agreeing.stream().anyMatch(anchors::contains);
        return areEnough && yes > no && isFifth(agreeing);
    }

    /** Whether these peers could make a finding if they agreed. */
    public boolean hasQuorum(Set<PeerId> peers) {
        Map<PeerId, Long> present = new LinkedHashMap<>(beliefMicros);
        present.keySet().retainAll(peers);
        return finds(present, any -> true, any -> false);
    }

    /** The trust in those of these peers that are jurors. */
    public long trustMicros(Set<PeerId> peers) {
        return peers.stream()
                .mapToLong(peer -> beliefMicros.getOrDefault(peer, 0L))
                .sum();
    }

    /** Whether these peers hold at least a fifth of the jury's weight. */
    public boolean isFifth(Set<PeerId> peers) {
        long seat = Math.max(
                SEAT_MICROS,
                beliefMicros.values().stream()
                        .sorted()
                        .skip(Math.max(0, beliefMicros.size() - 1) / 2)
                        .findFirst()
                        .orElse(0L));
        long seated = 0;
        long all = 0;
        for (Map.Entry<PeerId, Long> member : beliefMicros.entrySet()) {
            long weight = Math.min(seat, member.getValue());
            all += weight;
            seated += peers.contains(member.getKey()) ? weight : 0;
        }
        return seated > 0 && PARTS * seated >= all;
    }
}
