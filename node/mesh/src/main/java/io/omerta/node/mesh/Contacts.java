package io.omerta.node.mesh;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;

/** To whom this node may have sent something, so that routers let in what comes from there; the latest few thousand. */
final class Contacts {
    private static final int COUNT_MAX = 4096;

    private final Set<InetAddress> hosts = new LinkedHashSet<>();
    private final Set<InetSocketAddress> ports = new LinkedHashSet<>();

    void add(InetSocketAddress address) {
        addLast(hosts, address.getAddress());
        addLast(ports, address);
    }

    private static <T> void addLast(Set<T> all, T added) {
        all.remove(added);
        all.add(added);
        if (all.size() > COUNT_MAX) {
            all.remove(all.iterator().next());
        }
    }

    boolean hasHost(InetSocketAddress address) {
        return hosts.contains(address.getAddress());
    }

    boolean hasPort(InetSocketAddress address) {
        return ports.contains(address);
    }
}
