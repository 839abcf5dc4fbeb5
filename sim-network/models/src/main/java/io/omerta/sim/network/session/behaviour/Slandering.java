package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;

/**
 * Accuses everybody whose lock it hears of, under many names: each has got a second lock of the same money, it says, and shows one
 * that the accused has never signed.
 */
final class Slandering implements MoneyAttacker.Plot {
    /** Names for each lock; ten such peers are a thousand. */
    private static final int NAMES = 100;

    private final WrittenStatements written;

    Slandering(WrittenStatements written) {
        this.written = written;
    }

    @Override
    public void heard(Struct statement, MoneyAttacker.Desk desk) {
        if (StatementReader.isLock(statement)
                && !written.read(statement).account().equals(written.name(0))) {
            List<Struct> accusations = new ArrayList<>();
            for (int name = 1; name <= NAMES; name++) {
                accusations.add(written.slander(statement, name));
            }
            desk.tell(1, any -> true, accusations);
        }
    }
}
