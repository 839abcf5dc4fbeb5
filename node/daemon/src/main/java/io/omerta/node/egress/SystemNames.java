package io.omerta.node.egress;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Names as this computer has them. Java looks up nothing but addresses, and does not tell a name that is not there from a server
 * that is not: the rest is asked of the servers that the computer is set to.
 *
 * @param system gives addresses as the computer's programs get them
 * @param settings as {@code /etc/resolv.conf}; read each time, since it changes with the network
 * @param port of the servers
 */
record SystemNames(Resolver system, LocalNames local, Path settings, int port) implements Names {
    private static final int SERVERS_MAX = 3;

    /** As {@link InetAddress#getAllByName}. */
    interface Resolver {
        InetAddress[] addresses(String name) throws UnknownHostException;
    }

    private interface Question<T> {
        T askOf(NameServer server) throws IOException;
    }

    @Override
    public List<Integer> lookUp(String name) throws IOException {
        return find(name).orElse(List.of());
    }

    @Override
    public Optional<List<Integer>> find(String name) throws IOException {
        // With its final dot, a public name is not tried under the search domains, where it would find the home's
        // names.
        String asked = local.read().test(name) ? name : name + ".";
        try {
            return Optional.of(Arrays.stream(system.addresses(asked))
                    .map(InetAddress::getAddress)
                    .filter(octets -> octets.length == Integer.BYTES)
                    .map(Addressing::number)
                    .toList());
        } catch (UnknownHostException noneOrNobody) {
            // Many servers refuse a name of one word.
            return name.contains(".") ? ask(server -> server.find(name)) : Optional.empty();
        }
    }

    @Override
    public byte[] records(String name, int type) throws IOException {
        return ask(server -> server.records(name, type));
    }

    private <T> T ask(Question<T> question) throws IOException {
        IOException last = new IOException(settings + " names no server");
        for (NameServer server : servers()) {
            try {
                return question.askOf(server);
            } catch (IOException failed) {
                last = failed;
            }
        }
        throw last;
    }

    private List<NameServer> servers() throws IOException {
        try {
            return Files.readAllLines(settings, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.strip().split("[\\s#;]+", -1))
                    .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                    .map(words -> words[1])
                    .filter(word -> NetUtil.isValidIpV4Address(word) || NetUtil.isValidIpV6Address(word))
                    .limit(SERVERS_MAX)
                    .map(word -> new InetSocketAddress(word, port))
                    .filter(address -> !address.isUnresolved())
                    .map(NameServer::new)
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
