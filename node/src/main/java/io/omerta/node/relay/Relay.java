package io.omerta.node.relay;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The books of a relay. Peers reserve; a route joins two that have both done so, and everything on it is counted for both.
 * Times are in nanoseconds from any beginning.
 */
public final class Relay {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Two peers between which datagrams are carried. */
    public record Route(long id, PeerId first, PeerId second) {
        /** The other end, or null if a peer has no part in this route. */
        public @Nullable PeerId other(PeerId peer) {
            return peer.equals(first) ? second : peer.equals(second) ? first : null;
        }
    }

    /** A route that has ended. */
    public record Closed(Route route, Refusal reason) {}

    private static final class Account {
        private long until;

        /** When the bytes of a renewal begin: at the end of what was renewed. */
        private long refillAt = Long.MAX_VALUE;

        private long bytesLeft;
        private double credit;
        private long creditAt;
        private int routes;

        Account(RelayLimits limits, int routes, long now) {
            this.routes = routes;
            this.until = now + limits.reservation().toNanos();
            this.bytesLeft = limits.bytesPerReservation();
            this.credit = limits.bytesPerSecond();
            this.creditAt = now;
        }

        void renew(RelayLimits limits) {
            refillAt = until;
            until += limits.reservation().toNanos();
        }

        long bytesLeft(RelayLimits limits, long now) {
            if (now >= refillAt) {
                refillAt = Long.MAX_VALUE;
                bytesLeft = limits.bytesPerReservation();
            }
            return bytesLeft;
        }

        boolean hasCredit(int bytes, long bytesPerSecond, long now) {
            credit = Math.min((double) bytesPerSecond, credit + (now - creditAt) * (bytesPerSecond / NANOS_PER_SECOND));
            creditAt = now;
            return credit >= bytes;
        }

        void spend(int bytes) {
            credit -= bytes;
            bytesLeft -= bytes;
        }
    }

    private final Map<PeerId, Account> accounts = new LinkedHashMap<>();
    private final Map<Long, Route> routes = new LinkedHashMap<>();
    private RelayLimits limits;
    private long bytes;
    private long dropped;

    public Relay(RelayLimits limits) {
        this.limits = limits;
    }

    /** Keeps other limits from now on. What a peer may have carried in all is as it was when it reserved. */
    public void limit(RelayLimits newLimits) {
        limits = newLimits;
    }

    public boolean isEnabled() {
        return limits.enabled();
    }

    /**
     * Takes a peer on, or gives the reason why not. A reservation that is not used up can be renewed in its last quarter; the
     * next one begins when it ends.
     */
    public @Nullable Refusal reserve(PeerId peer, long now) {
        if (!limits.enabled()) {
            return Refusal.OFF;
        }
        Account known = accounts.get(peer);
        if (known == null && accounts.size() >= limits.peersMax()) {
            return Refusal.FULL;
        }
        if (known == null || known.until <= now) {
            accounts.put(peer, new Account(limits, known == null ? 0 : known.routes, now));
            return null;
        }
        if (known.bytesLeft(limits, now) <= 0) {
            return Refusal.QUOTA;
        }
        if (known.until - now < limits.reservation().toNanos() / 4) {
            known.renew(limits);
        }
        return null;
    }

    /** How long a peer's reservation holds, 0 if it has none. */
    public long nanosLeft(PeerId peer, long now) {
        Account account = accounts.get(peer);
        return account == null ? 0 : Math.max(0, account.until - now);
    }

    /** Why two peers cannot be joined, or null if they can be. */
    public @Nullable Refusal refusal(PeerId asker, PeerId wanted, long now) {
        Account own = accounts.get(asker);
        Account other = accounts.get(wanted);
        if (!limits.enabled()) {
            return Refusal.OFF;
        }
        if (own == null || other == null || own.until <= now || other.until <= now || asker.equals(wanted)) {
            return Refusal.NOT_RESERVED;
        }
        if (own.bytesLeft(limits, now) <= 0 || other.bytesLeft(limits, now) <= 0) {
            return Refusal.QUOTA;
        }
        boolean room = own.routes < limits.routesPerPeer() && other.routes < limits.routesPerPeer();
        return room || find(asker, wanted) != null ? null : Refusal.FULL;
    }

    /**
     * Joins two peers for which there is no {@link #refusal}.
     *
     * @param id number of a new route; not used if they are joined already
     */
    public Route join(PeerId asker, PeerId wanted, long id) {
        Route known = find(asker, wanted);
        if (known != null) {
            return known;
        }
        Route route = new Route(id, asker, wanted);
        routes.put(id, route);
        count(route, 1);
        return route;
    }

    private @Nullable Route find(PeerId one, PeerId other) {
        for (Route route : routes.values()) {
            PeerId end = route.other(one);
            if (end != null && end.equals(other)) {
                return route;
            }
        }
        return null;
    }

    private void count(Route route, int change) {
        for (PeerId end : List.of(route.first, route.second)) {
            Account account = accounts.get(end);
            if (account != null) {
                account.routes += change;
            }
        }
    }

    public @Nullable Route route(long id) {
        return routes.get(id);
    }

    /** Whether a datagram on a route is within the limits of both ends; counts it if so. */
    public boolean admits(Route route, int length, long now) {
        Account first = accounts.get(route.first);
        Account second = accounts.get(route.second);
        if (first == null
                || second == null
                || Math.min(first.bytesLeft(limits, now), second.bytesLeft(limits, now)) <= 0
                || !first.hasCredit(length, limits.bytesPerSecond(), now)
                || !second.hasCredit(length, limits.bytesPerSecond(), now)) {
            dropped++;
            return false;
        }
        first.spend(length);
        second.spend(length);
        bytes += length;
        return true;
    }

    /** Ends what has no time or bytes left, and gives the routes that ended with it. */
    public List<Closed> expire(long now) {
        List<Closed> closed = new ArrayList<>();
        for (Iterator<Route> i = routes.values().iterator(); i.hasNext(); ) {
            Route route = i.next();
            Refusal reason = refusal(route.first, route.second, now);
            if (reason != null) {
                i.remove();
                count(route, -1);
                closed.add(new Closed(route, reason == Refusal.NOT_RESERVED ? Refusal.EXPIRED : reason));
            }
        }
        accounts.values().removeIf(account -> account.until <= now);
        return closed;
    }

    public RelayStatus status(long now) {
        List<RelayStatus.Client> clients = new ArrayList<>();
        accounts.forEach((peer, account) -> clients.add(
                new RelayStatus.Client(peer, account.routes, account.bytesLeft(limits, now), account.until - now)));
        return new RelayStatus(limits, clients, routes.size(), bytes, dropped);
    }
}
