package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where this node is, as others see it. Of each family of addresses that counts which is reported from most networks, and by
 * most peers if there are several; one peer alone is believed only as long as no other says anything.
 */
final class OwnAddresses {
    private static final int OBSERVERS_MAX = 32;
    private static final long LIFETIME_NANOS = 120_000_000_000L;

    private record Observer(PeerId peer, boolean ipv4) {}

    private record Report(InetSocketAddress address, ByteBuffer network, long at) {}

    private final List<InetSocketAddress> advertised;
    private final Map<Observer, Report> reports = new LinkedHashMap<>();

    /** By whether it is of IPv4. */
    private final Map<Boolean, InetSocketAddress> chosen = new HashMap<>();

    private List<InetSocketAddress> mapped = List.of();
    private List<InetSocketAddress> local = List.of();
    private @Nullable InetSocketAddress guessed;
    private long guessedAt;

    OwnAddresses(List<InetSocketAddress> advertised) {
        this.advertised = advertised;
    }

    /** Keeps the first of each family. With it, members in one LAN find each other without a relay or hairpinning. */
    void setLocal(List<InetSocketAddress> addresses) {
        local = Stream.of(true, false)
                .flatMap(ipv4 -> addresses.stream()
                        .filter(address -> address.getAddress() instanceof Inet4Address == ipv4
                                && !address.getAddress().isLoopbackAddress())
                        .limit(1))
                .toList();
    }

    void mapped(List<InetSocketAddress> addresses) {
        mapped = List.copyOf(addresses);
    }

    /** @param from where the peer is that sees this node at an address */
    void observed(PeerId by, InetSocketAddress from, InetSocketAddress address, long now) {
        Observer observer = new Observer(by, address.getAddress() instanceof Inet4Address);
        reports.remove(observer);
        // Old reports end with new ones: a node that hears nothing has no better address than the last.
        reports.values().removeIf(report -> now - report.at > LIFETIME_NANOS);
        reports.put(observer, new Report(address, Addresses.prefix(from), now));
        if (reports.size() > OBSERVERS_MAX) {
            forgetOne();
        }
        guessed = now - guessedAt > LIFETIME_NANOS ? null : guessed;
        choose(true);
        choose(false);
    }

    /** TCP shows only the public IP address, at which the node's own port may be forwarded. A guess holds while peers repeat it. */
    void observedOverTcp(InetSocketAddress seen, long now) {
        if (!local.isEmpty() && seen.getAddress() instanceof Inet4Address && Addresses.isGlobal(seen)) {
            InetSocketAddress guess =
                    new InetSocketAddress(seen.getAddress(), local.get(0).getPort());
            if (guessed == null || guessed.equals(guess) || now - guessedAt > LIFETIME_NANOS) {
                guessed = guess;
                guessedAt = now;
            }
        }
    }

    /** The oldest report of the network with most: names are free. */
    private void forgetOne() {
        Map<ByteBuffer, Integer> counts = new HashMap<>();
        reports.values().forEach(report -> counts.merge(report.network, 1, Integer::sum));
        int most = Collections.max(counts.values());
        reports.entrySet().stream()
                .filter(entry -> counts.getOrDefault(entry.getValue().network, 0) == most)
                .findFirst()
                .ifPresent(entry -> reports.remove(entry.getKey()));
    }

    /** What to tell others: one observed and one local address of each family, and those that were configured or mapped. */
    List<InetSocketAddress> toAnnounce() {
        return Stream.of(
                        advertised.stream(),
                        mapped.stream(),
                        Stream.of(true, false).map(chosen::get),
                        Stream.ofNullable(guessed),
                        local.stream())
                .flatMap(each -> each)
                .filter(Objects::nonNull)
                .distinct()
                .limit(Announcement.ADDRESSES_MAX)
                .toList();
    }

    /** Each change is told to the whole network, so the address stays as long as no other is better. */
    private void choose(boolean ipv4) {
        Map<InetSocketAddress, List<ByteBuffer>> voices = new LinkedHashMap<>();
        reports.forEach((observer, report) -> {
            if (observer.ipv4 == ipv4) {
                voices.computeIfAbsent(report.address, none -> new ArrayList<>())
                        .add(report.network);
            }
        });
        Comparator<InetSocketAddress> bySupport = Comparator.comparing(
                address -> voices.getOrDefault(address, List.of()),
                Comparator.<List<ByteBuffer>>comparingInt(networks -> new HashSet<>(networks).size())
                        .thenComparingInt(List::size));
        InetSocketAddress best = voices.keySet().stream().max(bySupport).orElse(null);
        InetSocketAddress before = chosen.get(ipv4);
        if (best == null) {
            chosen.remove(ipv4);
        } else if (before == null || (bySupport.compare(best, before) > 0 && !isOneOfMany(before, voices))) {
            chosen.put(ipv4, best);
        }
    }

    /** Whether each peer sees another port of the same router: then one is as good as another, also one that is over. */
    private static boolean isOneOfMany(InetSocketAddress address, Map<InetSocketAddress, List<ByteBuffer>> voices) {
        return voices.size() > 1
                && voices.values().stream().allMatch(networks -> networks.size() == 1)
                && voices.keySet().stream().anyMatch(seen -> seen.getAddress().equals(address.getAddress()));
    }
}
