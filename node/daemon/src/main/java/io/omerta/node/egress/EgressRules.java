package io.omerta.node.egress;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Where the consumer lets its machine go. Decided for the address that is connected to, after its name was looked up, so that a
 * name which leads inside gains nothing. Not for use by several threads.
 */
public final class EgressRules {
    /** Nowhere but where somebody is reached from everywhere. */
    private static final List<Network> NOT_PUBLIC = List.of(
            Network.parse("0.0.0.0/8"),
            Network.parse("10.0.0.0/8"),
            Network.parse("100.64.0.0/10"),
            Network.parse("127.0.0.0/8"),
            Network.parse("168.63.129.16"), // looks public, but is the host of every computer in Azure
            Network.parse("169.254.0.0/16"),
            Network.parse("172.16.0.0/12"),
            Network.parse("192.0.0.0/24"),
            Network.parse("192.168.0.0/16"),
            Network.parse("198.18.0.0/15"),
            Network.parse("224.0.0.0/4"),
            Network.parse("240.0.0.0/4"));

    private static final Pattern NAME =
            Pattern.compile("(\\*\\.)?[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?)*");
    private static final int PORT_MAX = 65_535;
    private static final String LOCAL = "local:";
    private static final int ANY_PORT = 0;
    private static final int NAMED_MAX = 4_096;

    private record Place(Network network, int port) {}

    private record Named(String name, int port) {
        boolean covers(String other) {
            return name.startsWith("*.") ? other.endsWith(name.substring(1)) : other.equals(name);
        }
    }

    private final List<Place> places = new ArrayList<>();
    private final List<Named> names = new ArrayList<>();
    private final Set<Integer> localPorts = new HashSet<>();
    private final Supplier<List<Network>> own;
    private boolean closed;

    /** Addresses that were the answer to an allowed name, with its ports. */
    private final Map<Integer, List<Integer>> named = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, List<Integer>> eldest) {
            return size() > NAMED_MAX;
        }
    };

    EgressRules(List<String> allowed, Supplier<List<Network>> own) {
        this.own = own;
        allowed.forEach(this::allow);
    }

    /**
     * Rules as people write them.
     *
     * @param allowed an address or network, which is opened though it is not public; a name, beside which everything else is
     *     closed; each with or without a port; "local:PORT" for a port of the consumer's loopback; or "none". Nothing means everything that is public
     * @throws IllegalArgumentException with what is allowed
     */
    public static EgressRules of(List<String> allowed) {
        return new EgressRules(allowed, new OwnNetworks(Network::own, System::nanoTime));
    }

    private void allow(String text) {
        if (text.equals("none")) {
            closed = true;
            return;
        }
        if (text.matches(LOCAL + "[1-9][0-9]{0,4}")) {
            localPorts.add(Integer.parseInt(text.substring(LOCAL.length())));
            return;
        }
        int colon = text.lastIndexOf(':');
        String port = colon < 0 ? "" : text.substring(colon + 1);
        String where = (colon < 0 ? text : text.substring(0, colon)).toLowerCase(Locale.ROOT);
        boolean validPort = colon < 0 || (port.matches("[1-9][0-9]{0,4}") && Integer.parseInt(port) <= PORT_MAX);
        boolean isName = !where.matches("[0-9./]*") && NAME.matcher(where).matches();
        if (!validPort || (!isName && !Network.isOne(where))) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a destination: write an address (192.168.1.20), a network (192.168.1.0/24) or a"
                    + " name (example.org, *.example.org), with or without a port (:443), a port of this computer"
                    + " (local:8080), or none");
        }
        int number = colon < 0 ? ANY_PORT : Integer.parseInt(port);
        if (isName) {
            closed = true;
            names.add(new Named(where, number));
        } else {
            places.add(new Place(Network.parse(where), number));
        }
    }

    /** Whether the machine may ask for a name. */
    boolean allowsName(String name) {
        return !closed || names.stream().anyMatch(allowed -> allowed.covers(name));
    }

    /** Notes where a name leads that the machine has asked for. */
    void learn(String name, List<Integer> addresses) {
        List<Integer> ports = names.stream()
                .filter(allowed -> allowed.covers(name))
                .map(Named::port)
                .toList();
        if (!ports.isEmpty()) {
            addresses.forEach(address -> named.merge(address, ports, (a, b) -> {
                List<Integer> all = new ArrayList<>(a);
                b.stream().filter(port -> !all.contains(port)).forEach(all::add);
                return List.copyOf(all);
            }));
        }
    }

    /** Whether the machine may use a port of the consumer's loopback. */
    boolean allowsLocal(int port) {
        return localPorts.contains(port);
    }

    /** Whether the machine may go to an address. */
    boolean allows(int address, int port) {
        if (places.stream().anyMatch(place -> place.network().contains(address) && covers(place.port(), port))) {
            return true;
        }
        if (NOT_PUBLIC.stream().anyMatch(network -> network.contains(address))
                || own.get().stream().anyMatch(network -> network.contains(address))) {
            return false;
        }
        return !closed || named.getOrDefault(address, List.of()).stream().anyMatch(allowed -> covers(allowed, port));
    }

    private static boolean covers(int allowed, int port) {
        return allowed == ANY_PORT || allowed == port;
    }
}
