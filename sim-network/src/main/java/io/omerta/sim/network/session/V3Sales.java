package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.OfferedPrices;
import io.omerta.sim.network.session.history.HistoryAudit;

/**
 * Notes the price of each sale, and tells the audit what an honest provider has earned when its rental ends. Until then
 * the receipts are private.
 */
record V3Sales(
        SessionPopulation population,
        StatementReader reader,
        OfferedPrices prices,
        ProviderPrices asked,
        HistoryAudit audit,
        Runnable changed)
        implements SessionListener {
    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        MachineView machine = outcome.next();
        prices.observe(session, machine);
        if (machine.state().terminal()
                && session.transaction().equals("01@2")
                && session.role().equals("Provider")
                && population.conduct(node) == null
                && machine.variable("lock") instanceof Struct signed
                && machine.variable("total") instanceof Value.Int total) {
            MoneyLock lock = reader.lock(signed);
            long servedMicros = prices.servedMicros(session.session(), machine);
            audit.served(node, lock.id(), lock.account(), total.value(), servedMicros, timeNanos);
            asked.rentalEnded(node, lock.account());
            changed.run();
        }
    }

    @Override
    public void retire(Hash session) {
        prices.retire(session);
    }
}
