package io.omerta.sim.network.club;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.ProcessFault;
import io.omerta.sim.network.workload.WorkloadContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Puts every change in the life of a v3 club on its agenda, and injects the partition and the wrong clocks of its plan. */
final class WakeUps {
    private final Club club;
    private final Agenda agenda;
    private final WorkloadContext context;
    private final List<BitSet> neighbours = new ArrayList<>();

    WakeUps(ClubParts parts, WorkloadContext context) {
        this.club = parts.club();
        this.agenda = parts.agenda();
        this.context = context;
        club.plan.members().forEach(member -> neighbours.add(new BitSet()));
    }

    /** To be called at the end of each wake-up. */
    void after(int minute) {
        if (minute == 0) {
            begin();
        }
        for (int node = 0; node < club.count(); node++) {
            agenda.wakeAt(club.plan.nextSwitch(node, minute));
            BitSet now = club.member(node).neighbours;
            if (!now.equals(neighbours.get(node))) {
                neighbours.set(node, (BitSet) now.clone());
                // Lists have spread by then, and a little later the owners look.
                agenda.wakeAt(minute + 1L);
                agenda.wakeAt((long) minute + ClubSteward.ADMISSION_MINUTES);
            }
        }
        long nanos = club.nowNanos();
        if (context.faults().stream()
                .anyMatch(
                        fault -> comesAndGoes(fault) && fault.at() <= nanos && nanos - fault.at() < fault.duration())) {
            agenda.wakeAt(minute + 1L);
        }
    }

    private static boolean comesAndGoes(Fault fault) {
        return fault instanceof ProcessFault || (fault instanceof Fault.Partition cut && cut.flapPeriod() > 0);
    }

    private void begin() {
        Stream.concat(club.plan.events().stream(), club.plan.intentions().stream())
                .forEach(event -> {
                    agenda.wakeAt(event.minute());
                    agenda.wakeAt(event.until());
                });
        club.plan.wishes().forEach(wish -> agenda.wakeAt(wish.minute()));
        for (Fault fault : context.faults()) {
            // The minute after, since a fault of the very same instant may not have begun yet.
            agenda.wakeAt(fault.at() / VirtualTime.MINUTE + 1);
            agenda.wakeAt(fault.at() / VirtualTime.MINUTE + fault.duration() / VirtualTime.MINUTE + 2);
        }
        Network network = club.network;
        new FaultInjector(
                        network.kernel(),
                        network.conditions(),
                        network.control(),
                        network.population(),
                        context.streams())
                .schedule(drawnFaults());
    }

    private List<Fault> drawnFaults() {
        List<Fault> faults = new ArrayList<>();
        for (ClubPlan.Event event : events(ClubPlan.Kind.HAS_WRONG_CLOCK)) {
            faults.add(new Fault.Clock(
                    at(event), length(event), members(List.of(event)), event.other() * VirtualTime.SECOND, 0));
        }
        List<ClubPlan.Event> cutOff = events(ClubPlan.Kind.IS_CUT_OFF);
        if (!cutOff.isEmpty()) {
            faults.add(new Fault.Partition(
                    at(cutOff.get(0)),
                    length(cutOff.get(0)),
                    Fault.PartitionShape.SYMMETRIC,
                    List.of(members(cutOff), new NodeSelector.Others()),
                    0,
                    Fault.InFlight.DROP));
        }
        return faults;
    }

    private List<ClubPlan.Event> events(ClubPlan.Kind kind) {
        return club.plan.events().stream().filter(event -> event.kind() == kind).toList();
    }

    private NodeSelector members(List<ClubPlan.Event> events) {
        return new NodeSelector.Ids(
                events.stream().map(event -> club.name(event.member())).toList());
    }

    /** Just before the wake-up of its minute. */
    private static long at(ClubPlan.Event event) {
        return Math.max(0, event.minute() * VirtualTime.MINUTE - 1);
    }

    private static long length(ClubPlan.Event event) {
        return (event.until() - event.minute()) * VirtualTime.MINUTE;
    }
}
