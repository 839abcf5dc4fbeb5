package io.omerta.node.egress;

import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * IPv4 addresses that begin alike.
 *
 * @param address as a number
 * @param length bits that they have in common
 */
record Network(int address, int length) {
    private static final Pattern TEXT =
            Pattern.compile("([0-9]{1,3})\\.([0-9]{1,3})\\.([0-9]{1,3})\\.([0-9]{1,3})(?:/([0-9]{1,2}))?");

    /** Not reached from everywhere. */
    private static final List<Network> NOT_PUBLIC = List.of(
            parse("0.0.0.0/8"),
            parse("10.0.0.0/8"),
            parse("100.64.0.0/10"),
            parse("127.0.0.0/8"),
            parse("168.63.129.16"), // looks public, but is the host of every computer in Azure
            parse("169.254.0.0/16"),
            parse("172.16.0.0/12"),
            parse("192.0.0.0/24"),
            parse("192.168.0.0/16"),
            parse("198.18.0.0/15"),
            parse("224.0.0.0/4"),
            parse("240.0.0.0/4"));

    static boolean isPublic(int address) {
        return NOT_PUBLIC.stream().noneMatch(network -> network.contains(address));
    }

    static boolean isOne(String text) {
        return read(text).isPresent();
    }

    /** @throws IllegalArgumentException if it is no address or network */
    static Network parse(String text) {
        return read(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "an address is written 192.168.1.20, and a network 192.168.1.0/24"));
    }

    private static Optional<Network> read(String text) {
        Matcher matcher = TEXT.matcher(text);
        int length =
                !matcher.matches() ? -1 : matcher.group(5) == null ? Integer.SIZE : Integer.parseInt(matcher.group(5));
        int address = 0;
        for (int i = 1; length >= 0 && i <= 4; i++) {
            int octet = Integer.parseInt(matcher.group(i));
            length = octet > 255 ? -1 : length;
            address = address << 8 | octet;
        }
        return length < 0 || length > Integer.SIZE ? Optional.empty() : Optional.of(new Network(address, length));
    }

    boolean contains(int other) {
        return length == 0 || (address ^ other) >>> (Integer.SIZE - length) == 0;
    }

    /** The networks that this computer is in. */
    static List<Network> own() throws SocketException {
        List<Network> networks = new ArrayList<>();
        for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
            for (InterfaceAddress address : each.getInterfaceAddresses()) {
                byte[] octets = address.getAddress().getAddress();
                if (octets.length == Integer.BYTES) {
                    networks.add(new Network(Addressing.number(octets), address.getNetworkPrefixLength()));
                }
            }
        }
        return networks;
    }
}
