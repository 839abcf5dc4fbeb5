package io.omerta.node.mesh.homes;

import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A home, office or server with its router. No router does hairpinning, and all homes use the same private subnet. */
final class Site {
    private static final long MAPPING_NANOS = 30 * Internet.SECOND;

    enum Nat {
        NONE,
        FULL_CONE,
        RESTRICTED,
        PORT_PRESERVING,
        RENUMBERING,
        SYMMETRIC
    }

    /** What the router forwards to the site's first computer. */
    enum Forwarding {
        NOTHING,
        UDP,
        UDP_AND_TCP
    }

    final int number;
    final Nat nat;
    Forwarding forwarding = Forwarding.NOTHING;
    boolean ipv4 = true;
    boolean ipv6;
    boolean blocksUdp;

    /** Whether its address is in one /24 with other such sites, as with one provider in one town. */
    boolean sharesSubnet;

    /** How often its public addresses have changed. */
    int epoch;

    int computers;
    private final Map<List<Object>, Integer> ports = new HashMap<>();
    private final Map<Integer, InetSocketAddress> insides = new HashMap<>();
    private final Map<List<Object>, Long> sentAt = new HashMap<>();

    Site(int number, Nat nat) {
        this.number = number;
        this.nat = nat;
    }

    static InetSocketAddress address(String ip) {
        return new InetSocketAddress(ip, Internet.PORT);
    }

    InetSocketAddress outside() {
        return address("8.0." + (sharesSubnet ? 0 : number) + "." + (20 * number + epoch % 20));
    }

    /** The addresses of its computers, which are numbered from 1. */
    List<InetSocketAddress> addresses(int computer) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        if (ipv4) {
            addresses.add(nat == Nat.NONE ? outside() : address("192.168.1." + computer));
        }
        if (ipv6) {
            addresses.add(address("2001:db8:" + number + ":" + epoch + "::" + computer));
        }
        return addresses;
    }

    void renumber() {
        epoch++;
        ports.clear();
        insides.clear();
        sentAt.clear();
    }

    /** The source with which a datagram leaves. */
    InetSocketAddress out(InetSocketAddress inside, InetSocketAddress to, long now, Random random) {
        InetSocketAddress source = inside;
        if (nat != Nat.NONE && inside.getAddress() instanceof Inet4Address) {
            int port = inside.equals(forwarded(outside(), false))
                    ? Internet.PORT
                    : ports.computeIfAbsent(
                            nat == Nat.SYMMETRIC ? List.of(inside, to) : List.of(inside),
                            key -> freePort(inside, random));
            insides.put(port, inside);
            source = new InetSocketAddress(outside().getAddress(), port);
        }
        sentAt.put(filter(source, to), now);
        return source;
    }

    private int freePort(InetSocketAddress inside, Random random) {
        int port = nat == Nat.SYMMETRIC || nat == Nat.RENUMBERING ? 0 : inside.getPort();
        while (port < 1024
                || insides.containsKey(port)
                || (port == Internet.PORT && forwarding != Forwarding.NOTHING)) {
            port = random.nextInt(65_536);
        }
        return port;
    }

    private List<Object> filter(InetSocketAddress own, InetSocketAddress other) {
        return switch (own.getAddress() instanceof Inet4Address ? nat : Nat.PORT_PRESERVING) {
            case FULL_CONE -> List.of(own);
            case RESTRICTED -> List.of(own, other.getAddress());
            default -> List.of(own, other);
        };
    }

    /** Where unsolicited traffic goes, or null. */
    @Nullable
    InetSocketAddress forwarded(InetSocketAddress to, boolean tcp) {
        if (nat == Nat.NONE) {
            return to;
        }
        boolean isOpen = tcp ? forwarding == Forwarding.UDP_AND_TCP : forwarding != Forwarding.NOTHING;
        return isOpen && ipv4 && to.equals(outside()) ? addresses(1).get(0) : null;
    }

    /** Where a datagram goes, or null. */
    @Nullable
    InetSocketAddress in(InetSocketAddress from, InetSocketAddress to, long now) {
        Long last = sentAt.get(filter(to, from));
        if (nat == Nat.NONE || last == null || now - last > MAPPING_NANOS) {
            return forwarded(to, false);
        }
        return to.getAddress() instanceof Inet4Address ? insides.get(to.getPort()) : to;
    }

    @Override
    public String toString() {
        return "site " + number + " (" + nat + ", forwards " + forwarding + (ipv4 ? ", IPv4" : "")
                + (ipv6 ? ", IPv6" : "") + (blocksUdp ? ", no UDP" : "") + ")";
    }
}
