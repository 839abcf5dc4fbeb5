package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The way to a peer that is used: whether it works, and whether there is a better one. */
final class Path {
    /** How long the peer may take to answer after a change of this node's address. */
    private static final long PATIENCE_NANOS = 500_000_000;

    /** The wait before a cheaper path is tried doubles between these. Hole punching gets the first chance. */
    private static final long UPGRADE_NANOS_MIN = 8_000_000_000L;

    private static final long UPGRADE_NANOS_MAX = 300_000_000_000L;

    private final MeshContext context;
    private final SessionPair sessions;
    private final FrameSender frames;
    private final Reachability reachability;
    private final PeerLiveness pulse;
    private long upgradeAt;
    private long upgradeWait;

    Path(MeshContext context, SessionPair sessions, FrameSender frames, Reachability reachability, PeerLiveness pulse) {
        this.context = context;
        this.sessions = sessions;
        this.frames = frames;
        this.reachability = reachability;
        this.pulse = pulse;
    }

    /** Where it leads, or null if there is none yet. */
    @Nullable
    InetSocketAddress address() {
        return reachability.path();
    }

    /** Whether it leads through a relay. */
    boolean isRelayed() {
        return StandIn.isRoute(address());
    }

    /** Uses an address that the peer has proved; gives false if it is used already. */
    boolean use(InetSocketAddress address) {
        if (address.equals(address())) {
            return false;
        }
        reachability.use(address);
        pulse.restart();
        upgradeWait = 0;
        return true;
    }

    /** The peer has sent something from an address; if that may be a better path, it is asked whether it receives there. */
    void consider(InetSocketAddress from, boolean latest, long now) {
        if (reachability.isBetter(from, latest, pulse.isDoubtful(now)) && reachability.challenge(from, now)) {
            challenge(now);
        }
    }

    /** The peer has returned a token; gives whether that proves the address from which it came. */
    boolean isProvedBy(long token, InetSocketAddress from) {
        return reachability.isProved(token, from);
    }

    void ping(long now) {
        pulse.asked(now);
        InetSocketAddress address = address();
        if (address != null) {
            frames.ping(address, context.randomLong());
            frames.offerQuickCipher(address);
        }
    }

    private void challenge(long now) {
        InetSocketAddress address = reachability.nextChallenge(now);
        if (address != null) {
            frames.ping(address, reachability.token());
        }
    }

    /** This node may have another address now: the peer is to see it at once. */
    void networkChanged(long now) {
        upgradeWait = 0;
        pulse.suspect(PATIENCE_NANOS, now);
        ping(now);
    }

    /** Sends what is due to keep the path and to find a better one. */
    void tick(long now) {
        Session session = sessions.current();
        InetSocketAddress address = address();
        if (session == null || address == null) {
            return;
        }
        if (session.finish != null) {
            context.send(address, session.finish, session.finish.length);
        }
        challenge(now);
        if (pulse.isDue(now)) {
            ping(now);
        }
        if (isRelayed() || StandIn.isTcp(address)) {
            tryCheaperPaths(now);
        }
    }

    private void tryCheaperPaths(long now) {
        if (upgradeWait > 0) {
            if (now < upgradeAt) {
                return;
            }
            (isRelayed() ? reachability.overTcp() : reachability.overUdp()).forEach(this::probe);
        }
        upgradeWait = Math.min(UPGRADE_NANOS_MAX, Math.max(UPGRADE_NANOS_MIN, 2 * upgradeWait));
        upgradeAt = now + upgradeWait;
    }

    /** Pings an address at which the peer may be. If the ping arrives, both sides validate that path. */
    void probe(InetSocketAddress address) {
        context.contacts.add(address);
        frames.ping(address, context.randomLong());
    }

    /** Whether something is being found out, which wants looking after more often. */
    boolean isHurried() {
        return reachability.isChallenging() || pulse.isUnanswered();
    }
}
