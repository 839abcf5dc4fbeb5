package io.omerta.sim.network.payment;

import io.omerta.sim.random.Mixing;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.List;

/**
 * When each peer hears a statement. Whoever hears it passes it on; after a while all who are awake know it, and those who sleep
 * hear it soon after they wake. Within these bounds somebody may delay it as he likes.
 */
final class NewsTimes {
    private static final long HOUR = AwakeTimes.HOUR;
    private static final int NOBODY = -1;

    private final PaymentsSpec.News news;
    private final AwakeTimes awake;
    private final int peers;
    private final long[] heldDelays;
    private final RandomStream stream;
    private final RandomStream broadcastKeys;
    private long broadcasts;

    NewsTimes(PaymentsSpec.News news, AwakeTimes awake, int peers, RandomStreams streams) {
        this.news = news;
        this.awake = awake;
        this.peers = peers;
        long within = news.withinSeconds();
        this.heldDelays = new long[] {0, 1, Math.min(60, within), Math.max(0, within - 1), within};
        this.stream = streams.stream("payments.news");
        this.broadcastKeys = streams.stream("payments.broadcasts");
    }

    /** Like {@link #openly} from a peer that is online, but each delay is drawn from the statement and the peer when it is needed. */
    Broadcast broadcast(Statement statement, long at, int sender) {
        long key = broadcastKeys.nextLong();
        long within = news.withinSeconds();
        long healed = news.splitAtSeconds() + news.splitSeconds();
        boolean meetsSplit = news.splitSeconds() > 0 && at + within >= news.splitAtSeconds() && at < healed;
        return new Broadcast(statement, broadcasts++, (meetsSplit ? healed : at) + within + 1, peer -> {
            if (peer == sender) {
                return at + 1;
            }
            long draw = Mixing.stafford13(key + peer);
            long online = awake.isAlwaysOnline(peer) ? at : awake.up(peer, at, within);
            return Math.max(at + 1, healed(online + delay(draw), sender, peer, delay(Mixing.stafford13(draw))));
        });
    }

    /** What everybody is told at once, by somebody who hides nothing. */
    long[] openly(long at, int by) {
        return times(at, by, by);
    }

    /**
     * What somebody shows who may tell some sooner than others.
     *
     * @param addressee who is told at once, or -1 for whom it suits
     */
    long[] shown(long at, int addressee) {
        return times(at, addressee, NOBODY);
    }

    /** What some hear at once, and everybody else as late as can be. */
    long[] toldFirst(long at, List<Integer> first) {
        long[] told = new long[peers];
        for (int peer = 0; peer < peers; peer++) {
            told[peer] = first.contains(peer)
                    ? awake.up(peer, at, 0)
                    : awake.up(peer, at, news.withinSeconds()) + news.withinSeconds();
        }
        if (news.splitSeconds() > 0) {
            for (int peer = 0; peer < peers; peer++) {
                told[peer] = first.contains(peer)
                        ? told[peer]
                        : healed(told[peer], first.get(0), peer, news.withinSeconds());
            }
        }
        return told;
    }

    /** The first moment from a time on at which a peer is awake, and has been for long enough to hear what it has slept through. */
    long caughtUp(int peer, long seconds) {
        long hearing = news.withinSeconds() + 1;
        return awake.up(peer, seconds - hearing, hearing + 1) + hearing;
    }

    private long[] times(long at, int first, int source) {
        long[] told = new long[peers];
        Arrays.fill(told, AwakeTimes.NEVER);
        if (first != NOBODY) {
            told[first] = source == first ? at : awake.up(first, at, 0);
        } else {
            for (int count = 1 + stream.nextInt(peers); count > 0; count--) {
                int peer = stream.nextInt(peers);
                told[peer] = Math.min(told[peer], awake.up(peer, at + lead(), 0));
            }
        }
        int carrier = 0;
        long known = AwakeTimes.NEVER;
        for (int peer = 0; peer < peers; peer++) {
            long passesOn = told[peer] == AwakeTimes.NEVER
                    ? AwakeTimes.NEVER
                    : awake.up(peer, told[peer], source == peer ? 0 : news.withinSeconds());
            if (passesOn < known) {
                known = passesOn;
                carrier = peer;
            }
        }
        for (int peer = 0; peer < peers; peer++) {
            if (peer != source) {
                told[peer] = Math.min(told[peer], passedOn(known, carrier, peer));
            }
        }
        return told;
    }

    private long passedOn(long known, int carrier, int peer) {
        return healed(awake.up(peer, known, news.withinSeconds()) + delay(), carrier, peer, delay());
    }

    /** When a peer hears what somebody knows who may be in the other half of the network. */
    private long healed(long heard, int carrier, int peer, long delay) {
        long healed = news.splitAtSeconds() + news.splitSeconds();
        return news.separates(carrier, peer, peers, heard)
                ? awake.up(peer, healed, news.withinSeconds()) + delay
                : heard;
    }

    /** How long after the first somebody else is told. */
    private long lead() {
        long[] leads = {0, 0, 1, 60, news.withinSeconds(), HOUR, 5 * HOUR};
        return news.heldBack() ? leads[stream.nextInt(leads.length)] : 0;
    }

    private long delay() {
        return news.heldBack()
                ? heldDelays[stream.nextInt(heldDelays.length)]
                : (long) (stream.nextDouble() * (news.withinSeconds() + 1));
    }

    private long delay(long draw) {
        return news.heldBack()
                ? heldDelays[Math.floorMod(draw, heldDelays.length)]
                : Math.floorMod(draw, news.withinSeconds() + 1);
    }
}
