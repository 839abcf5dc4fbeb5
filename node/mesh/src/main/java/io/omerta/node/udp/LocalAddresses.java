package io.omerta.node.udp;

import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The addresses of this machine, to notice that it has moved to another network. */
final class LocalAddresses {
    private Set<String> last = read(Set.of());

    /** Whether they are others than at the last call. */
    boolean haveChanged() {
        Set<String> now = read(last);
        boolean changed = !now.equals(last);
        last = now;
        return changed;
    }

    /** The addresses at which others may reach a port of this machine, those of its own network included. */
    static List<InetSocketAddress> withPort(InetSocketAddress bound) {
        if (!bound.getAddress().isAnyLocalAddress()) {
            return List.of(bound);
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        try {
            for (NetworkInterface card : (Iterable<NetworkInterface>) NetworkInterface.networkInterfaces()::iterator) {
                card.inetAddresses()
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .forEach(address -> addresses.add(new InetSocketAddress(address, bound.getPort())));
            }
        } catch (SocketException e) {
            // As below: the next look tells.
        }
        return addresses;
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
