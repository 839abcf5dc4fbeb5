package io.omerta.node.udp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The addresses of this machine, to notice that it has moved to another network. */
final class LocalAddresses {
    /** Bridges of container engines and hypervisors, which other computers cannot reach. */
    private static final Pattern BRIDGE =
            Pattern.compile("(docker|br-|virbr|veth|lxcbr|lxdbr|cni|podman|vboxnet|vmnet).*");

    /** Documentation addresses (RFC 5737 and 3849), to which only a default route leads. */
    private static final List<String> ELSEWHERE = List.of("192.0.2.255", "2001:db8:ffff::1");

    private static final int INVITED_MAX = 6;

    private Set<String> last = read(Set.of());

    /** Whether they are others than at the last call. */
    boolean haveChanged() {
        Set<String> now = read(last);
        boolean changed = !now.equals(last);
        last = now;
        return changed;
    }

    /** The addresses at which others may reach a port of this computer, those of the default route's interface first. */
    static List<InetSocketAddress> withPort(InetSocketAddress bound) {
        return ordered(bound, true);
    }

    /** The few of them that are worth a place in an invite. */
    static List<InetSocketAddress> forInvite(InetSocketAddress bound) {
        return ordered(bound, false).stream().limit(INVITED_MAX).toList();
    }

    private static List<InetSocketAddress> ordered(InetSocketAddress bound, boolean withBridges) {
        if (!bound.getAddress().isAnyLocalAddress()) {
            return List.of(bound);
        }
        List<InetAddress> sources =
                ELSEWHERE.stream().flatMap(LocalAddresses::sourceFor).toList();
        List<InetAddress> main = new ArrayList<>();
        List<InetAddress> others = new ArrayList<>();
        List<InetAddress> bridges = new ArrayList<>();
        try {
            for (NetworkInterface nic : NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList()) {
                if (nic.inetAddresses().anyMatch(sources::contains)) {
                    nic.inetAddresses().forEach(main::add);
                } else if (!BRIDGE.matcher(nic.getName()).matches()) {
                    nic.inetAddresses().forEach(others::add);
                } else if (withBridges) {
                    nic.inetAddresses().forEach(bridges::add);
                }
            }
        } catch (SocketException e) {
            // As below: the next look tells.
        }
        return Stream.of(sources, main, others, bridges)
                .flatMap(List::stream)
                .filter(address ->
                        !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress())
                .distinct()
                .map(address -> new InetSocketAddress(address, bound.getPort()))
                .toList();
    }

    /** Connecting a UDP socket looks up the route and sends nothing. */
    private static Stream<InetAddress> sourceFor(String destination) {
        try (DatagramChannel socket = DatagramChannel.open()) {
            socket.connect(new InetSocketAddress(destination, 9));
            return Stream.of(((InetSocketAddress) socket.getLocalAddress()).getAddress());
        } catch (IOException | UnsupportedAddressTypeException noRoute) {
            return Stream.empty();
        }
    }

    private static Set<String> read(Set<String> otherwise) {
        Set<String> addresses = new TreeSet<>();
        try {
            for (NetworkInterface card : (Iterable<NetworkInterface>) NetworkInterface.networkInterfaces()::iterator) {
                for (InterfaceAddress address : card.getInterfaceAddresses()) {
                    addresses.add(card.getName() + " " + address);
                }
            }
            return addresses;
        } catch (SocketException e) {
            return otherwise; // an interface went away meanwhile: the next look tells
        }
    }
}
