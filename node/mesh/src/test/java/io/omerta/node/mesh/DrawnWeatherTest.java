package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.mesh.SimulatedNetwork.Kind;
import io.omerta.node.relay.RelayLimits;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Networks and their mishaps, drawn by lot. Some minutes after the last one, everybody reaches everybody. The properties {@code
 * omerta.fuzz.seed} and {@code omerta.fuzz.runs} choose others and more.
 */
class DrawnWeatherTest {
    private static final long MINUTE = 60 * SECOND;
    private static final long CALM = 3 * MINUTE;
    private static final int PUBLIC = 3;
    private static final List<Long> AWAY = LongStream.of(0, 1, 3, 10, 25, 40, 60, 150, 400, 4000)
            .map(seconds -> seconds * SECOND)
            .boxed()
            .toList();

    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<String> story = new ArrayList<>();

    /** So many of the first nodes have left for good. */
    private int gone;

    private static LongStream seeds() {
        long first = Long.getLong("omerta.fuzz.seed", 1);
        return LongStream.range(first, first + Long.getLong("omerta.fuzz.runs", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whenItIsOverEverybodyReachesEverybody(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        SimulatedNetwork network = new SimulatedNetwork(seed).paths(0.02 * random.nextInt(3), 20, random.nextInt(30));
        MeshSettings settings = new MeshSettings(List.of(), random.nextBoolean() ? 3 : 64, 1024, 1024, 60, 30, 1452);
        for (int count = PUBLIC + 2 + random.nextInt(6); nodes.size() < count; ) {
            nodes.add(invited(drawNode(network, random, settings)));
            network.runFor(random.nextInt(20) * SECOND);
        }
        network.runFor(MINUTE);

        for (int mishaps = 1 + random.nextInt(8); mishaps > 0; mishaps--) {
            befall(random.nextInt(nodes.size()), random);
            network.runFor(random.nextInt(random.nextBoolean() ? 20 : 300) * SECOND);
        }
        SimulatedNode inviter = nodes.get(0);
        if (random.nextBoolean()) {
            story.add("0 is gone");
            network.detach(inviter);
            inviter = nodes.get(1);
            gone = 1;
        }
        network.runFor(CALM);
        nodes.add(drawNode(network, random, settings).knows(inviter));
        network.runFor(10 * SECOND);

        assertEquals(List.of(), unreached(network), "seed " + seed + ": " + story);
    }

    private SimulatedNode drawNode(SimulatedNetwork network, Random random, MeshSettings settings) {
        int number = nodes.size() + 1;
        if (number <= PUBLIC) {
            return SimulatedNode.at(network, null, "9.0." + number + ".1", number, settings);
        }
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        story.add((number - 1) + " is behind " + kind);
        return SimulatedNode.at(
                network, network.nat("8.0." + number + ".1", kind, null), "10." + number + ".0.1", number, settings);
    }

    /** Each has been told of the first one, and is so again at each start. */
    private SimulatedNode invited(SimulatedNode node) {
        return nodes.isEmpty() || nodes.get(0).id().equals(node.id()) ? node : node.knows(nodes.get(0));
    }

    private void befall(int who, Random random) {
        SimulatedNode node = nodes.get(who);
        SimulatedNetwork network = node.network;
        long away = AWAY.get(random.nextInt(AWAY.size()));
        String when = "at " + network.now() / SECOND + " s " + who;
        switch (random.nextInt(4)) {
            case 0 -> {
                story.add(when + " stops for " + away / SECOND);
                nodes.set(who, invited(node.backAfter(away)));
            }
            case 1 -> {
                story.add(when + " crashes for " + away / SECOND);
                byte[] stored = node.core.remember();
                network.detach(node);
                network.runFor(away);
                nodes.set(who, invited(node.restarted()));
                nodes.get(who).core.recall(network.now(), stored);
            }
            case 2 -> {
                story.add(when + " is cut off for " + away / SECOND);
                network.plug(node.address, false);
                network.runFor(away);
                network.plug(node.address, true);
            }
            default -> {
                story.add(when + (node.nat == null ? " may stop to relay" : " gets other ports"));
                if (node.nat != null) {
                    node.nat.rebind();
                } else if (who > 1) {
                    node.core.relay(RelayLimits.OFF);
                }
            }
        }
    }

    /** Of each two, the later one sends; the other does nothing to be found. */
    private List<String> unreached(SimulatedNetwork network) {
        List<SimulatedNode> there = nodes.subList(gone, nodes.size());
        for (int from = 0; from < there.size(); from++) {
            for (SimulatedNode to : there.subList(0, from)) {
                there.get(from).send(to, new byte[1]);
            }
        }
        network.runFor(30 * SECOND);
        List<String> unreached = new ArrayList<>();
        for (int to = gone; to < nodes.size(); to++) {
            List<PeerId> heard = nodes.get(to).received.stream()
                    .map(SimulatedNode.Received::from)
                    .toList();
            for (int from = to + 1; from < nodes.size(); from++) {
                if (!heard.contains(nodes.get(from).id())) {
                    unreached.add(from + " to " + to);
                }
            }
        }
        return unreached;
    }
}
