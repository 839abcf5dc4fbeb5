package io.omerta.node.mesh.homes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
