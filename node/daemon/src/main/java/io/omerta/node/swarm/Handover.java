package io.omerta.node.swarm;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Gives the machines of a detached job all that is left to do, and sees to it that each is paid for without this node. */
final class Handover {
    /** Half a minute and more: meters are asked every ten seconds, and those of a large job take a few more machines each time. */
    private static final int PATIENCE_TICKS = 70;

    private final TaskBook book;
    private final TaskScript script;
    private final Consumer<String> say;
    private final Set<String> haveTasks = ConcurrentHashMap.newKeySet();
    private final Set<String> goOn = ConcurrentHashMap.newKeySet();
    private final Set<String> needNode = ConcurrentHashMap.newKeySet();
    private long patientUntil = Long.MAX_VALUE;

    Handover(TaskBook book, TaskScript script, Consumer<String> say) {
        this.book = book;
        this.script = script;
        this.say = say;
    }

    /** Sends a VM the files that an attempt needs. */
    interface Staging {
        void stage(Fleet.Machine machine, Attempt attempt) throws IOException;
    }

    /** To be called by one thread, again and again while no more machines are to come. */
    void look(List<Fleet.Machine> machines, long tick, Staging staging) throws IOException {
        leave(machines, tick);
        deal(machines.stream().filter(machine -> !machine.isSilent()).toList(), staging);
    }

    private void deal(List<Fleet.Machine> machines, Staging staging) throws IOException {
        if (book.waiting() > 0) {
            machines.forEach(machine -> haveTasks.remove(machine.id()));
        }
        List<Fleet.Machine> lacking = machines.stream()
                .filter(machine -> !haveTasks.contains(machine.id()))
                .toList();
        if (lacking.isEmpty()) {
            return;
        }
        Map<String, List<Attempt>> dealt =
                book.deal(lacking.stream().map(Fleet.Machine::id).toList());
        for (Fleet.Machine machine : lacking) {
            List<Attempt> attempts = dealt.get(machine.id());
            if (attempts != null) {
                for (Attempt attempt : attempts) {
                    staging.stage(machine, attempt);
                }
                int unused = machine.run(script.queue(attempts), output -> {});
                haveTasks.add(machine.id());
            }
        }
    }

    private void leave(List<Fleet.Machine> machines, long tick) {
        boolean isWaiting = false;
        for (Fleet.Machine machine : machines) {
            Fleet.Leave leave = goOn.contains(machine.id()) ? Fleet.Leave.GOES_ON : machine.leave();
            if (leave == Fleet.Leave.NO_METERS) {
                warn(machine, "this node has not dealt with five other peers who could pay in its place");
            } else if (leave == Fleet.Leave.ASKED && tick >= patientUntil) {
                warn(machine, "fewer than three of the five peers who are to pay in its place have answered");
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
                    + " pauses within a minute, and is deleted after ten minutes plus the time that it has run");
            needNode.add(machine.id());
        }
    }

    /** Whether the machines have all tasks, and it has been told of each that it needs this node, if it does. For any thread. */
    boolean isOver() {
        return book.waiting() == 0
                && book.machines().stream()
                        .allMatch(id -> haveTasks.contains(id) && (goOn.contains(id) || needNode.contains(id)));
    }

    /** Whether the job is done without this node. For any thread. */
    boolean isAlone() {
        return isOver() && goOn.containsAll(book.machines());
    }
}
