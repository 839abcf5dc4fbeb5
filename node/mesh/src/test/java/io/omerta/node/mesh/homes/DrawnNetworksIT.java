package io.omerta.node.mesh.homes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code -Domerta.networks=COUNT} draws more networks, from the seed {@code -Domerta.networks.seed}. */
class DrawnNetworksIT {
    static LongStream seeds() {
        long first = Long.getLong("omerta.networks.seed", 1);
        return LongStream.range(first, first + Long.getLong("omerta.networks", 10));
    }

    @Test
    @Timeout(3600)
    void allPairsConnectWhileOneMemberIsReachableAndOtherwiseTheObstacleIsNamed() {
        List<Long> bad = new ArrayList<>();
        int withHub = 0;
        int withUnknownHub = 0;
        int withObstacle = 0;
        for (long seed : seeds().toArray()) {
            DrawnNetwork network = new DrawnNetwork(seed);
            withHub += network.checksWithHub;
            withUnknownHub += network.checksWithUnknownHub;
            withObstacle += network.checksWithObstacle;
            if (!network.violations.isEmpty()) {
                bad.add(seed);
                System.out.println("seed " + seed + "\n" + String.join("\n", network.story));
            }
        }
        System.out.println(withHub + " checks with a reachable member (in " + withUnknownHub
                + " somebody cannot know its address), " + withObstacle + " with an obstacle");
        assertEquals(List.of(), bad);
        assertTrue(seeds().count() < 10 || (withHub > 0 && withObstacle > 0), "the draw lacks one of the two cases");
    }
}
