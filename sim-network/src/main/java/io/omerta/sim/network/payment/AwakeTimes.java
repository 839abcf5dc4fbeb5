package io.omerta.sim.network.payment;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** When each peer is awake; drawn before the run, so that whoever delays news knows it. */
final class AwakeTimes {
    static final long HOUR = 3_600;
    static final long DAY = 24 * HOUR;

    /** A time that never comes. */
    static final long NEVER = 1L << 40;

    private static final long[] STRETCHES = {HOUR / 2, HOUR, 2 * HOUR, 8 * HOUR, 16 * HOUR};
    private static final long[] GAPS = {60, HOUR, 5 * HOUR, 16 * HOUR};

    private static final Comparator<Stretch> BY_END = Comparator.comparingLong(Stretch::until);

    /** From then until then. */
    record Stretch(long since, long until) {}

    private final List<List<Stretch>> stretches = new ArrayList<>();
    private final BitSet alwaysOnline = new BitSet();

    /** @param endSeconds from then on everybody is awake */
    AwakeTimes(PaymentsSpec.Naps naps, int peers, long endSeconds, RandomStreams streams) {
        for (int peer = 0; peer < peers; peer++) {
            RandomStream stream = streams.stream("payments.naps", peer);
            boolean isOn = peer > 0 && peer <= Math.round(peers * naps.alwaysOn());
            boolean dozes = peer >= peers - Math.round(peers * naps.dozing());
            stretches.add(
                    dozes
                            ? dozing(stream, endSeconds)
                            : daily(
                                    isOn ? DAY : naps.awakeHours() * HOUR,
                                    peer == 0 ? 0 : stream.nextInt((int) DAY),
                                    endSeconds));
            alwaysOnline.set(peer, of(peer).size() == 1);
        }
    }

    private static List<Stretch> daily(long awake, long phase, long end) {
        List<Stretch> all = new ArrayList<>();
        if (awake >= DAY) {
            all.add(new Stretch(-DAY, NEVER));
            return all;
        }
        for (long since = phase - 2 * DAY; since < end; since += DAY) {
            all.add(new Stretch(since, Math.min(end, since + awake)));
        }
        all.add(new Stretch(end, NEVER));
        return all;
    }

    private static List<Stretch> dozing(RandomStream stream, long end) {
        List<Stretch> all = new ArrayList<>();
        for (long since = -stream.nextInt((int) DAY); since < end; ) {
            long until = Math.min(end, since + STRETCHES[stream.nextInt(STRETCHES.length)]);
            all.add(new Stretch(since, until));
            since = until + GAPS[stream.nextInt(GAPS.length)];
        }
        all.add(new Stretch(end, NEVER));
        return all;
    }

    List<Stretch> of(int peer) {
        return stretches.get(peer);
    }

    boolean isAlwaysOnline(int peer) {
        return alwaysOnline.get(peer);
    }

    /** The first moment from a time on at which a peer is awake, and stays so for a while. */
    long up(int peer, long seconds, long lasting) {
        for (Stretch stretch : after(peer, seconds)) {
            long latest = stretch.until() - Math.max(1, lasting);
            if (latest >= seconds && latest >= stretch.since()) {
                return Math.max(seconds, stretch.since());
            }
        }
        return NEVER;
    }

    boolean isAwake(int peer, long seconds) {
        return isAlwaysOnline(peer) || up(peer, seconds, 0) == seconds;
    }

    /** Whether two peers are awake at once, now or within some time. */
    boolean meet(int one, int other, long seconds, long patience) {
        for (long time = seconds; time <= seconds + patience; time += HOUR / 2) {
            if ((time == seconds || isAwake(one, time)) && isAwake(other, time)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a peer was awake all the time between two moments. */
    boolean wasAwake(int peer, long since, long until) {
        return up(peer, since, until - since) == since;
    }

    /** Whether a peer has been offline for over an hour at a stretch, up to a time. */
    boolean wasOffline(int peer, long seconds) {
        long left = 0;
        for (Stretch stretch : of(peer)) {
            if (left >= seconds) {
                break;
            }
            if (Math.min(stretch.since(), seconds) - left > HOUR) {
                return true;
            }
            left = Math.max(0, stretch.until());
        }
        return false;
    }

    /** When a peer that is awake falls asleep. */
    long sleepsAt(int peer, long seconds) {
        List<Stretch> later = after(peer, seconds);
        return later.isEmpty() || later.get(0).since() > seconds
                ? seconds
                : later.get(0).until();
    }

    /** The stretches of a peer that are not over at a time. */
    private List<Stretch> after(int peer, long seconds) {
        List<Stretch> all = stretches.get(peer);
        int over = Collections.binarySearch(all, new Stretch(seconds, seconds), BY_END);
        return all.subList(over < 0 ? -over - 1 : over + 1, all.size());
    }
}
