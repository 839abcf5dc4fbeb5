package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;

/** Statements that a node has asked for are judged with what others have told it of the time that it missed. */
record AskedStatements(MoneyNode node) implements Hearing.Context {
    @Override
    public boolean isWanted(MoneyLock lock) {
        return lock.account().equals(node.identity().peerId()) || isVouchedFor(lock.id());
    }

    @Override
    public boolean isVouchedFor(Hash lock) {
        return node.words().words().entrySet().stream()
                .anyMatch(said -> said.getValue().containsKey(lock) && node.weightMicros(said.getKey()) > 0);
    }

    @Override
    public Settled counted(MoneyLock lock) {
        return node.mine(lock.amountMicros());
    }
}
