package io.omerta.node.identity;

import io.netty.util.NetUtil;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A peer to begin with, as text {@code peer@host:port}. The peer is known by its whole id, by its short one, or not at all:
 * then whoever answers there and is a member of the network is believed.
 *
 * @param peer 64 or 16 lower-case hexadecimal digits, or empty
 * @param host name or address; an IPv6 address without brackets
 * @param port from 1 to 65535
 */
public record BootstrapPeer(String peer, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?:([0-9a-fA-F]+)@)?(?:\\[([0-9a-fA-F:.%\\w]+)]|([^\\[\\]@:/\\s]+)):([0-9]{1,5})");
    private static final int PORT_MAX = 65535;
    private static final int INHERITED_MEMBERS = 3;
    private static final int INHERITED_ADDRESSES = 4;

    public BootstrapPeer {
        if (!peer.isEmpty() && peer.length() != 2 * PeerId.BYTES && !ShortPeerId.isWellFormed(peer)) {
            throw new IllegalArgumentException("a peer id has 64 or 16 hexadecimal digits, but was \"" + peer + "\"");
        }
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("a port is from 1 to " + PORT_MAX + ", but was " + port);
        }
    }

    /**
     * Reads the text of a peer.
     *
     * @throws IllegalArgumentException if it is not of the form; the message says what is expected
     */
    public static BootstrapPeer parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "a bootstrap peer is written peer@host:port or host:port, but was \"" + text + "\"");
        }
        String peer = matcher.group(1) == null ? "" : matcher.group(1).toLowerCase(Locale.ROOT);
        String host = matcher.group(2) == null ? matcher.group(3) : matcher.group(2);
        return new BootstrapPeer(peer, host, Integer.parseInt(matcher.group(4)));
    }

    /** The same for a text that may lack the port. */
    public static BootstrapPeer parse(String text, int defaultPort) {
        String bare = text.strip();
        if (NetUtil.isValidIpV6Address(bare) && !bare.startsWith("[")) {
            return new BootstrapPeer("", bare, defaultPort);
        }
        return parse(bare.contains(":") && !bare.endsWith("]") ? bare : bare + ":" + defaultPort);
    }

    /**
     * The inviter's entries, then those of other members. Two homes may use one private address, and older versions keep only the last
     * entry for an address, so another member's entry precedes an own one that it would displace.
     */
    public static List<BootstrapPeer> forInvite(List<BootstrapPeer> own, List<BootstrapPeer> others) {
        Stream<BootstrapPeer> first = own.stream()
                .flatMap(entry -> Stream.concat(
                        others.stream().filter(other -> other.address().equals(entry.address())), Stream.of(entry)));
        return Stream.concat(first, others.stream()).distinct().toList();
    }

    /**
     * What an inviter without a public neighbour passes on of its own bootstrap peers, which a newcomer may reach although it does not.
     * They get short ids, so that none is taken for the inviter. The last ones are kept, being closest to the founder.
     */
    public static List<BootstrapPeer> inherited(List<BootstrapPeer> bootstrap, PeerId inviter) {
        Map<String, List<BootstrapPeer>> byMember = bootstrap.stream()
                .filter(entry -> !entry.admits(inviter) && !entry.isLoopback())
                .map(entry -> new BootstrapPeer(entry.shortId(), entry.host, entry.port))
                .collect(Collectors.groupingBy(BootstrapPeer::peer, LinkedHashMap::new, Collectors.toList()));
        return byMember.values().stream()
                .skip(Math.max(0, byMember.size() - INHERITED_MEMBERS))
                .flatMap(entries -> entries.stream().limit(INHERITED_ADDRESSES))
                .toList();
    }

    private String shortId() {
        return ShortPeerId.isWellFormed(peer)
                ? peer
                : ShortPeerId.of(PeerId.of(HexFormat.of().parseHex(peer))).hex();
    }

    /** As {@code host:port}. */
    public String address() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** The address if the host is written as one; no name is looked up. */
    public Optional<InetSocketAddress> literal() {
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(host))
                .map(ip -> new InetSocketAddress(ip, port));
    }

    public boolean isLoopback() {
        return host.equalsIgnoreCase("localhost")
                || literal().filter(at -> at.getAddress().isLoopbackAddress()).isPresent();
    }

    /** Whether a peer that answers there is the one meant. */
    public boolean admits(PeerId candidate) {
        return peer.isEmpty()
                || peer.equals(candidate.toHex())
                || peer.equals(ShortPeerId.of(candidate).hex());
    }

    @Override
    public String toString() {
        return (peer.isEmpty() ? "" : peer + "@") + address();
    }
}
