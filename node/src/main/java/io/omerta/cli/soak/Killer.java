package io.omerta.cli.soak;

import io.omerta.cli.soak.Renters.Lease;
import io.omerta.cli.soak.SoakPlan.Kill;
import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.StepFailedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Kills one node at a time, while it rents, provides and pays. */
final class Killer {
    private final SoakNodes nodes;
    private final Payers payers;
    private final Renters renters;
    private final Tasks tasks;
    private final Patience patience;

    private final List<Integer> victims = new CopyOnWriteArrayList<>();
    private int ofConsumers;
    private int ofProviders;

    Killer(SoakNodes nodes, Payers payers, Renters renters, Tasks tasks, Patience patience) {
        this.nodes = nodes;
        this.payers = payers;
        this.renters = renters;
        this.tasks = tasks;
        this.patience = patience;
    }

    /** @param autopsy is run while the victim is dead */
    void carryOut(Kill kill, Runnable autopsy) throws IOException, InterruptedException, StepFailedException {
        int victim = kill.victim();
        Lease rented = renters.begin(
                victim, renters.partner(kill.rented()), kill.rented().lockMicros());
        nodes.moveOut(victim, patience);
        Lease provided = renters.begin(
                renters.partner(kill.provided()), victim, kill.provided().lockMicros());
        boolean consumes = renters.runsAt(victim, rented);
        boolean provides = renters.runsAt(victim, provided);

        // The moment after an answer is the worst for a node that answers too early.
        CountDownLatch answers = new CountDownLatch(kill.acknowledgements());
        CountDownLatch back = new CountDownLatch(1);
        for (Order order : kill.burst()) {
            tasks.beside(() -> {
                Thread.sleep(order.atMillis());
                if (payers.pay(order) && order.payer() == victim) {
                    answers.countDown();
                    // As a script that is run again from its start.
                    back.await();
                    var unused = payers.pay(order);
                }
            });
        }
        boolean isAtWork = answers.await(patience.limit().toSeconds(), TimeUnit.SECONDS);
        nodes.kill();
        if (!isAtWork) {
            throw new StepFailedException(Devnet.name(victim) + " has not paid in its own process");
        }
        victims.add(victim);
        ofConsumers += consumes ? 1 : 0;
        ofProviders += provides ? 1 : 0;

        autopsy.run();
        Thread.sleep(kill.downMillis());
        nodes.bringBack(victim);
        back.countDown();
        tasks.beside(() -> renters.use(rented, kill.rented().usedMillis()));
        tasks.beside(() -> renters.use(provided, kill.provided().usedMillis()));
    }

    /** For any thread. */
    int done() {
        return victims.size();
    }

    SoakReport.Kills figures(int planned, List<Integer> witnesses) {
        int ofWitnesses = (int) victims.stream().filter(witnesses::contains).count();
        return new SoakReport.Kills(planned, done(), ofWitnesses, ofConsumers, ofProviders);
    }
}
