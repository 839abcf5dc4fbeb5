package io.omerta.node.mesh.homes;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The addresses that each member can know. There is no directory: an address travels only in an invite, a command or a
 * connection. It is derived from those events, never from a node's own address book.
 */
final class KnownAddresses {
    private record Entry(Computer member, InetSocketAddress address) {}

    private final Internet internet;
    private final Map<Computer, Set<Entry>> known = new HashMap<>();

    KnownAddresses(Internet internet) {
        this.internet = internet;
    }

    private Set<Entry> of(Computer member) {
        Set<Entry> entries = known.computeIfAbsent(member, none -> new HashSet<>());
        member.addresses.forEach(address -> entries.add(new Entry(member, address)));
        return entries;
    }

    void invited(Computer joiner, Computer inviter) {
        of(joiner).addAll(of(inviter));
        toldPublicAddress(joiner, inviter);
    }

    void toldPublicAddress(Computer member, Computer other) {
        of(member).add(new Entry(other, other.publicAddress()));
    }

    /** Members that are connected tell each other all that they know. A NAT's address shows only in a call over IPv4. */
    void exchange(List<List<Computer>> connected) {
        for (int hop = 0; hop < internet.computers.size(); hop++) {
            for (List<Computer> pair : connected) {
                Computer from = pair.get(0);
                Computer to = pair.get(1);
                of(to).addAll(of(from));
                if (from.site != to.site
                        && to.site.ipv4
                        && of(from).contains(new Entry(to, to.publicAddress()))
                        && internet.canCall(from, to, to.publicAddress())) {
                    toldPublicAddress(to, from);
                }
            }
        }
    }

    boolean canFind(Computer caller, Computer target) {
        return caller == target
                || of(caller).stream()
                        .anyMatch(entry -> entry.member == target && internet.canCall(caller, target, entry.address));
    }
}
