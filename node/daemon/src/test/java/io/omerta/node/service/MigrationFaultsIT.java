package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.database.CrashPoints;
import io.omerta.node.database.StoreFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The steward Ann, and the member Bob, with a kill, a power failure and a full disk at each write from the base to the first start on
 * protocol v3. Each runs alone, so no neighbour makes up for a loss. {@code -Domerta.faults.stride=5} takes each fifth.
 */
@Timeout(3_600)
class MigrationFaultsIT {
    private static final int STRIDE = Integer.getInteger("omerta.faults.stride", 1);
    private static final long CREDIT = 1_000_000;
    private static final long FEE = 1_000;
    private static final String NAMED = "the list names the base";

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void nothingSignedIsLostOrPaidTwice(String name, @TempDir Path temporary) throws Exception {
        Path root = temporary.toRealPath();
        prepare(root, name);
        CrashPoints points = CrashPoints.record(root.resolve(name), Script.class, root.toString(), name);

        int states = points.checkStates(STRIDE, said -> check(root, name, said));
        int full = points.checkFaults(CrashPoints.Fault.FULL_DISK, STRIDE, said -> check(root, name, said));

        System.out.println(name + ": " + states + " states, " + full + " full disks");
        assertTrue(states >= 60 / STRIDE && full >= 20 / STRIDE);
    }

    /** Ann has paid 7 credits before the base. Bob has the list that names it, and has paid 2 since. */
    private static void prepare(Path root, String name) throws Exception {
        try (MovingNetwork net = new MovingNetwork(root, Instant.now().plusSeconds(60))) {
            net.found("ann", "bob");
            net.payUnderV2("ann", "bob", "7");
            // A ledger has an old balance only once it has recorded that it was online.
            net.pass(Duration.ofMinutes(20));
            if (name.equals("bob")) {
                net.block("ann", "terms");
                Path blocked = net.block("bob", "base");
                net.migrate("ann");
                net.await("Bob has the list", () -> V2BaseWatch.named(net.node("bob"))
                        .isPresent());
                net.payUnderV2("bob", "ann", "2");
                net.stop("bob");
                net.unblock(blocked);
            }
        }
    }

    private static MovingNetwork network(Path root) {
        return new MovingNetwork(root, Instant.now().plus(Duration.ofMinutes(22)));
    }

    /** Goes on from wherever the folder is, as node and owner would. */
    private static void move(MovingNetwork net, String name, Consumer<String> say) throws Exception {
        net.start(name);
        RunningNode node = net.node(name);
        if (!net.hasSwitched(name)) {
            net.await(name + " acts", () -> net.node(name).peer().listening().isEmpty());
        }
        if (!net.hasSwitched(name)) {
            CrashScript.whileRunning(node, () -> {
                if (V2BaseWatch.named(node).isEmpty()) {
                    say.accept("takes a base");
                    net.migrate(name);
                    say.accept(NAMED);
                } else if (!Files.exists(node.folder().root().resolve(MigrationFiles.BASE))) {
                    // As after fetching it.
                    new MigrationFiles(node.folder())
                            .write(new MigrationFiles(net.folder("ann"))
                                    .requireBase(V2BaseWatch.named(node).orElseThrow()));
                }
                TestNodes.await(() -> node.isToRestart()
                        || node.ledger().warnings(node).toString().contains("tries again"));
            });
            if (!node.isToRestart()) {
                throw NodeRefusedException.passing(node.ledger().warnings(node).toString(), null);
            }
            net.awaitSwitch(name);
        }
    }

    private static void check(Path root, String name, List<String> said) throws Exception {
        said.stream()
                .filter(line -> line.startsWith("ended"))
                .forEach(line -> assertTrue(line.matches("(?i)ended for now.*(space|disk).*"), line));
        try (MovingNetwork net = network(root)) {
            move(net, name, line -> assertFalse(said.contains(NAMED) || name.equals("bob"), "the list is lost"));

            long paidBack = name.equals("bob") ? 2 * CREDIT : 0;
            assertEquals(93 * CREDIT - FEE + paidBack, net.balanceMicros(name, "ann"));
            assertEquals(107 * CREDIT - paidBack - (paidBack > 0 ? FEE : 0), net.balanceMicros(name, "bob"));
            String old = net.ask(name, "status").path("old_balance").asText();
            assertTrue(old.endsWith("in full"), old);
            assertFalse(new StoreFolders(net.folder(name).root()).keepsDamaged(), "the history counts as damaged");
        }
    }

    /** The program that meets the faults. */
    public static final class Script {
        private Script() {}

        public static void main(String[] args) {
            try {
                MovingNetwork net = network(Path.of(args[0]));
                move(net, args[1], CrashPoints::say);
                net.close();
                System.exit(0);
            } catch (NodeRefusedException e) {
                CrashPoints.say("ended " + (e.isPassing() ? "for now: " : "for good: ") + e.getMessage());
            } catch (IOException e) {
                CrashPoints.say("the test could not write the configuration");
            } catch (Exception e) {
                CrashPoints.say("ended by a defect: " + e);
                e.printStackTrace();
            }
            System.exit(1);
        }
    }
}
