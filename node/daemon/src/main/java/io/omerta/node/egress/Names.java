package io.omerta.node.egress;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Looks up where names lead, waiting for the answer. */
@FunctionalInterface
public interface Names {
    /**
     * The IPv4 addresses of a name, as numbers; none if it has none or does not exist.
     *
     * @throws IOException if nobody could be asked
     */
    List<Integer> lookUp(String name) throws IOException;

    /**
     * Like {@link #lookUp}, but empty if the name does not exist, and an empty list if it has only other records.
     *
     * @throws IOException if nobody could be asked
     */
    default Optional<List<Integer>> find(String name) throws IOException {
        return Optional.of(lookUp(name)).filter(addresses -> !addresses.isEmpty());
    }

    /**
     * The whole message (RFC 1035) with which a server answers the question for a type of records.
     *
     * @throws IOException if nobody could be asked
     */
    default byte[] records(String name, int type) throws IOException {
        throw new IOException("only addresses are known here");
    }

    /** As this computer does it for all its programs. */
    static Names ofSystem() {
        return new SystemNames(InetAddress::getAllByName, LocalNames.OF_SYSTEM, LocalNames.SETTINGS, NameService.PORT);
    }

    /** By asking one server, and nobody else. */
    static Names askedOf(InetSocketAddress server) {
        return new NameServer(server);
    }
}
