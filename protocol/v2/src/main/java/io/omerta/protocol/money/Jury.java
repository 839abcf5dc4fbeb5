package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Those whom a peer asks about what it has missed, and when their answers decide. Who wakes learns from those who are awake, and
 * tells those who wake later: so a payment reaches peers that never meet anybody who saw it.
 *
 * @param beliefMicros in each of them
 * @param companions how many must have answered: as many as it takes to be awake
 * @param isWeighed false without {@link MoneyRule#WEIGHT}: then any one yes decides
 * @param anchors those whose common yes needs no further answers; mostly none
 */
public record Jury(Map<PeerId, Long> beliefMicros, int companions, boolean isWeighed, List<PeerId> anchors) {

    private static final int MEMBERS_MAX = 20;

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
     * alone decides only where a peer has one companion, or one anchor.
     *
     * @param isNo of an answer that is no yes; one that is neither abstains
     */
    public <T> boolean finds(Map<PeerId, T> answers, Predicate<T> isYes, Predicate<T> isNo) {
        long seat = Math.max(
                SEAT_MICROS,
                beliefMicros.values().stream()
                        .sorted()
                        .skip(Math.max(0, beliefMicros.size() - 1) / 2)
                        .findFirst()
                        .orElse(0L));
        long seated = 0;
        long all = 0;
        long yes = 0;
        long no = 0;
        int answered = 0;
        int voices = 0;
        int anchorVoices = 0;
        for (Map.Entry<PeerId, Long> member : beliefMicros.entrySet()) {
            all += Math.min(seat, member.getValue());
            T answer = answers.get(member.getKey());
            if (answer != null) {
                answered++;
                if (isYes.test(answer)) {
                    yes += member.getValue();
                    voices++;
                    anchorVoices += anchors.contains(member.getKey()) ? 1 : 0;
                    seated += Math.min(seat, member.getValue());
                } else if (isNo.test(answer)) {
                    no += member.getValue();
                }
            }
        }
        if (!isWeighed) {
            return voices > 0;
        }
        boolean areEnough = (answered >= companions && voices >= Math.min(2, companions))
                || (anchorVoices > 0 && anchorVoices == anchors.size());
        return areEnough && yes > no && PARTS * seated >= all;
    }
}
