package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Signs whatever may suit it, at the edges of the hours that the rules are made of, and tells some neighbours sooner than others:
 * second locks of the same money for names of its own, with receipts and closings; a second closing of what it has sold; locks of
 * money that is not there; and second locks in the names of others. What it does follows from its secret, so that it is another
 * attack in each run.
 */
final class ChainWriting implements MoneyAttacker.Plot {
    private static final long HOUR = MoneyTerms.HOUR;
    private static final long[] DELAYS = {
        0, 1, 60, HOUR / 2 - 60, HOUR - 60, HOUR - 1, HOUR + 1, HOUR + 60, 2 * HOUR - 1, 2 * HOUR + 1, 3 * HOUR
    };

    private static final int NAMES = 5;

    /** Of how many locks of others one is contested in their name. */
    private static final int SLANDERED_ONE_IN = 4;

    private final WrittenStatements written;
    private final SeededSampling draws;

    ChainWriting(WrittenStatements written, Hash secret) {
        this.written = written;
        this.draws = new SeededSampling(secret);
    }

    @Override
    public void heard(Struct statement, MoneyAttacker.Desk desk) {
        if (!StatementReader.isLock(statement)) {
            return;
        }
        MoneyLock lock = written.read(statement);
        if (lock.account().equals(written.name(0))) {
            if (!isOwn(lock)) {
                for (long rivals = draws.nextBelow(3); rivals > 0; rivals--) {
                    contest(lock, desk);
                }
            }
        } else if (lock.provider().equals(written.name(0))) {
            long total = draws.nextBelow(2) * lock.amountMicros();
            Struct closing = written.writer(0).closing(lock.id(), total, null);
            desk.tell(delay(), some(), List.of(closing));
        } else if (draws.nextBelow(SLANDERED_ONE_IN) == 0) {
            desk.tell(delay(), some(), List.of(written.slander(statement, 1)));
            spendNothing(lock, desk);
        }
    }

    /** Whether its provider is one of its names. */
    private boolean isOwn(MoneyLock lock) {
        for (int name = 1; name <= NAMES; name++) {
            if (lock.provider().equals(written.name(name))) {
                return true;
            }
        }
        return false;
    }

    private void contest(MoneyLock lock, MoneyAttacker.Desk desk) {
        int mule = 1 + (int) draws.nextBelow(NAMES);
        long amount = lock.amountMicros() / (1 + draws.nextBelow(2));
        long[] graces = {0, Math.min(MoneyTerms.DAY, lock.graceSeconds()), lock.graceSeconds()};
        Struct rival = written.rival(lock, written.name(mule), amount, graces[(int) draws.nextBelow(graces.length)]);
        // From then on, the delays fall on both sides of the last moment for a claim.
        long nearDeadline = Math.max(0, written.read(rival).serveUntilSeconds() - desk.nowSeconds());
        long delay = delay();
        desk.tell(delay, some(), List.of(rival));
        for (long claims = draws.nextBelow(3); claims > 0; claims--) {
            desk.tell(
                    (draws.nextBelow(3) == 0 ? nearDeadline : delay) + delay(),
                    some(),
                    written.claims(written.id(rival), mule, amount * draws.nextBelow(3) / 2));
        }
    }

    /** A name that has nothing locks as much as somebody who has. */
    private void spendNothing(MoneyLock like, MoneyAttacker.Desk desk) {
        int name = 1 + (int) draws.nextBelow(NAMES);
        Struct lock = written.lock(
                name, null, like.provider(), like.amountMicros(), like.rateMicros(), desk.nowSeconds(), 2 * HOUR);
        desk.tell(delay(), some(), List.of(lock));
    }

    private long delay() {
        return DELAYS[(int) draws.nextBelow(DELAYS.length)];
    }

    /** All neighbours, one half or the other, or one. */
    private IntPredicate some() {
        int choice = (int) draws.nextBelow(4);
        return choice == 0 ? any -> true : choice == 3 ? first() : neighbour -> neighbour % 2 == choice - 1;
    }

    private IntPredicate first() {
        int one = (int) draws.nextBelow(8);
        return neighbour -> neighbour == one;
    }
}
