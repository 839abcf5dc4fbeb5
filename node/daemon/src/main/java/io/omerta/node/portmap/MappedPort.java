package io.omerta.node.portmap;

import io.omerta.node.portmap.MappingProtocol.Lease;
import io.omerta.node.portmap.MappingProtocol.Transport;
import io.omerta.node.portmap.PortMapping.State;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The mappings of one local port at one gateway: which protocol to use, when to renew, and what to report. Has no clock or thread. */
final class MappedPort {
    /** Far shorter than a lease, because routers lose their mappings when they restart, and change their address. */
    private static final long REFRESH_SECONDS = 60;

    private static final long REFRESH_SECONDS_MIN = 4;

    private final Gateway gateway;
    private final int port;
    private final boolean tcp;
    private final byte[] nonce;
    private final Map<Transport, Lease> leases = new EnumMap<>(Transport.class);
    private @Nullable MappingProtocol granting;
    private PortMapping status = PortMapping.PENDING;
    private int failures;

    MappedPort(Gateway gateway, int port, boolean tcp, byte[] nonce) {
        this.gateway = gateway;
        this.port = port;
        this.tcp = tcp;
        this.nonce = nonce;
    }

    Gateway gateway() {
        return gateway;
    }

    PortMapping status() {
        return status;
    }

    /** Creates or renews the mappings, and returns when to do so again. */
    Duration refresh(BooleanSupplier cancelled) {
        List<MappingProtocol> protocols = new ArrayList<>(
                List.of(new Pcp(gateway, port, nonce), new NatPmp(gateway, port), new Upnp(gateway, port)));
        if (granting != null) {
            protocols.add(0, granting);
        }
        MappingException failure = MappingException.noAnswer();
        for (MappingProtocol protocol : protocols) {
            if (cancelled.getAsBoolean()) {
                break;
            }
            try {
                status = granted(protocol, map(protocol));
                failures = 0;
                long shortest =
                        leases.values().stream().mapToLong(Lease::seconds).min().orElseThrow();
                return bounded(shortest / 2);
            } catch (MappingException e) {
                failure = e.state.compareTo(failure.state) > 0 ? e : failure;
            }
        }
        // One failed renewal is no reason to withdraw an address.
        if (failures > 0 || status.state() != State.MAPPED) {
            status = failed(failure.state, String.valueOf(failure.getMessage()));
        }
        failures = Math.min(failures + 1, Byte.SIZE);
        return bounded(2L << failures);
    }

    private static Duration bounded(long seconds) {
        return Duration.ofSeconds(Math.max(REFRESH_SECONDS_MIN, Math.min(REFRESH_SECONDS, seconds)));
    }

    private Lease map(MappingProtocol protocol) throws MappingException {
        Lease before = leases.get(Transport.UDP);
        Lease udp = protocol.map(Transport.UDP, before == null ? port : before.port());
        if (udp.port() == 0 || udp.seconds() == 0 || !isUnicast(udp.address())) {
            release(protocol, Transport.UDP, udp);
            throw udp.address().isAnyLocalAddress()
                    ? MappingException.noPublicAddress()
                    : MappingException.refused(
                            protocol.name(), "it grants the unusable " + text(udp) + " for " + udp.seconds() + " s");
        }
        Lease tcpBefore = leases.get(Transport.TCP);
        if (tcpBefore != null && granting != null && tcpBefore.port() != udp.port()) {
            release(granting, Transport.TCP, tcpBefore);
            leases.remove(Transport.TCP);
        }
        granting = protocol;
        leases.put(Transport.UDP, udp);
        return udp;
    }

    /** Peers try TCP at the number of the UDP port, so any other is of no use. */
    private boolean mapTcp(MappingProtocol protocol, int external) {
        try {
            Lease lease = protocol.map(Transport.TCP, external);
            if (lease.port() == external && lease.seconds() > 0) {
                leases.put(Transport.TCP, lease);
                return true;
            }
            release(protocol, Transport.TCP, lease);
            return false;
        } catch (MappingException refused) {
            return false;
        }
    }

    private PortMapping granted(MappingProtocol protocol, Lease udp) {
        String transports = tcp && mapTcp(protocol, udp.port()) ? "UDP and TCP" : "UDP only";
        String forwards =
                "forwards " + text(udp) + " to port " + port + " (" + transports + ", by " + protocol.name() + ")";
        // The mapping is kept: with it, a port forwarded on the outer router reaches this computer.
        return isPrivate(udp.address())
                ? failed(State.DOUBLE_NAT, forwards + ", but that address is behind another NAT (double NAT)")
                : new PortMapping(
                        State.MAPPED,
                        Optional.of(new InetSocketAddress(udp.address(), udp.port())),
                        router() + forwards,
                        "");
    }

    private PortMapping failed(State state, String what) {
        String remedy = state == State.DOUBLE_NAT
                ? "forward the port on the outer router too, ask your ISP for a public IPv4 address, or let another member invite"
                : "allow UPnP or NAT-PMP in its settings, or forward UDP and TCP port " + port + " to "
                        + gateway.localAddress().getHostAddress() + " there";
        return new PortMapping(state, Optional.empty(), router() + what, remedy);
    }

    private String router() {
        return "the router " + gateway.address().getHostAddress() + " ";
    }

    private static String text(Lease lease) {
        return lease.address().getHostAddress() + ":" + lease.port();
    }

    private static boolean isUnicast(InetAddress address) {
        int first = Byte.toUnsignedInt(address.getAddress()[0]);
        return address instanceof Inet4Address && first != 0 && first < 224 && !address.isLoopbackAddress();
    }

    /** Also 100.64.0.0/10 of carrier-grade NAT and 192.0.0.0/24 of DS-Lite. */
    private static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || (bytes[0] == 100 && (bytes[1] & 0xc0) == 64)
                || (bytes[0] == (byte) 192 && bytes[1] == 0 && bytes[2] == 0);
    }

    /** Returns a warning if the router may still forward a port. */
    Optional<PortMapping> release() {
        List<String> kept = new ArrayList<>();
        leases.forEach((transport, lease) -> {
            if (granting != null && !release(granting, transport, lease)) {
                kept.add(transport + " port " + lease.port());
            }
        });
        leases.clear();
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(new PortMapping(
                        State.REFUSED,
                        Optional.empty(),
                        router() + "did not confirm the release of " + String.join(" and ", kept),
                        "check its list of port mappings"));
    }

    private static boolean release(MappingProtocol protocol, Transport transport, Lease lease) {
        try {
            protocol.release(transport, lease);
            return true;
        } catch (MappingException e) {
            return false;
        }
    }
}
