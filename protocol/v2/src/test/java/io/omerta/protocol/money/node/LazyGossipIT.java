package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.gossip.StatementMessage;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What lazy announcements save, and what they cost in time. {@code -Domerta.gossip.seeds=N} prints the worst of more runs. */
class LazyGossipIT {
    private static final int SEEDS = Integer.getInteger("omerta.gossip.seeds", 1);
    private static final long AMOUNT = 1_000_000;
    private static final long GUARANTEED_SECONDS = 1_800;

    /** Seconds until all nodes have the network's first lock, a claim, and both of two conflicting locks from its two ends. */
    private record Delays(long firstLock, long claim, long conflict) {
        Delays worst(Delays other) {
            return new Delays(
                    Math.max(firstLock, other.firstLock),
                    Math.max(claim, other.claim),
                    Math.max(conflict, other.conflict));
        }
    }

    private static MoneyMesh mesh(long seed, List<TreeSet<Integer>> overlay, Predicate<Node> isLazy) {
        MoneyMesh mesh = MoneyMesh.ofOverlay(seed, overlay);
        mesh.nodes.forEach(node -> node.isLazy = isLazy.test(node));
        mesh.withGrace(14).runMinutes(12);
        return mesh;
    }

    private static long secondsUntilAll(MoneyMesh mesh, Predicate<Node> has) {
        long seconds = 0;
        for (; !mesh.nodes.stream().allMatch(has); seconds++) {
            assertTrue(seconds < GUARANTEED_SECONDS, "gossip takes longer than the guarantees assume");
            mesh.runSeconds(1);
        }
        return seconds;
    }

    private static Hash lock(MoneyMesh mesh, @Nullable Hash before, long amount, int at) {
        Struct lock = mesh.nodes.get(0).lock(before, 1, amount, 25);
        assertEquals(Outcome.NEW, mesh.nodes.get(at).hear(lock));
        return mesh.id(lock);
    }

    private static Predicate<Node> holds(Hash lock, int claims) {
        return node -> {
            Held held = node.money.ledger().held(lock);
            return held != null && held.claimCount() == claims;
        };
    }

    private static Struct closing(MoneyMesh mesh, Hash lock, long micros) {
        return mesh.nodes
                .get(1)
                .writer()
                .closing(lock, micros, mesh.nodes.get(0).writer().receipt(lock, micros));
    }

    private static Delays delays(List<TreeSet<Integer>> overlay, boolean isLazy) {
        return IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> delays(mesh(seed, overlay, node -> isLazy)))
                .reduce(Delays::worst)
                .orElseThrow();
    }

    private static Delays delays(MoneyMesh mesh) {
        Hash first = lock(mesh, null, AMOUNT, 0);
        long firstLock = secondsUntilAll(mesh, holds(first, 0));
        mesh.runMinutes(2);
        mesh.nodes.get(1).hear(closing(mesh, first, AMOUNT));
        long claim = secondsUntilAll(mesh, holds(first, 1));
        Hash one = lock(mesh, first, AMOUNT, 2);
        Hash other = lock(mesh, first, 2 * AMOUNT, mesh.nodes.size() - 1);
        return new Delays(firstLock, claim, secondsUntilAll(mesh, holds(one, 0).and(holds(other, 0))));
    }

    @ParameterizedTest
    @CsvSource({
        "random, 100, 64",
        "random, 200, 6",
        "line, 100, 2",
        "line, 100, 6",
        "line, 200, 16",
        "clusters, 160, 20"
    })
    void aConflictReachesEveryNodeWithinTheTimeThatAProviderWaits(String shape, int size, int degree) {
        List<TreeSet<Integer>> overlay =
                switch (shape) {
                    case "random" -> Overlays.random(size, degree);
                    case "line" -> Overlays.line(size, degree);
                    default -> Overlays.clusters(size, degree);
                };
        Delays lazy = delays(overlay, true);
        if (SEEDS > 1) {
            System.out.println(
                    shape + " " + size + " " + degree + ": eager " + delays(overlay, false) + ", lazy " + lazy);
        }
        assertTrue(lazy.conflict < Beginning.RIVAL_WAIT_SECONDS, lazy.toString());
    }

    /** Messages beyond greetings, for each statement and node. Statements are too far apart to share a message. */
    private static double messages(boolean isLazy) {
        List<TreeSet<Integer>> overlay = Overlays.random(100, 64);
        MoneyMesh mesh = mesh(1, overlay, node -> isLazy);
        long before = mesh.messages;
        Hash last = null;
        int sessions = 3;
        for (int session = 0; session < sessions; session++) {
            last = lock(mesh, last, AMOUNT, 0);
            mesh.runMinutes(1);
            mesh.nodes.get(1).hear(closing(mesh, last, AMOUNT));
            mesh.runMinutes(1);
            assertTrue(mesh.nodes.stream().allMatch(holds(last, 1)));
        }
        long greetings =
                2L * sessions * overlay.stream().mapToInt(TreeSet::size).sum();
        return (mesh.messages - before - greetings) / (2.0 * sessions * overlay.size());
    }

    @Test
    void aStatementTakesAtMostSevenMessagesAtANodeWith64Neighbours() {
        double lazy = messages(true);
        double eager = messages(false);
        System.out.printf(Locale.ROOT, "messages for each statement and node: eager %.1f, lazy %.1f%n", eager, lazy);
        assertTrue(lazy <= 7 && eager > 30, lazy + " against " + eager);
    }

    @Test
    void bridgesBetweenClustersAreLearnedFromAFewLocks() {
        MoneyMesh mesh = mesh(1, Overlays.clusters(80, 20), node -> true);
        List<Long> seconds = new ArrayList<>();
        Hash last = null;
        for (int i = 0; i < 10; i++) {
            last = lock(mesh, last, AMOUNT, 0);
            seconds.add(secondsUntilAll(mesh, holds(last, 0)));
            mesh.runSeconds(25);
        }
        assertTrue(Collections.max(seconds) > 20 && Collections.max(seconds.subList(6, 10)) < 10, seconds.toString());
    }

    @Test
    void lazyAndEagerNodesWorkTogether() {
        Delays mixed = delays(mesh(1, Overlays.random(40, 12), node -> node.place % 2 == 0));
        assertTrue(mixed.conflict < 10 && mixed.claim <= 61, mixed.toString());
    }

    @Test
    void aLockWhoseAnnouncementsWereAllLostGoesOutWithTheNextGreeting() {
        MoneyMesh mesh = mesh(1, Overlays.random(20, 6), node -> true);
        mesh.nodes.get(0).side = 1;
        Hash lock = lock(mesh, null, AMOUNT, 0);
        mesh.runSeconds(1);
        mesh.nodes.get(0).side = 0;
        assertTrue(secondsUntilAll(mesh, holds(lock, 0)) <= 62);
    }

    @Test
    void aHealedPartitionDoesNotWaitForTheTenthMinute() {
        MoneyMesh mesh = mesh(1, Overlays.clusters(16, 8), node -> true);
        mesh.nodes.forEach(node -> node.side = node.place / 8);
        Hash lock = lock(mesh, null, AMOUNT, 0);
        mesh.runMinutes(9);
        mesh.nodes.forEach(node -> node.side = 0);
        assertTrue(secondsUntilAll(mesh, holds(lock, 0)) <= 65);
    }

    @Test
    void aFalseAnnouncementCostsFiveSeconds() {
        MoneyMesh mesh = mesh(1, Overlays.line(2, 2), node -> true);
        PeerId liar = mesh.identities.signer(9).peerId();
        Hash lock = lock(mesh, null, AMOUNT, 0);
        mesh.nodes.get(1).join(liar);
        mesh.nodes
                .get(1)
                .receive(
                        liar,
                        StatementMessage.CODEC.encode(
                                StatementMessage.announcement(List.of(Mark.of(lock)), List.of(), mesh.nowMillis)));
        assertEquals(6, secondsUntilAll(mesh, holds(lock, 0)));
    }

    @Test
    void aReceiptAboveAClosingIsFlooded() {
        MoneyMesh mesh = mesh(1, Overlays.line(40, 6), node -> true);
        Hash lock = lock(mesh, null, AMOUNT, 0);
        mesh.nodes.get(0).hear(closing(mesh, lock, AMOUNT / 2));
        secondsUntilAll(mesh, holds(lock, 1));
        mesh.nodes.get(39).hear(mesh.nodes.get(0).writer().receipt(lock, AMOUNT));
        assertTrue(secondsUntilAll(mesh, holds(lock, 2)) < 10);
    }
}
