package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.history.HistoryAudit;

/** Tells the audit of protocol v3 what an honest provider has earned, when its rental ends. Until then the receipts are private. */
record V3Sales(SessionPopulation population, StatementReader reader, HistoryAudit audit, Runnable changed)
        implements SessionListener {
    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        MachineView machine = outcome.next();
        if (machine.state().terminal()
                && session.transaction().equals("01@2")
                && session.role().equals("Provider")
                && population.conduct(node) == null
                && machine.variable("lock") instanceof Struct signed
                && machine.variable("total") instanceof Value.Int total
                && machine.variable("count") instanceof Value.Int millis) {
            MoneyLock lock = reader.lock(signed);
            long servedMicros = machine.variable("owed") instanceof Value.Int owed
                    ? owed.value()
                    : Price.ofSeconds(millis.value() / 1_000, lock.rateMicros(), lock.amountMicros());
            audit.served(node, lock.id(), lock.account(), total.value(), servedMicros, timeNanos);
            changed.run();
        }
    }
}
