package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.database.CrashPoints;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A steward starts, admits a member, pays, testifies, seals and restarts; and what must hold wherever that is cut off. */
public final class CrashScript {
    static final int PAYMENTS = 3;

    /** A member that is never online. */
    static final PeerId PAYEE = new Ed25519Signer(KeyPair.ofPrivateKey(new byte[KeyPair.PRIVATE_KEY_BYTES])).peerId();

    private CrashScript() {}

    /** Leaves the stopped steward "ann". */
    static Path prepare(Path root) throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            net.awaitBalance(ann, ann.peerId(), V3Network.GRANT_MICROS);
            ann.admissions().admit(List.of(PAYEE), false, true);
            return ann.folder().root();
        }
    }

    /** Says what the member hears and the owner is told, and why the steward ends if it does. */
    public static void main(String[] args) throws Exception {
        V3Network net = new V3Network(Path.of(args[0]));
        StoreFolders.remove(net.folder("bob").root());
        try {
            RunningNode ann = net.start("ann");
            RunningNode bob = net.join("bob");
            bob.ledger().listen(new V3Observer() {
                @Override
                public void taken(Statement statement) {
                    CrashPoints.say(statement.kind() + " " + statement.id().toHex());
                }
            });
            whileRunning(ann, () -> {
                net.ask(ann, "admit", "peer", bob.peerId().toHex());
                CrashPoints.say("admitted");
                pay(net, ann, 1, CrashPoints::say);
                pay(net, ann, 2, CrashPoints::say);
                net.awaitBalance(bob, PAYEE, V3Network.GRANT_MICROS + 3_000_000);
            });
            net.stop(ann);
            RunningNode again = net.start("ann");
            whileRunning(again, () -> pay(net, again, 3, CrashPoints::say));
            net.close();
            System.exit(0);
        } catch (NodeRefusedException e) {
            CrashPoints.say("ended " + (e.isPassing() ? "for now: " : "for good: ") + e.getMessage());
        } catch (RuntimeException e) {
            CrashPoints.say("ended by a defect: " + e);
            e.printStackTrace();
        }
        System.exit(1);
    }

    interface Work {
        void run() throws Exception;
    }

    /** If the work fails or the node ends, this throws what ends the node, or has refused a command for now. */
    static void whileRunning(RunningNode node, Work work) throws InterruptedException {
        CompletableFuture<Void> over = new CompletableFuture<>();
        inBackground(node::awaitEnd, over::completeExceptionally);
        inBackground(
                () -> {
                    work.run();
                    over.complete(null);
                },
                failure -> {
                    if (failure instanceof NodeRefusedException refused && refused.isPassing()) {
                        over.completeExceptionally(refused);
                    }
                    // The node's own reason comes a moment later, if there is one.
                    CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS)
                            .execute(() -> over.completeExceptionally(new IllegalStateException(failure)));
                });
        try {
            over.get();
        } catch (ExecutionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    private static void inBackground(Work work, Consumer<Exception> failed) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (Exception e) {
                failed.accept(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Payment n is of n credits, and has its number as its id. */
    static void pay(V3Network net, RunningNode ann, int number, Consumer<String> say) throws IOException {
        String statement = net.ask(ann, "pay", "peer", PAYEE.toHex(), "amount", "" + number, "id", "" + number)
                .path("statement")
                .asText();
        if (statement.isEmpty()) {
            throw new IOException("the node cannot tell whether it has paid");
        }
        say.accept("PAYMENT " + statement);
    }

    /** Starts the steward alone, and has its owner ask for every payment again. */
    static void check(Path root, int payments, List<String> said) throws IOException {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.start("ann");
            assertFalse(new StoreFolders(ann.folder().root()).keepsDamaged(), "the history counts as damaged");
            assertEquals(0, ann.<Long>look(peer -> peer.chain().firstHeight()), "the node counts as restored");
            List<PeerId> listed = ann.look(Peer::members).listed();
            for (String line : said) {
                String last = line.substring(line.indexOf(' ') + 1);
                if (line.startsWith("ended")) {
                    assertTrue(line.startsWith("ended for now") && line.matches("(?i).*(space|disk).*"), line);
                } else if (line.equals("admitted")) {
                    assertEquals(3, listed.size());
                } else {
                    assertTrue(
                            ann.ledger()
                                    .<Boolean>read(own -> own.node().archive().holds(Hash.ofHex(last))),
                            "lost: " + line);
                }
            }
            for (int number = 1; number <= payments; number++) {
                pay(net, ann, number, line -> {});
            }
            ann.ledger().read(own -> {
                History history = own.node().history();
                assertEquals(
                        listed,
                        own.accounts()
                                .filter(id -> history.ledger().account(id).grantMicros() > 0)
                                .sorted()
                                .toList(),
                        "the members and their grants");
                assertEquals(
                        V3Network.GRANT_MICROS + 500_000L * payments * (payments + 1),
                        history.ledger().balanceMicros(PAYEE));
                assertEquals(payments, history.ledger().account(ann.peerId()).length());
                List<Boolean> chains = history.heads(ann.peerId()).stream()
                        .map(head -> history.fact(head) instanceof Fact.StewardAct act && act.isWitnessed())
                        .toList();
                assertEquals(
                        chains.stream().distinct().toList(),
                        chains,
                        "the steward's chain of admissions or that of seals has forked");
                assertEquals(List.of(), own.checkInvariants());
                return true;
            });
        }
    }
}
