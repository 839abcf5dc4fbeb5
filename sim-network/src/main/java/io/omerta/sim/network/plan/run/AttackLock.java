package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Struct;
import java.util.List;

/** A lock that the attacker has signed, and the statement that says so. */
record AttackLock(MoneyLock lock, Struct signed) {
    static AttackLock of(Members members, Struct unsigned) {
        MoneyLock lock = members.reader.lock(unsigned);
        return new AttackLock(lock, members.writer(lock.account()).signed(unsigned, List.of()));
    }
}
