package io.omerta.protocol.money.node;

import io.omerta.protocol.money.node.MoneyEntry.Kind;
import java.util.ArrayList;
import java.util.List;

/** Whether this peer hears all there is to hear, and when it did: only hours that it was awake all through make anything count. */
final class Wakefulness {
    /** A gap of up to that long is none: it only adds to the time that news takes. */
    private static final long GAP_SECONDS = 300;

    private final MoneyNode node;
    private final MoneyObserver observer;
    private long aliveSeconds = Long.MIN_VALUE / 2;
    private boolean isAwake;

    Wakefulness(MoneyNode node, MoneyObserver observer) {
        this.node = node;
        this.observer = observer;
    }

    boolean isAwake() {
        return isAwake;
    }

    /** Checks whether a known neighbour is there. */
    void tick() {
        long now = node.nowSeconds();
        if (node.known().areThere()) {
            if (!isAwake) {
                node.write(MoneyEntry.of(Kind.AWAKE, now, MoneyEntry.NOTHING));
                wake(now);
                observer.awake(true);
            }
            aliveSeconds = now;
            node.write(MoneyEntry.of(Kind.ALIVE, now, MoneyEntry.NOTHING));
        }
    }

    /** What happened during a gap was not heard: no hour may end before this is known. */
    void noticeGap() {
        if (isAwake && node.nowSeconds() - aliveSeconds > GAP_SECONDS) {
            sleep();
            observer.awake(false);
        }
    }

    private void wake(long seconds) {
        if (isAwake) {
            node.books().asleepFrom(aliveSeconds);
        }
        node.books().awakeFrom(seconds);
        node.catchingUp().woke(seconds - Math.max(aliveSeconds, node.setup().fromMillis() / 1000));
        aliveSeconds = seconds;
        isAwake = true;
    }

    /** It has heard nothing since it was last known to be awake. */
    void sleep() {
        sleep(node.books().settledSeconds());
    }

    /** Hours that the books have ended before the gap was noticed must end in a later life too. */
    private void sleep(long settledSeconds) {
        long until = Math.max(aliveSeconds, Math.min(settledSeconds, aliveSeconds + GAP_SECONDS));
        node.write(MoneyEntry.of(Kind.ASLEEP, until, MoneyEntry.NOTHING));
        node.books().asleepFrom(until);
        isAwake = false;
    }

    void restore(MoneyEntry entry) {
        switch (entry.kind()) {
            case ASLEEP -> sleep(entry.seconds());
            case AWAKE -> wake(entry.seconds());
            default -> aliveSeconds = entry.seconds();
        }
    }

    /** Entries from which all this is restored. */
    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>();
        for (long[] span : node.books().awakeSpans()) {
            entries.add(MoneyEntry.of(Kind.AWAKE, span[0], MoneyEntry.NOTHING));
            entries.add(MoneyEntry.of(Kind.ALIVE, Math.min(span[1], aliveSeconds), MoneyEntry.NOTHING));
            if (span[1] <= aliveSeconds + GAP_SECONDS) {
                entries.add(MoneyEntry.of(Kind.ASLEEP, span[1], MoneyEntry.NOTHING));
            }
        }
        return entries;
    }
}
