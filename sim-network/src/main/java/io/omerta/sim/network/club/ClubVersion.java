package io.omerta.sim.network.club;

import io.omerta.protocol.host.Machine;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;

/** What differs between the protocol versions of a club: its nodes, what their owners do about them, and the audit. */
interface ClubVersion {
    /** A member's node, from this start to the next. */
    Machine node(Member member);

    /** Before the computers connect. */
    default void prepare(int minute) {}

    /** The owners look at their nodes, before they rent. */
    void advise(int minute);

    void audit(int minute);

    boolean isOver();

    List<Check> checks();

    List<Observation> observations();

    /** Who lost what, the greatest first. */
    default List<String> losses() {
        return List.of();
    }
}
