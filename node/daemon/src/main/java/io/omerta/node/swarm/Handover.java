package io.omerta.node.swarm;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Sees to it that each VM of a detached job runs without this node, or that its owner is told for how long it does. */
final class Handover {
    /** Half a minute and more: providers and meters are asked every ten seconds, and those of a large job take a few more machines each time. */
    private static final int PATIENCE_TICKS = 70;

    private final Consumer<String> say;
    private final Set<String> goOn = ConcurrentHashMap.newKeySet();
    private final Set<String> needNode = ConcurrentHashMap.newKeySet();
    private long patientUntil = Long.MAX_VALUE;

    Handover(Consumer<String> say) {
        this.say = say;
    }

    /** To be called by one thread, again and again while no more machines are to come. */
    void look(List<Fleet.Machine> machines, long tick) {
        boolean isWaiting = false;
        for (Fleet.Machine machine : machines) {
            Fleet.Leave leave = goOn.contains(machine.id()) ? Fleet.Leave.GOES_ON : machine.leave();
            if (leave == Fleet.Leave.TOO_SHORT) {
                warn(
                        machine,
                        "the provider's trust in it does not cover the whole job (its owner can raise that with \"omerta node trust\")");
            } else if (leave == Fleet.Leave.ASKED && tick >= patientUntil) {
                warn(
                        machine,
                        "the provider, or three of the five peers who are to pay in its place, have not answered");
            } else if (leave == Fleet.Leave.ASKED) {
                isWaiting |= !needNode.contains(machine.id());
            } else if (goOn.add(machine.id())) {
                patientUntil = Long.MAX_VALUE;
                if (needNode.contains(machine.id())) {
                    say.accept("the VM " + machine.id() + " now goes on without this node");
                }
            }
        }
        patientUntil = isWaiting ? Math.min(patientUntil, tick + PATIENCE_TICKS) : Long.MAX_VALUE;
    }

    private void warn(Fleet.Machine machine, String why) {
        if (!needNode.contains(machine.id())) {
            say.accept("keep this node running and connected: " + why + ", so without it the VM " + machine.id()
                    + " pauses " + when(machine) + ", and is deleted after ten minutes plus the time that it has run");
            needNode.add(machine.id());
        }
    }

    private static String when(Fleet.Machine machine) {
        long minutes = machine instanceof Detachable paid ? paid.aloneSeconds() / 60 : 0;
        if (minutes < 2) {
            return "within two minutes";
        }
        return "after " + (minutes < 60 ? "" : minutes / 60 + " h ") + minutes % 60 + " min";
    }

    /** Whether a VM goes on alone, or the owner has been told that it does not. For any thread. */
    boolean isDecided(String vm) {
        return goesOn(vm) || needNode.contains(vm);
    }

    /** Whether a VM runs without this node. For any thread. */
    boolean goesOn(String vm) {
        return goOn.contains(vm);
    }
}
