package io.omerta.cli.soak;

import io.omerta.node.api.NodeRequests;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.StepFailedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Rents stand-ins for VMs. The local API rents only real ones, so a consumer begins and ends a rental in this process. For any thread. */
final class Renters {
    /** A rental that has been asked for. */
    record Lease(int consumer, int provider, long lockMicros, Hash session) {
        String subject() {
            return "rental " + session.toHex().substring(0, 8) + " of " + Devnet.name(consumer) + " at "
                    + Devnet.name(provider);
        }
    }

    private record Purse(LivePeer life, Payment payment) {}

    private final SoakNodes nodes;
    private final Patience patience;
    private final Findings findings;

    private final Map<Integer, Purse> purses = new ConcurrentHashMap<>();
    private final Set<Lease> begun = ConcurrentHashMap.newKeySet();
    private final Map<Lease, Long> billsMicros = new ConcurrentHashMap<>();
    private final AtomicInteger ran = new AtomicInteger();

    Renters(SoakNodes nodes, Patience patience, Findings findings) {
        this.nodes = nodes;
        this.patience = patience;
        this.findings = findings;
    }

    /** The other party, who is a neighbour, as in a rental of {@code omerta machine}. */
    int partner(SoakPlan.Rental rental) throws InterruptedException, StepFailedException {
        List<Integer> neighbours = new ArrayList<>();
        patience.await(
                Devnet.name(rental.node()) + " has a neighbour",
                () -> neighbours.addAll(nodes.neighbours(rental.node())));
        return neighbours.get(rental.neighbour() % neighbours.size());
    }

    /** Returns when the VM runs, or the rental has come to nothing, as it may while one of the two is dead. */
    Lease begin(int consumer, int provider, long lockMicros) throws InterruptedException {
        ByteString salt = ByteString.of(
                ByteBuffer.allocate(Hash.BYTES).putLong(lockMicros).array());
        Lease lease = new Lease(
                consumer, provider, lockMicros, SessionId.of(nodes.ids().get(consumer), salt, new Sha256Hasher()));
        Payment.Purchase purchase = new Payment.Purchase(
                lease.session(), salt, nodes.ids().get(provider), lockMicros, SoakNodes.RATE_MICROS, false);
        begun.add(lease);
        Set<Payment> asked = new HashSet<>();
        var unused = patience.suffices(() -> step(lease, payment -> {
            // A node that has stopped meanwhile has dropped a command that it had not begun.
            if (!payment.knows(lease.session()) && !asked.contains(payment)) {
                payment.begin(purchase);
                asked.add(payment);
            }
            Stage stage = payment.standing(lease.session()).stage();
            ran.addAndGet(stage == Stage.RUNNING ? 1 : 0);
            return stage.compareTo(Stage.RUNNING) >= 0;
        }));
        return lease;
    }

    /** Ends a rental after a time, and returns when the consumer has its bill. */
    void use(Lease lease, long millis) throws InterruptedException {
        Thread.sleep(millis);
        boolean isOver = patience.suffices(() -> step(lease, payment -> {
            payment.end(lease.session());
            Payment.Standing standing = payment.standing(lease.session());
            if (standing.stage() == Stage.OVER) {
                billsMicros.put(lease, standing.paidMicros());
            }
            return standing.stage() == Stage.OVER;
        }));
        if (!isOver) {
            findings.doubt(lease.subject() + " has not ended");
        }
    }

    /** False while the consumer is away or takes no command. */
    private boolean step(Lease lease, Predicate<Payment> step) {
        try {
            return nodes.here(lease.consumer())
                    .map(node -> payment(lease.consumer(), node.peer()))
                    .filter(step)
                    .isPresent();
        } catch (RentException stoppedOrBusy) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // each life of a node has a peer of its own
    private Payment payment(int node, LivePeer life) {
        return purses.compute(
                        node,
                        (same, known) -> known != null && known.life() == life
                                ? known
                                : new Purse(life, new MeteredPayment(life, any -> true)))
                .payment();
    }

    /** Whether one of its two parties says that the VM runs and is paid for. */
    boolean runsAt(int node, Lease lease) {
        return nodes.ask(node, new NodeRequests.Tx(lease.session().toHex())).stream()
                .flatMap(answer -> answer.findValuesAsText("state").stream())
                .anyMatch(state -> state.equals("METERED") || state.startsWith("RUNNING"));
    }

    SoakReport.Rentals figures(int planned) {
        long paid = billsMicros.values().stream().filter(micros -> micros > 0).count();
        return new SoakReport.Rentals(planned, ran.get(), (int) paid);
    }

    Set<Lease> begun() {
        return Set.copyOf(begun);
    }

    /** What the consumers were told that the ended rentals have cost. */
    Map<Lease, Long> billsMicros() {
        return new HashMap<>(billsMicros);
    }
}
