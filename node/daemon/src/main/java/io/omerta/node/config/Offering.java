package io.omerta.node.config;

import io.omerta.node.container.ImageReference;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Values about machines, as people write them. Each method throws {@link IllegalArgumentException} with what is allowed. */
final class Offering {
    private static final int COUNT_MAX = 1_000;
    private static final int HOURS_MAX = 24;

    private Offering() {}

    static int count(String text) {
        return number(text, 1, COUNT_MAX);
    }

    static int countOrZero(String text) {
        return number(text, 0, COUNT_MAX);
    }

    static int hours(String text) {
        return number(text, 1, HOURS_MAX);
    }

    private static int number(String text, int min, int max) {
        if (text.matches("[0-9]{1,4}") && Integer.parseInt(text) >= min && Integer.parseInt(text) <= max) {
            return Integer.parseInt(text);
        }
        throw new IllegalArgumentException("it is a number from " + min + " to " + max);
    }

    static long notice(String text) {
        long millis = Quantity.millisOrZero(text);
        if (millis > Duration.ofHours(1).toMillis()) {
            throw new IllegalArgumentException("a notice lasts at most 1 h");
        }
        return millis;
    }

    /** 0 for no turns. */
    static long turn(String text) {
        return text.matches("off|false|0") ? 0 : upToAYear(text);
    }

    static long upToAYear(String text) {
        long millis = Quantity.millis(text);
        if (millis > Duration.ofDays(365).toMillis()) {
            throw new IllegalArgumentException("it is at most 365 d");
        }
        return millis;
    }

    /** 0 for none. */
    static long quota(String text) {
        return text.matches("none|0") ? 0 : Quantity.bytes(text);
    }

    static long memory(String text) {
        long bytes = Quantity.bytes(text);
        if (bytes < MachineSize.MEMORY_BYTES_MIN) {
            throw new IllegalArgumentException("a VM has at least 128 MiB");
        }
        return bytes;
    }

    /** 0 for none. */
    static long disk(String text) {
        long bytes = text.equals("none") ? 0 : Quantity.bytes(text);
        if (bytes != 0 && (bytes < MachineSize.SCRATCH_BYTES_MIN || bytes > MachineSize.SCRATCH_BYTES_MAX)) {
            throw new IllegalArgumentException("it is none, or 64 MiB to 16384 GiB");
        }
        return bytes;
    }

    /** Nothing stands for this computer's way. */
    static Optional<InetSocketAddress> names(String text) {
        return text.equals("system")
                ? Optional.empty()
                : Optional.of(
                        Quantity.addressOrOff(text)
                                .orElseThrow(
                                        () -> new IllegalArgumentException(
                                                "it is system or address:port; a VM that is rented with --allow none looks up no names")));
    }

    /** In millionths. */
    static long credits(String text) {
        long micros = Amount.micros(text);
        if (micros > MoneyTerms.RATE_MAX) {
            throw new IllegalArgumentException("a price is at most " + Amount.text(MoneyTerms.RATE_MAX) + " credits");
        }
        return micros;
    }

    /** Empty for all members. */
    static Optional<List<String>> consumers(String text) {
        return text.strip().equals("any") ? Optional.empty() : Optional.of(peers(text));
    }

    /** Names, short ids or public keys. */
    static List<String> peers(String text) {
        List<String> peers = text.strip().equals("none")
                ? List.of()
                : text.lines()
                        .map(String::strip)
                        .map(peer -> peer.matches("\\p{XDigit}{64}") ? peer.toLowerCase(Locale.ROOT) : peer)
                        .toList();
        if (!peers.stream().allMatch(peer -> peer.matches("[\\p{L}\\p{N}._-]{1,64}"))) {
            throw new IllegalArgumentException(
                    "it is none, or a list of names, ids or public keys, such as [lab, laptop]");
        }
        return peers;
    }

    /** Nothing stands for any. */
    static List<String> keys(String text) {
        if (text.strip().equals("any")) {
            return List.of();
        }
        List<String> keys =
                text.lines().map(line -> line.strip().toLowerCase(Locale.ROOT)).toList();
        if (keys.isEmpty() || !keys.stream().allMatch(key -> key.matches("[0-9a-f]{64}"))) {
            throw new IllegalArgumentException("it is any, or a list of texts with 64 hexadecimal digits each");
        }
        return keys;
    }

    /** Hosts as references have them. */
    static List<String> registries(String text) {
        return text.strip().equals("none")
                ? List.of()
                : text.lines()
                        .map(String::strip)
                        .flatMap(host -> host.equals("open")
                                ? ImageReference.OPEN_REGISTRIES.stream()
                                : Stream.of(registry(host)))
                        .distinct()
                        .toList();
    }

    private static String registry(String host) {
        if (!host.matches("[^/]*[.:][^/]*|localhost") || !ImageReference.isValid(host + "/name")) {
            throw new IllegalArgumentException(
                    "it is open, none, or a list of hosts, such as [open, registry.example:5000]");
        }
        return ImageReference.parse(host + "/name").registry();
    }
}
