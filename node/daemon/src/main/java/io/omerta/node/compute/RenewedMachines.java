package io.omerta.node.compute;

import io.omerta.protocol.wire.Hash;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Which session has a renewed VM, and which one is to have it next. A VM keeps the id of its first session. Nothing here is stored,
 * since no VM outlives its node. For use by several threads.
 */
final class RenewedMachines {
    private final Map<Hash, Hash> currentOfMachine = new HashMap<>();
    private final Map<Hash, Hash> nextOfMachine = new HashMap<>();
    private final Map<Hash, Hash> machineOfSession = new HashMap<>();

    /** The VM that a session has or waits for. */
    synchronized Hash machine(Hash session) {
        return machineOfSession.getOrDefault(session, session);
    }

    /** The session that pays for a VM. */
    synchronized Hash current(Hash machine) {
        return currentOfMachine.getOrDefault(machine, machine);
    }

    synchronized Optional<Hash> next(Hash machine) {
        return Optional.ofNullable(nextOfMachine.get(machine));
    }

    /** Reserves a VM for one next session; gives the one for which it was reserved before. */
    synchronized Optional<Hash> reserve(Hash machine, Hash session) {
        Optional<Hash> replaced = cancel(machine);
        nextOfMachine.put(machine, session);
        machineOfSession.put(session, machine);
        return replaced;
    }

    /** Drops the reservation of a VM; gives its session. */
    synchronized Optional<Hash> cancel(Hash machine) {
        Optional<Hash> next = Optional.ofNullable(nextOfMachine.remove(machine));
        next.ifPresent(machineOfSession::remove);
        return next;
    }

    /** Drops the reservation of a session, if it has one. */
    synchronized void withdraw(Hash session) {
        if (nextOfMachine.remove(machine(session), session)) {
            machineOfSession.remove(session);
        }
    }

    /** Gives a VM to a session; false if it is not reserved for that one. */
    synchronized boolean move(Hash machine, Hash session) {
        if (!nextOfMachine.remove(machine, session)) {
            return false;
        }
        machineOfSession.remove(current(machine));
        currentOfMachine.put(machine, session);
        return true;
    }

    /** A VM is gone; gives the session that waited for it. */
    synchronized Optional<Hash> forget(Hash machine) {
        machineOfSession.remove(current(machine));
        currentOfMachine.remove(machine);
        return cancel(machine);
    }
}
