package io.omerta.node.relay;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The books of a relay. Peers reserve; a route joins two that have both done so, and everything on it is counted for both.
 * Where there is no room, what carries nothing gives way: most routes are needed only until their ends have met.
 * Times are in nanoseconds from any beginning.
 */
public final class Relay {
    /** Peers that need a route use it every 15 seconds. */
    private static final long IDLE_NANOS = 40_000_000_000L;

    /** Two peers between which datagrams are carried. */
    public static final class Route {
        private final long id;
        private final PeerId first;
        private final PeerId second;
        private long usedAt;

        private Route(long id, PeerId first, PeerId second) {
            this.id = id;
            this.first = first;
            this.second = second;
        }

        public long id() {
            return id;
        }

        public PeerId first() {
            return first;
        }

        public PeerId second() {
            return second;
        }

        /** The other end, or null if a peer has no part in this route. */
        public @Nullable PeerId other(PeerId peer) {
            return peer.equals(first) ? second : peer.equals(second) ? first : null;
        }
    }

    /** A route that has ended. */
    public record Closed(Route route, Refusal reason) {}

    private final Map<PeerId, Account> accounts = new LinkedHashMap<>();
    private final Map<Long, Route> routes = new LinkedHashMap<>();

    /** Routes that gave way, and of which their ends do not know it yet. */
    private final List<Closed> displaced = new ArrayList<>();

    private RelayLimits limits;
    private long bytes;
    private long dropped;

    public Relay(RelayLimits limits) {
        this.limits = limits;
    }

    /** Keeps other limits from now on. What was carried so far counts against them. */
    public void limit(RelayLimits newLimits) {
        limits = newLimits;
    }

    public boolean isEnabled() {
        return limits.enabled();
    }

    /**
     * Takes a peer on, or gives the reason why not. A reservation that is not used up can be renewed in its last quarter; the
     * next one begins when it ends. A quarter of the room is left to guests, without whom nobody is reached.
     */
    public @Nullable Refusal reserve(PeerId peer, long now) {
        Account known = accounts.get(peer);
        if (limits.enabled() && (known == null || !known.resident) && !hasRoomForAResident()) {
            return Refusal.FULL;
        }
        Refusal refusal = admit(peer, now);
        Account account = accounts.get(peer);
        if (refusal == null && account != null) {
            account.resident = true;
        }
        return refusal;
    }

    /** The same for a guest, who gives way to others while nothing is carried for it. */
    public @Nullable Refusal admit(PeerId peer, long now) {
        if (!limits.enabled()) {
            return Refusal.OFF;
        }
        if (!accounts.containsKey(peer) && accounts.size() >= limits.peersMax() && !dismissGuest(now)) {
            return Refusal.FULL;
        }
        Account known = accounts.computeIfAbsent(peer, none -> new Account());
        if (known.until <= now) {
            known.begin(limits, now);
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

    private boolean hasRoomForAResident() {
        long residents =
                accounts.values().stream().filter(account -> account.resident).count();
        return residents < limits.peersMax() - limits.peersMax() / 4;
    }

    private boolean dismissGuest(long now) {
        Optional<Map.Entry<PeerId, Account>> idlest = accounts.entrySet().stream()
                .filter(entry -> !entry.getValue().resident && now - entry.getValue().usedAt >= IDLE_NANOS)
                .min(Comparator.comparingLong(entry -> entry.getValue().usedAt));
        idlest.ifPresent(guest -> {
            List.copyOf(guest.getValue().routes.values()).forEach(this::displace);
            accounts.remove(guest.getKey());
        });
        return idlest.isPresent();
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
        return own.routes.containsKey(wanted) || (hasRoom(own, now) && hasRoom(other, now)) ? null : Refusal.FULL;
    }

    private boolean hasRoom(Account account, long now) {
        return account.routes.size() < limits.routesPerPeer()
                || idlest(account, now).isPresent();
    }

    private Optional<Route> idlest(Account account, long now) {
        return account.routes.values().stream()
                .min(Comparator.comparingLong(route -> route.usedAt))
                .filter(route -> now - route.usedAt >= IDLE_NANOS);
    }

    /**
     * Joins two peers for which there is no {@link #refusal}.
     *
     * @param id number of a new route; not used if they are joined already
     */
    public Route join(PeerId asker, PeerId wanted, long id, long now) {
        Account own = Objects.requireNonNull(accounts.get(asker));
        Account other = Objects.requireNonNull(accounts.get(wanted));
        Route route = own.routes.get(wanted);
        if (route == null) {
            for (Account end : List.of(own, other)) {
                if (end.routes.size() >= limits.routesPerPeer()) {
                    idlest(end, now).ifPresent(this::displace);
                }
            }
            route = new Route(id, asker, wanted);
            routes.put(id, route);
            own.routes.put(wanted, route);
            other.routes.put(asker, route);
        }
        route.usedAt = now;
        own.usedAt = now;
        return route;
    }

    private void displace(Route route) {
        remove(route);
        displaced.add(new Closed(route, Refusal.FULL));
    }

    private void remove(Route route) {
        routes.remove(route.id);
        for (PeerId end : List.of(route.first, route.second)) {
            Account account = accounts.get(end);
            if (account != null) {
                account.routes.remove(route.other(end));
            }
        }
    }

    public @Nullable Route route(long id) {
        return routes.get(id);
    }

    /** Whether a datagram on a route is within the limits of both ends; counts it if so. */
    public boolean admits(Route route, int length, long now) {
        return admits(route, length, now, () -> true);
    }

    /** The same with a last condition, so that a datagram for which the uplink has no room costs no quota. */
    public boolean admits(Route route, int length, long now, BooleanSupplier uplink) {
        Account first = accounts.get(route.first);
        Account second = accounts.get(route.second);
        if (first == null
                || second == null
                || Math.min(first.bytesLeft(limits, now), second.bytesLeft(limits, now)) <= 0
                || !first.hasCredit(length, limits.bytesPerSecond(), now)
                || !second.hasCredit(length, limits.bytesPerSecond(), now)
                || !uplink.getAsBoolean()) {
            dropped++;
            return false;
        }
        first.spend(length, now);
        second.spend(length, now);
        route.usedAt = now;
        bytes += length;
        return true;
    }

    /** Ends what has no time or bytes left, and gives the routes that have ended since the last call. */
    public List<Closed> expire(long now) {
        List<Closed> closed = new ArrayList<>(displaced);
        displaced.clear();
        for (Route route : List.copyOf(routes.values())) {
            Refusal reason = refusal(route.first, route.second, now);
            if (reason != null) {
                remove(route);
                closed.add(new Closed(route, reason == Refusal.NOT_RESERVED ? Refusal.EXPIRED : reason));
            }
        }
        accounts.values().removeIf(account -> account.until <= now);
        return closed;
    }

    public RelayStatus status(long now) {
        List<RelayStatus.Client> clients = new ArrayList<>();
        accounts.forEach((peer, account) -> clients.add(new RelayStatus.Client(
                peer, account.routes.size(), account.bytesLeft(limits, now), account.until - now)));
        return new RelayStatus(limits, clients, routes.size(), bytes, dropped);
    }
}
