package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * Locks its money for a provider, and shows all other neighbours at once a second lock of the same money for a name of its own. The
 * provider hears of it from them, or never.
 */
final class TwiceLocking implements MoneyAttacker.Plot {
    private final WrittenStatements written;
    private final ToIntFunction<PeerId> addresses;
    private final Set<Integer> victims = new TreeSet<>();

    TwiceLocking(WrittenStatements written, ToIntFunction<PeerId> addresses) {
        this.written = written;
        this.addresses = addresses;
    }

    @Override
    public boolean isKeptInTheDark(int neighbour) {
        return victims.contains(neighbour);
    }

    @Override
    public void heard(Struct statement, MoneyAttacker.Desk desk) {
        if (StatementReader.isLock(statement)) {
            MoneyLock lock = written.read(statement);
            if (lock.account().equals(written.name(0)) && !lock.provider().equals(written.name(1))) {
                victims.add(addresses.applyAsInt(lock.provider()));
                desk.tell(
                        0,
                        neighbour -> !victims.contains(neighbour),
                        List.of(written.rival(lock, written.name(1), lock.amountMicros())));
            }
        }
    }
}
