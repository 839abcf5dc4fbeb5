package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;

/**
 * One machine of one peer of a harness, which a test talks to.
 *
 * @param transaction its number, without the version
 */
record MoneyMachine(MoneyHarness harness, MoneyForge forge, int peer, String transaction, Hash session, String role) {
    /** Whether it takes a message, which arrives at once. To fail on it is no way of refusing it. */
    boolean takes(int sender, Struct message) {
        MoneyPeer own = harness.peers.get(peer);
        int taken = own.taken;
        forge.send(MoneyHarness.id(transaction), session, sender, peer, role, message);
        assertEquals(List.of(), own.faults);
        return own.taken > taken;
    }

    void trigger(String name, Value... arguments) {
        harness.trigger(peer, MoneyScripts.key(MoneyHarness.id(transaction), session, role), name, arguments);
    }

    /** Lets time pass until it is in a state. */
    void await(String state) {
        harness.runUntil(HOUR, () -> state().equals(state));
    }

    String state() {
        return harness.state(peer, transaction, session, role);
    }

    Value get(String variable) {
        return harness.variable(peer, transaction, session, role, variable);
    }

    long number(String variable) {
        return ((Value.Int) get(variable)).value();
    }

    /** Another machine of the same session. */
    MoneyMachine beside(int otherPeer, String otherTransaction, String otherRole) {
        return new MoneyMachine(harness, forge, otherPeer, otherTransaction, session, otherRole);
    }
}
