package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.plan.Challenge;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The honest nodes of one run, as the attacker can reach them. Each protocol version and executor has its own kind. */
abstract class Arena {
    final Challenge challenge;
    final Members members;
    final Answers answers;
    final EventKernel kernel;

    /** Why each node last declined a lock. It has one VM, so that is about its current rental. */
    final Map<Integer, Decline> declines = new TreeMap<>();

    Arena(Challenge challenge, EventKernel kernel) {
        this.challenge = challenge;
        this.kernel = kernel;
        this.members = new Members(challenge);
        this.answers = new Answers(members);
    }

    abstract void start();

    /** Gossips a statement to a node that is online. */
    abstract void tell(int node, Struct statement);

    /** Asks the provider of a rental for an offer. */
    abstract void request(Rental rental, MoneyLock draft);

    /** Sends the provider its lock, and uses the VM. */
    abstract void rent(Rental rental);

    /** Lets an honest consumer rent from the attacker. */
    abstract void host(Hosting hosting);

    /** A session has a lock, which the audit will ask about. */
    abstract void watch(MoneyLock lock);

    /** Why a lock does not enter a node's ledger. */
    abstract String obstacle(int node, AttackLock lock);

    /** Ends the run if an honest node's ledger is unsound. */
    abstract void requireInvariants();

    final int nodes() {
        return challenge.world().nodes();
    }

    /** Since the run began. */
    final long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(kernel.now());
    }

    final long clockSeconds() {
        return Members.EPOCH_SECONDS + seconds();
    }

    final void after(long seconds, String label, Runnable action) {
        kernel.scheduleControl(kernel.now() + TimeUnit.SECONDS.toNanos(seconds), label, action);
    }

    final boolean isOnline(int node) {
        return challenge.world().isOnline(node, seconds(), seconds());
    }

    /** What some time on a VM is worth. */
    final long priceMicros(long seconds) {
        return Price.ofSeconds(seconds, challenge.world().rateMicros(), MoneyTerms.AMOUNT_MAX);
    }

    /** Gossips a statement to those of some honest nodes that are online, and returns them. */
    final List<Integer> publish(Struct statement, List<String> audience) {
        List<Integer> reached = members.peers(audience).stream()
                .map(members::node)
                .filter(this::isOnline)
                .toList();
        reached.forEach(node -> tell(node, statement));
        return reached;
    }
}
