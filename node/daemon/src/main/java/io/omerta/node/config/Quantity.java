package io.omerta.node.config;

import io.omerta.node.identity.BootstrapPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values as people write them. Each method throws {@link IllegalArgumentException} with what is allowed. */
public final class Quantity {
    private static final Pattern WITH_UNIT = Pattern.compile("([0-9]{1,12}) ?([A-Za-z]+)");

    /** Half of a node's connections: the rest is for those who seek it. */
    static final int NEIGHBOURS_MAX = 512;

    private static final int PORT_MAX = 65535;
    private static final Map<String, Long> MILLIS = units(
            "ms millisecond milliseconds", 1,
            "s sec second seconds", 1_000,
            "min minute minutes", 60_000,
            "h hour hours", 3_600_000,
            "d day days", 86_400_000);
    private static final Map<String, Long> BYTES = units(
            "b byte bytes",
            1,
            "kb",
            1_000,
            "mb",
            1_000_000,
            "gb",
            1_000_000_000,
            "kib",
            1 << 10,
            "mib",
            1 << 20,
            "gib",
            1 << 30);

    private Quantity() {}

    /** @param spellings and values in turn; of one value several may stand with spaces between them */
    private static Map<String, Long> units(Object... spellings) {
        Map<String, Long> units = new HashMap<>();
        for (int i = 0; i < spellings.length; i += 2) {
            for (String spelling : ((String) spellings[i]).split(" ")) {
                units.put(spelling, ((Number) spellings[i + 1]).longValue());
            }
        }
        return Map.copyOf(units);
    }

    /** An address of this or another machine; a name is looked up. */
    static InetAddress host(String text) {
        if (text.isEmpty()) { // which the platform takes for the loopback
            throw new IllegalArgumentException("an address is written like 0.0.0.0 or 192.168.1.20");
        }
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("there is no host of this name", e);
        }
    }

    /** Each on a line of its own. */
    static List<BootstrapPeer> peers(String text) {
        return text.lines().map(BootstrapPeer::parse).toList();
    }

    static List<InetSocketAddress> addresses(String text) {
        return text.lines().map(Quantity::address).toList();
    }

    static Optional<InetSocketAddress> addressOrOff(String text) {
        return isOff(text) ? Optional.empty() : Optional.of(address(text));
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || text.contains("@")) {
            throw new IllegalArgumentException("an address is written host:port, and one of IPv6 [host]:port");
        }
        return new InetSocketAddress(host(text.substring(0, colon)), port(text.substring(colon + 1)));
    }

    static int port(String text) {
        if (text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= PORT_MAX) {
            return Integer.parseInt(text);
        }
        throw new IllegalArgumentException("a port is a number from 0 to " + PORT_MAX);
    }

    static int neighbours(String text) {
        if (text.matches("[1-9][0-9]{0,2}") && Integer.parseInt(text) <= NEIGHBOURS_MAX) {
            return Integer.parseInt(text);
        }
        throw new IllegalArgumentException("a node seeks from 1 to " + NEIGHBOURS_MAX + " neighbours");
    }

    private static boolean isOff(String text) {
        return text.matches("(?i)off|no|false|none");
    }

    static boolean truth(String text) {
        if (isOff(text) || text.matches("(?i)on|yes|true")) {
            return !isOff(text);
        }
        throw new IllegalArgumentException("it is true or false");
    }

    /** The sign is required, since 1 could mean one per cent or all. */
    static int percent(String text, int most) {
        if (text.matches("0|[0-9]{1,3} ?%")) {
            int percent = Integer.parseInt(text.replace("%", "").strip());
            if (percent <= most) {
                return percent;
            }
        }
        throw new IllegalArgumentException("a share is written like \"10 %\", in whole per cent from 0 to " + most);
    }

    public static long millis(String text) {
        return inUnits(text, MILLIS, "a duration is written like \"15 s\", in ms, s, min, h or d");
    }

    static long millisOrZero(String text) {
        return text.equals("0") ? 0 : millis(text);
    }

    static long bytes(String text) {
        return inUnits(text, BYTES, "a size is written like \"64 MiB\", in B, KiB, MiB or GiB");
    }

    private static long inUnits(String text, Map<String, Long> units, String allowed) {
        Matcher matcher = WITH_UNIT.matcher(text);
        Long unit = matcher.matches() ? units.get(matcher.group(2).toLowerCase(Locale.ROOT)) : null;
        long number = unit == null ? 0 : Long.parseLong(matcher.group(1));
        if (unit == null || number == 0) {
            throw new IllegalArgumentException(allowed + ", and at least 1");
        }
        if (number > Long.MAX_VALUE / unit) {
            throw new IllegalArgumentException(allowed + ", and this number is too large");
        }
        return number * unit;
    }

    static <E extends Enum<E>> E member(Class<E> type, String text) {
        for (E member : type.getEnumConstants()) {
            if (member.name().equalsIgnoreCase(text)) {
                return member;
            }
        }
        throw new IllegalArgumentException("it is one of "
                + Arrays.stream(type.getEnumConstants())
                        .map(member -> member.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")));
    }
}
