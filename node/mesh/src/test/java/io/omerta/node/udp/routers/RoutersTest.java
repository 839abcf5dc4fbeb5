package io.omerta.node.udp.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.udp.routers.Routers.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Meshes on real sockets behind real routers. The build tries two kinds of router; with {@code -Domerta.routers=all} there are
 * two nodes of every kind, two more that have IPv6 only, and all pairs of them.
 */
class RoutersTest {
    private static final boolean ALL = "all".equals(System.getProperty("omerta.routers"));
    private static final List<String> PUBLIC = List.of("8.1.0.1", "8.2.0.1");
    private static final String IPV6_ONLY = "IPV6_ONLY";
    private static final int FIRST_HOME = 11;
    private static final long PATIENCE_SECONDS = 300;
    private static final long GUESSING_SECONDS = 60;

    /** How each member reaches each other one, by their numbers. */
    private final Map<String, String> ways = new ConcurrentSkipListMap<>();

    private void run(Routers routers, int home, List<String> members) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                Member.class.getName()));
        command.addAll(members);
        BufferedReader output = routers.start(home, command).inputReader(StandardCharsets.UTF_8);
        Thread reader = new Thread(() -> {
            try {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    int end = line.lastIndexOf(' ');
                    ways.put(line.substring(0, end), line.substring(end + 1));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        reader.setDaemon(true);
        reader.start();
    }

    @Test
    void nodesBehindRealRoutersReachEachOther() throws Exception {
        String obstacle = Routers.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        Map<Integer, String> kinds = new TreeMap<>();
        List<String> open = new ArrayList<>();
        for (String relay : Member.RELAYS) {
            open.add(open.size() + 1 + "@" + relay);
        }
        for (String address : ALL ? PUBLIC : List.<String>of()) {
            kinds.put(open.size() + 1, "PUBLIC");
            open.add(open.size() + 1 + "@" + address);
        }
        try (Routers routers = new Routers(open.stream()
                .map(member -> member.substring(member.indexOf('@') + 1))
                .toList())) {
            run(routers, 0, open);
            for (Kind kind : ALL ? Kind.values() : new Kind[] {Kind.PORT_RESTRICTED, Kind.SYMMETRIC}) {
                for (int i = 0; i < 2; i++) {
                    int home = FIRST_HOME + kinds.size();
                    routers.addHome(home, kind);
                    run(routers, home, List.of(home + "@0.0.0.0"));
                    kinds.put(home, kind.name());
                }
            }
            if (ALL) {
                routers.addHome(Member.RELAY_FOR_BOTH, Kind.FULL_CONE);
                routers.openToIpv6(Member.RELAY_FOR_BOTH);
                run(routers, Member.RELAY_FOR_BOTH, List.of(Member.RELAY_FOR_BOTH + "@::"));
                for (int i = 0; i < 2; i++) {
                    int home = FIRST_HOME + kinds.size();
                    routers.addHomeWithoutIpv4(home);
                    run(routers, home, List.of(home + "@::"));
                    kinds.put(home, IPV6_ONLY);
                }
            }
            long begin = System.nanoTime();
            while (!(wrong(kinds).isEmpty() && (!ALL || areGuessed(kinds) || isOver(begin, GUESSING_SECONDS)))
                    && !isOver(begin, PATIENCE_SECONDS)) {
                Thread.sleep(100);
            }
            if (ALL) {
                System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin) + " s");
                pairs(kinds, false).forEach(System.out::println);
            }
            assertEquals(List.of(), wrong(kinds));
        }
    }

    private static boolean isOver(long begin, long seconds) {
        return System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Whether also those pairs have met directly for which that takes luck. */
    private boolean areGuessed(Map<Integer, String> kinds) {
        return pairs(kinds, false).stream().noneMatch(pair -> pair.contains("PORT") && pair.endsWith("relayed"));
    }

    private List<String> wrong(Map<Integer, String> kinds) {
        return pairs(kinds, true);
    }

    /** All pairs of members and how the first reaches the second, or only those that should do better. */
    private List<String> pairs(Map<Integer, String> kinds, boolean wrongOnly) {
        List<String> pairs = new ArrayList<>();
        kinds.forEach((first, kind) -> kinds.forEach((second, otherKind) -> {
            String way = ways.getOrDefault(first + " " + second, "apart");
            if (!first.equals(second) && !(wrongOnly && isRight(new TreeSet<>(List.of(kind, otherKind)), way))) {
                pairs.add(kind + " to " + otherKind + " " + way);
            }
        }));
        return pairs;
    }

    private static boolean isRight(Set<String> kinds, String way) {
        if (kinds.contains(IPV6_ONLY) && kinds.size() > 1) {
            return way.equals("relayed");
        }
        if (kinds.equals(Set.of("SYMMETRIC"))) {
            return way.equals("relayed");
        }
        // Ports are guessed then, which fails now and again.
        boolean chance = kinds.equals(Set.of("SYMMETRIC", "PORT_RESTRICTED"));
        return way.equals("direct") || (chance && way.equals("relayed"));
    }
}
