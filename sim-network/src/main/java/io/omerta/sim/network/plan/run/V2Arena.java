package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.plan.Challenge;

/** Honest nodes with the ledger of protocol v2. */
abstract class V2Arena extends Arena {
    final Relay relay = new Relay(this);
    final LockHistory history = new LockHistory(this);

    V2Arena(Challenge challenge, EventKernel kernel) {
        super(challenge, kernel);
    }

    /** To be read only. */
    abstract MoneyNode money(int node);

    /** Whether nodes exchange statements themselves unless the attacker delays them. */
    abstract boolean hasGossip();

    /** How many nodes {@link #requireSafeRestarts} checks. */
    int restartedNodes() {
        return nodes();
    }

    /** Asks an honest witness to sign. */
    abstract void propose(int witness, AttackLock lock);

    @Override
    final void watch(MoneyLock lock) {
        history.watch(lock);
    }

    @Override
    final String obstacle(int node, AttackLock lock) {
        return lock.obstacle(money(node).books());
    }

    @Override
    final void requireInvariants() {
        for (int node = 0; node < nodes(); node++) {
            money(node).books().requireInvariants("honest node " + node);
        }
    }

    /** Ends the run if a restart would change an honest node's money. Only the complete rules promise that it does not. */
    final void requireSafeRestarts() {
        if (members.terms.rules().equals(MoneyRule.ALL)) {
            for (int node = 0; node < restartedNodes(); node++) {
                new RestartAudit(
                                Challenge.nodeName(node),
                                members.identity(members.peer(node)),
                                members.setup(node),
                                members.all())
                        .require(money(node));
            }
        }
    }
}
