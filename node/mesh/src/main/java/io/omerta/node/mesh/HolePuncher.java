package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gets through to one peer that cannot simply be reached: first by a route through a relay, then, while that carries
 * everything, by letting both sides send at the same time so that their routers take the other's datagrams for answers. The
 * beginning is agreed as in libp2p's DCUtR. If one router gives each destination another port, the side behind it sends from
 * many sockets and the other one to many ports, until two meet; the numbers are Tailscale's.
 */
final class HolePuncher {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long SEEK_MAX = 60 * SECOND;
    private static final long OFFER_PATIENCE = 5 * SECOND;
    private static final long PROBING = 3 * SECOND;
    private static final long PROBE_EVERY = 200 * MILLI;
    private static final long GUESSING = 14 * SECOND;
    private static final long GUESS_EVERY = 10 * MILLI;
    private static final long SOCKETS_EVERY = 4 * SECOND;
    private static final int GUESSES_MAX = 1024;
    private static final int SOCKETS = 256;
    private static final int PORT_MIN = 1024;
    private static final int PORTS = 65_536 - PORT_MIN;

    /** How many ports beyond those that were seen are tried of a router that gives them in order. */
    private static final int PREDICTED = 10;

    /** As long as a relay's bytes are usually given for. */
    private static final long USED_UP_FOR = 3_600 * SECOND;

    private static final int TARGETS_MAX = 96;

    /** Pauses after each attempt; the last one counts for all further ones. */
    private static final long[] PAUSES = {SECOND, SECOND, 5 * SECOND, 30 * SECOND, 120 * SECOND, 600 * SECOND};

    private final MeshContext context;
    private final Traversal traversal;
    private final Connection connection;

    /** Whether this side makes the offers. */
    private final boolean offering;

    private long seekAt;
    private int seeks;

    private int attempt;
    private long meetAt;

    /** Offers are taken at the pace at which this side would make them: they cause datagrams to wherever the peer says. */
    private int taken;

    private long takeAt;
    private long offeredAt;
    private @Nullable Control ours;
    private @Nullable Control theirs;
    private long probeAt = Long.MAX_VALUE;
    private long endAt = Long.MAX_VALUE;
    private int guesses;
    private boolean wasRelayed;

    /** Whether the peer has reported a symmetric NAT in an attempt without a port search, in which nobody merely assumes one. */
    private boolean peerIsSymmetric;

    private @Nullable PeerId usedUpRelay;
    private long usedUpAt;

    HolePuncher(MeshContext context, Traversal traversal, Connection connection, long now) {
        this.context = context;
        this.traversal = traversal;
        this.connection = connection;
        this.offering = context.identity.peerId().compareTo(connection.peer) < 0;
        this.seekAt = now + SECOND;
    }

    /** A relay carries nothing more between the two for now. */
    void usedUp(PeerId relay, long now) {
        usedUpRelay = relay;
        usedUpAt = now;
    }

    /** There is a route again. */
    void opened() {
        usedUpRelay = null;
    }

    /** The relay at which the way to the peer has ended for lack of bytes, unless there is another way by now. */
    @Nullable
    PeerId usedUpRelay(long now) {
        return now - usedUpAt < USED_UP_FOR && !connection.isDirect() ? usedUpRelay : null;
    }

    /** Whether sockets of their own are in use to be found. */
    boolean usesSockets() {
        return probeAt != Long.MAX_VALUE && isGuessing() && isHard(ours);
    }

    long wakeAt() {
        return Math.min(probeAt, endAt);
    }

    /** Looks for a route no later than a time, if one is needed then. */
    void seekBy(long time) {
        seekAt = Math.min(seekAt, time);
    }

    /** Whether the present connection has needed a relay. */
    boolean wasRelayed() {
        return wasRelayed;
    }

    void tick(long now) {
        wasRelayed = connection.isRelayed() || (wasRelayed && connection.isUp());
        if (connection.isUp() && !connection.isDoubtful(now)) {
            seeks = 0;
        }
        boolean needed = !connection.isUp()
                || connection.isDoubtful(now)
                || (connection.isRelayed() && !traversal.hasRoute(connection));
        if (needed && now >= seekAt) {
            int relays = traversal.seek(connection, seeks, now);
            seeks++;
            seekAt = now + Math.min(SEEK_MAX, SECOND << Math.min(seeks / Math.max(1, relays), Short.SIZE));
        }
        if (!connection.isRelayed()) {
            end();
            attempt = 0;
            taken = 0;
            meetAt = now;
        } else if (now >= endAt) {
            end();
            meetAt = now + context.about(PAUSES[Math.min(attempt, PAUSES.length - 1)]);
            attempt++;
        } else if (now >= probeAt) {
            probe(now);
        } else if (offering && endAt == Long.MAX_VALUE && now >= meetAt) {
            ours = traversal.offer(Control.OFFER, attempt, isOwnTurn(now), now);
            offeredAt = now;
            endAt = now + OFFER_PATIENCE;
            connection.tell(ours, now);
        }
    }

    /** Detecting a NAT's type takes three subnets. Without them the sides take the symmetric role in turn, the likelier one first. */
    private boolean isOwnTurn(long now) {
        return !peerIsSymmetric && attempt % 4 == (traversal.keepsPort(now) ? 3 : 1);
    }

    private void end() {
        theirs = null;
        probeAt = Long.MAX_VALUE;
        endAt = Long.MAX_VALUE;
    }

    /** Takes an offer, its answer or the word to begin. */
    void received(Control control, long now) {
        switch (control.type()) {
            case Control.OFFER -> {
                if (!offering && now >= takeAt) {
                    takeAt = now + PAUSES[Math.min(taken, PAUSES.length - 1)] / 2;
                    taken++;
                    attempt = (int) Math.min(Integer.MAX_VALUE, Math.max(0, control.number()));
                    theirs = control;
                    ours = traversal.offer(Control.ACCEPT, attempt, attempt % 2 == 1 && !isHard(control), now);
                    probeAt = Long.MAX_VALUE;
                    endAt = now + OFFER_PATIENCE;
                    connection.tell(ours, now);
                }
            }
            case Control.ACCEPT -> {
                if (offering
                        && ours != null
                        && theirs == null
                        && control.number() == attempt
                        && endAt != Long.MAX_VALUE) {
                    theirs = control;
                    peerIsSymmetric = attempt % 2 == 0 ? isHard(control) : peerIsSymmetric;
                    connection.tell(Control.of(Control.GO, attempt, 0), now);
                    begin(now + (now - offeredAt) / 2);
                }
            }
            default -> {
                if (!offering && theirs != null && control.number() == attempt && probeAt == Long.MAX_VALUE) {
                    begin(now);
                }
            }
        }
    }

    private void begin(long at) {
        probeAt = at;
        endAt = at + (isGuessing() ? GUESSING : PROBING);
        guesses = 0;
    }

    private static boolean isHard(@Nullable Control side) {
        return side != null && side.detail() >> Byte.SIZE == NatType.SYMMETRIC.number();
    }

    /** Whether ports are tried at random: after a simple attempt has failed, and if that can succeed. */
    private boolean isGuessing() {
        return attempt % 2 == 1 && isHard(ours) != isHard(theirs) && firstTarget() != null;
    }

    private @Nullable InetSocketAddress firstTarget() {
        return theirs == null
                ? null
                : theirs.addresses().stream()
                        .filter(address -> address.getAddress() instanceof Inet4Address && Addresses.isGlobal(address))
                        .findFirst()
                        .orElse(null);
    }

    private void probe(long now) {
        InetSocketAddress first = firstTarget();
        if (first == null || !isGuessing()) {
            targets().forEach(connection::probe);
            probeAt = now + PROBE_EVERY;
        } else if (isHard(ours)) {
            for (int i = 0; i < SOCKETS; i++) {
                connection.probe(StandIn.ofSocket(Traversal.FIRST_SOCKET + i, first));
            }
            probeAt = now + SOCKETS_EVERY;
        } else if (guesses < GUESSES_MAX) {
            guesses++;
            int port = PORT_MIN + (int) Long.remainderUnsigned(context.randomLong(), PORTS);
            connection.probe(new InetSocketAddress(first.getAddress(), port));
            probeAt = now + GUESS_EVERY;
        } else {
            probeAt = endAt;
        }
    }

    /** Where the peer says that it may be, and the ports that its router is likely to give next. */
    private List<InetSocketAddress> targets() {
        if (theirs == null) {
            return List.of();
        }
        List<InetSocketAddress> targets = new ArrayList<>(theirs.addresses());
        int step = theirs.detail() & 0xff;
        List<InetSocketAddress> seen = theirs.addresses().stream()
                .filter(address -> address.getAddress() instanceof Inet4Address && Addresses.isGlobal(address))
                .toList();
        if (isHard(theirs) && step > 0 && seen.size() >= 2) {
            int last = Math.min(65_535, seen.get(1).getPort() + PREDICTED * step);
            for (int port = seen.get(0).getPort(); port <= last && targets.size() < TARGETS_MAX; port += step) {
                targets.add(new InetSocketAddress(seen.get(0).getAddress(), port));
            }
        }
        return targets;
    }
}
