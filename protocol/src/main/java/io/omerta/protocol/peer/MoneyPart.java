package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.node.MoneyEffects;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs the money of version 2 within a peer: in its frames, its journal and its timers. */
final class MoneyPart {
    /** What it needs of the peer that it is part of. */
    interface Surroundings {
        long nowMillis();

        void send(PeerId to, Frame.Kind kind, Parcel payload);

        void append(PeerJournal.Part part, byte[] entry);

        boolean keepsEntries();

        void startTimer(long timer, long delayMillis);
    }

    static final long TICK_TIMER = -4;
    static final long NEWS_TIMER = -5;

    /** Who knows version 2 says something each minute. */
    private static final long SILENCE_MILLIS = 3 * MoneyNode.TICK_MILLIS;

    private final MoneyNode node;
    private final PeerObserver observer;

    /** Neighbours that have not said anything of money yet, and since when they are there. */
    private final TreeMap<PeerId, Long> silent = new TreeMap<>();

    /** Those of whom the observer was told that they stay silent. They may only have been listening, after a restore. */
    private final TreeSet<PeerId> mute = new TreeSet<>();

    private boolean isAnnouncing;
    private boolean isStarted;

    MoneyPart(MoneyNode node, PeerObserver observer) {
        this.node = node;
        this.observer = observer;
    }

    void join(PeerId neighbour, long nowMillis) {
        silent.put(neighbour, nowMillis);
        node.join(neighbour, nowMillis);
    }

    void announceLazilyTo(PeerId neighbour) {
        node.announceLazilyTo(neighbour);
    }

    void leave(PeerId neighbour) {
        silent.remove(neighbour);
        mute.remove(neighbour);
        node.leave(neighbour);
    }

    void receive(PeerId from, Parcel payload, long nowMillis) {
        if (silent.remove(from) != null || mute.remove(from)) {
            observer.knowsVersion1Alone(from, false);
        }
        node.receive(from, payload, nowMillis);
    }

    MoneyNode node() {
        return node;
    }

    /** An input begins. */
    void begin(long nowMillis, Surroundings peer) {
        node.writeTo(new MoneyEffects() {
            @Override
            public void send(PeerId to, Parcel payload) {
                peer.send(to, Frame.Kind.MONEY, payload);
            }

            @Override
            public void append(byte[] entry) {
                peer.append(PeerJournal.Part.MONEY, entry);
            }

            @Override
            public boolean keepsEntries() {
                return peer.keepsEntries();
            }
        });
        // Books never go back: before the journal is read, this would make all of it news of this moment.
        if (isStarted) {
            node.advance(nowMillis);
        }
    }

    void start(List<byte[]> journal, Surroundings peer) {
        node.start(journal, peer.nowMillis());
        isStarted = true;
        peer.startTimer(TICK_TIMER, MoneyNode.TICK_MILLIS);
    }

    void expire(long timer, Surroundings peer) {
        if (timer == TICK_TIMER) {
            node.tick(peer.nowMillis());
            silent.entrySet().removeIf(neighbour -> {
                boolean isOver = peer.nowMillis() - neighbour.getValue() >= SILENCE_MILLIS;
                if (isOver) {
                    mute.add(neighbour.getKey());
                    observer.knowsVersion1Alone(neighbour.getKey(), true);
                }
                return isOver;
            });
            peer.startTimer(TICK_TIMER, MoneyNode.TICK_MILLIS);
        } else if (timer == NEWS_TIMER) {
            isAnnouncing = false;
            node.announce(peer.nowMillis());
        }
    }

    /** An input has been taken: what is new is announced soon, with what comes meanwhile. */
    void end(Surroundings peer) {
        if (!isAnnouncing && node.hasNews()) {
            isAnnouncing = true;
            peer.startTimer(NEWS_TIMER, MoneyNode.NEWS_MILLIS);
        }
    }
}
