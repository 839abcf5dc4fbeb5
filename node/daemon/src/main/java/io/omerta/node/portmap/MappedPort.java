package io.omerta.node.portmap;

import io.omerta.node.portmap.MappingProtocol.Lease;
import io.omerta.node.portmap.MappingProtocol.Transport;
import io.omerta.node.portmap.PortMapping.State;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The mappings of one local port at one gateway: which protocol to use, when to renew, and what to report. Has no clock or thread. */
final class MappedPort {
    /** Far shorter than a lease, because routers lose their mappings when they restart, and change their address. */
    private static final long REFRESH_SECONDS = 60;

    private static final long REFRESH_SECONDS_MIN = 4;

    private record Grant(MappingProtocol protocol, int port) {}

    private final Gateway gateway;
    private final int port;
    private final boolean tcp;
    private final Requests requests = new Requests();
    private final List<MappingProtocol> protocols;
    private @Nullable Grant grant;
    private PortMapping status = PortMapping.PENDING;
    private int failures;

    MappedPort(Gateway gateway, int port, boolean tcp, byte[] nonce) {
        this.gateway = gateway;
        this.port = port;
        this.tcp = tcp;
        this.protocols = List.of(
                new Pcp(gateway, port, nonce, requests),
                new NatPmp(gateway, port, requests),
                new Upnp(gateway, port, requests));
    }

    Gateway gateway() {
        return gateway;
    }

    PortMapping status() {
        return status;
    }

    /** Creates or renews the mappings, and returns when to do so again. */
    Duration refresh(BooleanSupplier cancelled) {
        List<MappingProtocol> order = new ArrayList<>(protocols);
        if (grant != null) {
            order.remove(grant.protocol());
            order.add(0, grant.protocol());
        }
        MappingException failure = MappingException.noAnswer();
        for (MappingProtocol protocol : order) {
            if (cancelled.getAsBoolean()) {
                break;
            }
            try {
                Lease udp = mapUdp(protocol, cancelled);
                Optional<Lease> tcpLease =
                        tcp && !cancelled.getAsBoolean() ? mapTcp(protocol, udp.port(), cancelled) : Optional.empty();
                status = granted(protocol, udp, tcpLease.isPresent());
                failures = 0;
                return bounded(Math.min(udp.seconds(), tcpLease.orElse(udp).seconds()) / 2);
            } catch (MappingException e) {
                failure = e.saysMoreThan(failure) ? e : failure;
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

    private Lease mapUdp(MappingProtocol protocol, BooleanSupplier cancelled) throws MappingException {
        Grant before = grant;
        Lease udp = protocol.map(Transport.UDP, before == null ? port : before.port(), cancelled);
        if (udp.port() == 0 || udp.seconds() == 0 || !Addresses.isUnicast(udp.address())) {
            release(protocol, Transport.UDP);
            throw udp.address().isAnyLocalAddress()
                    ? MappingException.noPublicAddress()
                    : MappingException.refused(
                            protocol.name(), "it grants the unusable " + text(udp) + " for " + udp.seconds() + " s");
        }
        if (before != null && before.port() != udp.port()) {
            release(before.protocol(), Transport.TCP);
        }
        grant = new Grant(protocol, udp.port());
        return udp;
    }

    /** Peers try TCP at the number of the UDP port, so any other is of no use. */
    private Optional<Lease> mapTcp(MappingProtocol protocol, int external, BooleanSupplier cancelled) {
        try {
            Lease lease = protocol.map(Transport.TCP, external, cancelled);
            if (lease.port() == external && lease.seconds() > 0) {
                return Optional.of(lease);
            }
            release(protocol, Transport.TCP);
            return Optional.empty();
        } catch (MappingException refused) {
            return Optional.empty();
        }
    }

    private PortMapping granted(MappingProtocol protocol, Lease udp, boolean withTcp) {
        String transports = withTcp ? "UDP and TCP" : "UDP only";
        String forwards =
                "forwards " + text(udp) + " to port " + port + " (" + transports + ", by " + protocol.name() + ")";
        if (Addresses.isPrivate(udp.address())) {
            // The mapping is kept: with it, a port forwarded on the outer router reaches this computer.
            return failed(State.DOUBLE_NAT, forwards + ", but that address is behind another NAT (double NAT)");
        }
        String doubt = ", but does not list it: perhaps it accepts the mapping but does not keep it";
        return new PortMapping(
                State.MAPPED,
                Optional.of(new InetSocketAddress(udp.address(), udp.port())),
                router() + forwards + (udp.denied() ? doubt : ""),
                udp.denied() ? "if no member can connect, forward the port by hand" : "");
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

    /** Releases whatever was asked for. Returns a warning if the router may still forward a port. */
    Optional<PortMapping> release() {
        List<String> kept = requests.release(any -> true);
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(new PortMapping(
                        State.REFUSED,
                        Optional.empty(),
                        router() + "did not confirm the release of " + String.join(" and ", kept),
                        "check its list of port mappings"));
    }

    /** What the router does not confirm is tried again at the stop. */
    private void release(MappingProtocol protocol, Transport transport) {
        requests.release(request -> request.protocol().equals(protocol) && request.transport() == transport);
    }
}
