package io.omerta.protocol.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Which providers a job can count on. It waits only so long for one that is full, too dear or offline. */
final class Availability {
    /** A minute: one missing answer says little, and a restarted node has yet to reach its peers. */
    private static final long ABSENT_TICKS = 120;

    /** Ten minutes. */
    private static final long BUSY_TICKS = 1_200;

    /** A day, within which a provider's hours come round. */
    private static final long DAY_TICKS = 172_800;

    private static final int REFUSALS_MAX = 3;

    private final Board board;
    private List<Provider> offering = List.of();
    private boolean hasAsked;
    private long reconnectingUntilMillis;

    Availability(Board board) {
        this.board = board;
    }

    void restarted() {
        reconnectingUntilMillis = board.nowMillis + board.ticks(ABSENT_TICKS);
    }

    void offered(List<VmOffer> offers) {
        hasAsked = true;
        Map<String, VmOffer> byProvider = new LinkedHashMap<>();
        offers.forEach(offer -> byProvider.put(offer.provider(), offer));
        offering = byProvider.keySet().stream().map(board::provider).toList();
        long freeMicros = board.freeMicros();
        for (Provider provider : board.providers.values()) {
            VmOffer offer = byProvider.get(provider.id);
            if (offer != null) {
                provider.offer = offer;
                provider.hasOffered = true;
                provider.absentSinceMillis = Provider.NEVER;
            } else if (!offers.isEmpty()) { // otherwise this node is more likely the one that is offline
                provider.absentSinceMillis = Math.min(provider.absentSinceMillis, board.nowMillis);
            }
            boolean isAvailable = provider.load() > 0
                    || (offer != null
                            && offer.free() > 0
                            && offer.leastMicros() <= freeMicros
                            && !offer.record().isPaused(board.nowMillis));
            provider.unavailableSinceMillis =
                    isAvailable ? Provider.NEVER : Math.min(provider.unavailableSinceMillis, board.nowMillis);
        }
    }

    /** The providers of the latest offers, in their order. */
    List<Provider> offering() {
        return offering;
    }

    boolean hasAsked() {
        return hasAsked;
    }

    /** Whether a task should go to such a provider rather than to a worse one that is ready. */
    boolean anySoon(Predicate<Provider> suits) {
        return any(suits, provider -> ABSENT_TICKS, BUSY_TICKS);
    }

    /** Whether a task should wait for such a provider rather than fail. */
    boolean anyUsable(Predicate<Provider> suits) {
        boolean isQueued = board.settings.has(JobSettings.Option.QUEUE);
        return board.nowMillis < reconnectingUntilMillis
                || any(suits, provider -> isQueued || provider.hasGivenNotice ? DAY_TICKS : ABSENT_TICKS, DAY_TICKS);
    }

    private boolean any(Predicate<Provider> suits, ToLongFunction<Provider> absentTicks, long busyTicks) {
        for (Provider provider : board.providers.values()) {
            boolean isExpected = provider.hasOffered
                    && provider.refusalsInARow < REFUSALS_MAX
                    && provider.offer.leastMicros() <= board.settings.microsMax()
                    && provider.absentSinceMillis > board.nowMillis - board.ticks(absentTicks.applyAsLong(provider))
                    && provider.unavailableSinceMillis > board.nowMillis - board.ticks(busyTicks);
            if ((provider.vms > 0 || isExpected) && !provider.isOutvoted && suits.test(provider)) {
                return true;
            }
        }
        return !hasAsked;
    }
}
