package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.devnet.PowerCut.Reached;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node is killed at some write of its journal, and started again from what is on the disk. The build takes a sample;
 * {@code -Domerta.kills=N} kills each role at each of its first N writes, {@code -Domerta.kill=NODE,WRITE,REACHED} one node
 * at one write.
 */
class KilledNodeTest {
    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;
    private static final int WITNESS = 3;
    private static final long HOUR_MILLIS = 3_600_000;

    @TempDir
    Path folder;

    /** Where a node is killed. */
    private record Kill(int node, int entries, Reached reached) {
        static Kill parse(String text) {
            String[] parts = text.split(",");
            return new Kill(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Reached.valueOf(parts[2]));
        }

        /** As it is repeated. */
        @Override
        public String toString() {
            return "-Domerta.kill=" + node + "," + entries + "," + reached;
        }
    }

    /** What ends in hours ends in seconds, or is waited for as long. */
    private static Map<String, Value> hurried() {
        TreeMap<String, Value> values = new TreeMap<>();
        for (String wait :
                List.of("LAST_WAIT", "SIGN_RETRY", "SLOW_RETRY", "CLOSED_FOR", "SIGNED_FOR", "ANSWERED_FOR")) {
            values.put(wait, new Value.Int(3_000));
        }
        for (String wait : List.of("START_SOON", "PAUSE_MAX", "OFFER_LIFE", "SILENCE", "MACHINE_TIMEOUT")) {
            values.put(wait, new Value.Int(15_000));
        }
        return values;
    }

    private static List<Kill> kills() {
        String one = System.getProperty("omerta.kill");
        if (one != null) {
            return List.of(Kill.parse(one));
        }
        int sweep = Integer.getInteger("omerta.kills", 0);
        if (sweep == 0) {
            return List.of(
                    new Kill(CONSUMER, 3, Reached.DISK),
                    new Kill(PROVIDER, 6, Reached.NOTHING),
                    new Kill(WITNESS, 9, Reached.FILE));
        }
        List<Kill> kills = new ArrayList<>();
        for (int entries = 0; entries < sweep; entries++) {
            for (int node : List.of(CONSUMER, PROVIDER, WITNESS)) {
                kills.add(new Kill(node, entries, Reached.values()[(entries + node) % 3]));
            }
        }
        return kills;
    }

    @Test
    void aKilledNodeContradictsNothingAndEverySessionEnds() throws Exception {
        ExecutorService networks = Executors.newFixedThreadPool(3);
        List<Future<?>> runs = new ArrayList<>();
        for (Kill kill : kills()) {
            Path own = Files.createTempDirectory(folder, "network");
            runs.add(networks.submit(() -> {
                live(own, kill);
                return null;
            }));
        }
        networks.shutdown();
        assertAll(runs.stream().map(run -> run::get)); // every kill that fails is told
    }

    private static void live(Path folder, Kill kill) throws Exception {
        try (TestNetwork network = new TestNetwork(folder, hurried())) {
            List<PowerCut> cut = new ArrayList<>();
            for (int node = 0; node < TestNetwork.NODES; node++) {
                UnaryOperator<Journal> journals = journal -> {
                    cut.add(new PowerCut(journal, kill.entries(), kill.reached()));
                    return cut.get(0);
                };
                network.start(node, node == kill.node() ? journals : UnaryOperator.identity());
            }
            awaitNeighbours(network);
            cut.get(0).count();
            byte salt = 1;
            Hash session = lock(network, salt);
            boolean restarted = false;
            long until = System.nanoTime() + 300_000_000_000L;
            while (!(restarted && network.members.stream().allMatch(Member::isAtRest))) {
                assertTrue(System.nanoTime() < until, () -> kill + ": sessions go on: " + states(network));
                if (!restarted && !network.failures.isEmpty()) {
                    network.stop(kill.node());
                    network.start(kill.node(), UnaryOperator.identity());
                    restarted = true;
                }
                if (!restarted && isOver(network, session)) {
                    session = lock(network, ++salt); // it was not at work in this one
                }
                endIfConnected(network, session);
                Thread.sleep(100);
            }
            assertEquals(1, network.failures.size(), kill.toString());
            assertNoContradiction(network, kill);
        }
    }

    /** Waits until every node has heard from enough neighbours to name its witnesses. */
    private static void awaitNeighbours(TestNetwork network) throws InterruptedException {
        long until = System.nanoTime() + 120_000_000_000L;
        for (Member member : network.members) {
            while (!member.peer()
                    .look(peer ->
                            ProtocolV2.money(peer).orElseThrow().witnesses().size() == MoneyLock.CABAL)
                    .join()) {
                assertTrue(System.nanoTime() - until < 0, member.name() + " lacks witnesses");
                Thread.sleep(20);
            }
        }
    }

    private static boolean isOver(TestNetwork network, Hash session) {
        SessionKey consumer = new SessionKey("00@2", session, "Consumer");
        return network.failures.isEmpty()
                && network.members
                        .get(CONSUMER)
                        .peer()
                        .book()
                        .machine(consumer)
                        .filter(machine -> machine.state().terminal())
                        .isPresent()
                && network.members.stream().allMatch(Member::isAtRest);
    }

    private static Hash lock(TestNetwork network, byte number) {
        ByteString salt = ByteString.of(new byte[] {number});
        Hash session = SessionId.of(network.members.get(CONSUMER).id(), salt, new Sha256Hasher());
        trigger(
                network,
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                salt,
                network.members.get(PROVIDER).id(),
                new Value.Int(5_000_000),
                new Value.Int(2_000_000),
                new Value.Timestamp(System.currentTimeMillis() + HOUR_MILLIS),
                ValueList.of());
        return session;
    }

    /** The consumer has had what it wanted. */
    private static void endIfConnected(TestNetwork network, Hash session) {
        SessionKey consumer = new SessionKey("01@2", session, "Consumer");
        if (network.members.get(CONSUMER).state(consumer).equals("METERED")) {
            trigger(network, consumer, "stop", new Value.EnumMember("DONE"));
        }
    }

    private static void trigger(TestNetwork network, SessionKey session, String trigger, Value... arguments) {
        network.members.get(CONSUMER).peer().command(new SessionCommand.Trigger(session, trigger, List.of(arguments)));
    }

    private static String states(TestNetwork network) {
        List<String> states = new ArrayList<>();
        for (Member member : network.members) {
            member.peer().book().machines().forEach((key, machine) -> {
                if (!machine.state().terminal() && !machine.state().initial()) {
                    states.add(member.name() + " " + key.transaction() + " " + key.role() + " "
                            + machine.state().name());
                }
            });
        }
        return String.join(", ", states);
    }

    /** What others have seen of it, chain and statements of money, it has still, and nobody has a proof against anybody. */
    private static void assertNoContradiction(TestNetwork network, Kill kill) throws Exception {
        Member killed = network.members.get(kill.node());
        for (Member member : network.members) {
            assertEquals(0, member.peer().book().proofs(), kill + ": proofs of " + member.name());
            assertFalse(
                    member.peer().book().refusals().containsKey(PeerRefusal.ANOTHER_SELF.label()),
                    kill + ": another " + member.name());
            if (member != killed) {
                Optional<Checkpoint> seen = member.peer()
                        .look(peer -> peer.knowledge().view(killed.id()).map(PeerView::checkpoint))
                        .get();
                assertTrue(
                        seen.isEmpty() || killed.peer().look(Peer::chain).get().contains(seen.get()),
                        kill + ": " + member.name() + " has seen a block that is lost");
                assertTrue(
                        signed(killed, killed).containsAll(signed(member, killed)),
                        kill + ": " + member.name() + " holds a statement that is lost");
            }
        }
    }

    /** Statements of money that one holds and another has signed. */
    private static Set<ByteString> signed(Member holder, Member signer) throws Exception {
        return holder.peer()
                .look(peer ->
                        peer.signedBy(signer.id()).stream().map(ByteString::of).collect(Collectors.toSet()))
                .get();
    }
}
