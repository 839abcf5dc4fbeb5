package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node is killed during a session, and started again from what is on the disk. The build takes a sample; {@code -Domerta.kills=N}
 * kills each role at each of its first N steps and messages, {@code -Domerta.kill=NODE,COUNT,AT} one node at one of them.
 */
class KilledNodeTest {
    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;
    private static final int WITNESS = 3;
    private static final long HOUR_MILLIS = 3_600_000;

    @TempDir
    Path folder;

    private enum At {
        /** A step of a state machine, of which nothing is stored. */
        STEP,
        /** A message, whose cause is stored. */
        MESSAGE
    }

    /** Where a node is killed: after so many steps or messages. */
    private record Kill(int node, int count, At at) {
        static Kill parse(String text) {
            String[] parts = text.split(",");
            return new Kill(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), At.valueOf(parts[2]));
        }

        /** As it is repeated. */
        @Override
        public String toString() {
            return "-Domerta.kill=" + node + "," + count + "," + at;
        }
    }

    /** What ends in hours ends in seconds, or is waited for as long. */
    private static Map<String, Value> hurried() {
        TreeMap<String, Value> values = new TreeMap<>();
        for (String wait : List.of("LAST_WAIT", "SLOW_RETRY", "CLOSED_FOR", "ANSWERED_FOR")) {
            values.put(wait, new Value.Int(3_000));
        }
        for (String wait : List.of("START_SOON", "PAUSE_MAX", "OFFER_LIFE", "MACHINE_TIMEOUT")) {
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
                    new Kill(CONSUMER, 3, At.MESSAGE),
                    new Kill(PROVIDER, 6, At.STEP),
                    new Kill(WITNESS, 2, At.MESSAGE));
        }
        List<Kill> kills = new ArrayList<>();
        for (int count = 0; count < sweep; count++) {
            for (int node : List.of(CONSUMER, PROVIDER)) {
                kills.add(new Kill(node, count, At.STEP));
            }
            for (int node : List.of(CONSUMER, PROVIDER, WITNESS)) {
                kills.add(new Kill(node, count, At.MESSAGE));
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
            List<CutLink> links = new ArrayList<>();
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.start(node, link -> {
                    links.add(new CutLink(link));
                    return links.get(links.size() - 1);
                });
            }
            network.admit();
            CutLink cut = links.get(kill.node());
            if (kill.at() == At.MESSAGE) {
                cut.cutAfter(kill.count());
            } else {
                failAfter(kill.count(), network.members.get(kill.node()));
            }
            byte salt = 1;
            Hash session = lock(network, salt);
            boolean restarted = false;
            long until = System.nanoTime() + 300_000_000_000L;
            while (!(restarted && network.members.stream().allMatch(Member::isAtRest))) {
                assertTrue(System.nanoTime() < until, () -> kill + ": sessions go on: " + states(network));
                if (!restarted && (cut.isCut() || !network.failures.isEmpty())) {
                    network.members.get(kill.node()).peer().halt();
                    network.stop(kill.node());
                    network.start(kill.node());
                    restarted = true;
                }
                if (!restarted && isOver(network, session)) {
                    session = lock(network, ++salt); // it was not at work in this one
                }
                endIfConnected(network, session);
                Thread.sleep(100);
            }
            assertEquals(kill.at() == At.STEP ? 1 : 0, network.failures.size(), kill.toString());
            assertNoContradiction(network, kill);
        }
    }

    private static void failAfter(int steps, Member member) {
        AtomicInteger left = new AtomicInteger(steps);
        member.peer().book().listen(new SessionBook.Listener() {
            @Override
            public void moved(SessionKey session, Configuration machine) {}

            @Override
            public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
                if (left.getAndDecrement() == 0) {
                    throw new IllegalStateException("killed");
                }
            }
        });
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

    /** All come to the same sound ledger, in which no chain has forked. */
    private static void assertNoContradiction(TestNetwork network, Kill kill) throws Exception {
        new Owners(network.members, 120_000)
                .await(
                        kill + ": all have the same ledger",
                        () -> network.members.stream()
                                        .map(member -> new LiveLedger(member.peer())
                                                .read(own -> Map.copyOf(own.node()
                                                        .history()
                                                        .ledger()
                                                        .accounts())))
                                        .distinct()
                                        .count()
                                == 1);
        for (Member member : network.members) {
            String where = kill + " at " + member.name();
            new LiveLedger(member.peer()).read(own -> {
                assertEquals(List.of(), own.checkInvariants(), where);
                History history = own.node().history();
                history.forEach(fact -> assertTrue(
                        !(fact instanceof Entry entry) || history.ledger().isOnChain(entry.id()),
                        where + ": displaced " + fact));
                return true;
            });
        }
    }
}
