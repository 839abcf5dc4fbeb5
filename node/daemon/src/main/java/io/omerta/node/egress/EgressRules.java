package io.omerta.node.egress;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Where the consumer lets its machine go. Decided for the address that is connected to, after its name was looked up, so that a
 * name which leads inside gains nothing. Not for use by several threads.
 */
public final class EgressRules {
    /**
     * Open only where they are named. Mail would go out under the consumer's address. A DNS server that is asked directly may answer
     * that address with its internal names.
     */
    private static final Set<Integer> CLOSED_PORTS = Set.of(25, 110, 143, 465, 587, 993, 995, 2525, NameService.PORT);

    /** The longest DNS name with a wildcard and a port. */
    private static final int DESTINATION_CHARS_MAX = 261;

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
    private boolean closed;

    /** Addresses that were the answer to an allowed name, with its ports. */
    private final Map<Integer, List<Integer>> named = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, List<Integer>> eldest) {
            return size() > NAMED_MAX;
        }
    };

    private EgressRules(List<String> allowed) {
        allowed.forEach(this::allow);
    }

    /**
     * Rules as people write them.
     *
     * @param allowed an address or network, which is opened though it is not public; a name, beside which everything else is
     *     closed; each with or without a port; "local:PORT" for a port of the consumer's loopback; or "none". Nothing means everything
     *     outside the consumer's {@link Home}, without mail and DNS
     * @throws IllegalArgumentException with what is allowed
     */
    public static EgressRules of(List<String> allowed) {
        return new EgressRules(allowed);
    }

    private void allow(String text) {
        if (text.equals("none")) {
            closed = true;
            return;
        }
        if (text.length() > DESTINATION_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "a destination has at most " + DESTINATION_CHARS_MAX + " characters, but one has " + text.length());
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
        if (text.equals(LOCAL + port)) {
            localPorts.add(number);
        } else if (isName) {
            closed = true;
            names.add(new Named(where, number));
        } else {
            places.add(new Place(Network.parse(where), number));
        }
    }

    /** Whether the machine may ask for a name. */
    boolean allowsName(String name) {
        return !closed || lists(name);
    }

    /** Whether the owner has given this name. For any thread. */
    boolean lists(String name) {
        return names.stream().anyMatch(allowed -> allowed.covers(name));
    }

    /** Whether the owner has opened any port of this address. */
    boolean opens(int address) {
        return places.stream().anyMatch(place -> place.network().contains(address));
    }

    boolean opensAnyAddress() {
        return !places.isEmpty();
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
    boolean allows(int address, int port, IntPredicate home) {
        if (places.stream().anyMatch(place -> place.network().contains(address) && covers(place.port(), port))) {
            return true;
        }
        List<Integer> ports = closed ? named.getOrDefault(address, List.of()) : List.of(ANY_PORT);
        return ports.stream().anyMatch(allowed -> covers(allowed, port)) && !home.test(address);
    }

    private static boolean covers(int allowed, int port) {
        return allowed == ANY_PORT ? !CLOSED_PORTS.contains(port) : allowed == port;
    }
}
