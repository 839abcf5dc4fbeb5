package io.omerta.node.mesh.homes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Drawn networks in which some members run commit 656e286f. {@code -Domerta.older.mesh=FOLDER} names a built checkout of it. */
@EnabledIfSystemProperty(named = "omerta.older.mesh", matches = ".+")
class OlderMeshIT {
    private static URLClassLoader olderRelease() throws IOException {
        URL[] path = {
            Path.of(System.getProperty("omerta.older.mesh"), "node/target/omerta.jar")
                    .toUri()
                    .toURL(),
            MeshProgram.class.getProtectionDomain().getCodeSource().getLocation()
        };
        return new URLClassLoader(path, ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return name.startsWith(Program.class.getName()) ? Class.forName(name) : super.findClass(name);
            }
        };
    }

    private static int failures(DrawnNetwork network) {
        return network.failures.stream().mapToInt(Set::size).sum();
    }

    /** The longest gap in a transfer of 100 kB/s during which a laptop gets a new public address. */
    private static long pauseMillis(long seed, ClassLoader release, boolean moves, boolean sends, Site.Nat peerNat) {
        Internet internet = new Internet(seed);
        Computer server = internet.computer(internet.site(Site.Nat.NONE), release);
        Computer laptop = internet.computer(internet.site(Site.Nat.PORT_PRESERVING), release)
                .invitedBy(server);
        Computer peer = peerNat == Site.Nat.NONE
                ? server
                : internet.computer(internet.site(peerNat), release).invitedBy(server);
        Computer receiver = sends ? peer : laptop;
        internet.run(40 + seed); // covers each phase of the keepalives
        long longest = 0;
        for (long millis = 0, gap = 0, flowing = 0; flowing < 1_000 && gap < 120_000; millis += 20) {
            if (millis == 1_000 && moves) {
                laptop.moveTo(internet.site(Site.Nat.PORT_PRESERVING));
                laptop.program.setAddresses(laptop.addresses);
            } else if (millis == 1_000) {
                laptop.site.renumber();
            }
            if (gap < 500) {
                (sends ? laptop : peer).program.send(receiver.member);
            }
            receiver.heardFrom.clear();
            internet.runUntil(internet.now + Internet.SECOND / 50);
            gap = receiver.heardFrom.isEmpty() ? gap + 20 : 0;
            flowing += millis > 1_000 && gap == 0 ? 20 : 0;
            longest = Math.max(longest, gap);
        }
        return longest;
    }

    @Test
    @Timeout(3600)
    void aTransferPausesNoLongerAfterAnAddressChange() throws IOException {
        List<String> worse = new ArrayList<>();
        try (URLClassLoader older = olderRelease()) {
            for (int kind = 0; kind < 8; kind++) {
                boolean moves = (kind & 1) == 0;
                boolean sends = (kind & 2) == 0;
                Site.Nat peerNat = kind < 4 ? Site.Nat.NONE : Site.Nat.PORT_PRESERVING;
                LongSummaryStatistics before = new LongSummaryStatistics();
                LongSummaryStatistics now = new LongSummaryStatistics();
                for (long seed = 0; seed < 30; seed++) {
                    before.accept(pauseMillis(seed, older, moves, sends, peerNat));
                    now.accept(pauseMillis(seed, null, moves, sends, peerNat));
                }
                String row = "%s %s, peer's NAT %s: mean %.0f ms, longest %d; before %.0f, %d"
                        .formatted(
                                sends ? "sender" : "receiver",
                                moves ? "moves" : "is renumbered",
                                peerNat,
                                now.getAverage(),
                                now.getMax(),
                                before.getAverage(),
                                before.getMax());
                System.out.println(row);
                if (now.getAverage() > 1.1 * before.getAverage() + 250) { // the mesh's timers tick every 250 ms
                    worse.add(row);
                }
            }
        }
        assertEquals(List.of(), worse);
    }

    @Test
    @Timeout(3600)
    void upgradingSomeMembersLosesNoConnections() throws IOException {
        List<String> worse = new ArrayList<>();
        Map<String, Integer> totals = new TreeMap<>();
        try (URLClassLoader older = olderRelease()) {
            Map<String, IntFunction<ClassLoader>> mixes = new TreeMap<>(Map.of(
                    "older founder and relay",
                    member -> member == 0 ? older : null,
                    "older joiners",
                    member -> member == 0 ? null : older,
                    "every other member older",
                    member -> member % 2 == 0 ? null : older));
            for (long seed : DrawnNetworksIT.seeds().toArray()) {
                DrawnNetwork before = new DrawnNetwork(seed, member -> older);
                totals.merge("all older", failures(before), Integer::sum);
                mixes.forEach((name, mix) -> {
                    DrawnNetwork mixed = new DrawnNetwork(seed, mix);
                    totals.merge(name, failures(mixed), Integer::sum);
                    if (failures(mixed) > failures(before)) {
                        worse.add(String.join(
                                "\n",
                                "seed " + seed + ", " + name,
                                "before: " + before.failures,
                                "now: " + mixed.failures,
                                String.join("\n", mixed.story)));
                    }
                });
            }
        }
        System.out.println("messages that did not arrive: " + totals);
        assertEquals(List.of(), worse);
    }
}
