package io.omerta.sim.network.session;

import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.network.session.check.Progress;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import java.util.List;

/** What a simulation checks and measures in one protocol version. {@link SessionWorkload} chooses the version. */
interface SessionVersion {
    /** The check that sessions complete after the last fault. */
    Progress progress(Recovery recovery);

    /** All properties of this version, in the order in which they are reported. */
    List<SessionCheck> checks(SessionProperties.Common common);

    /** The transactions whose declared properties are checked. */
    List<TransactionSpec> checkedTransactions();

    /** Attaches this version's listeners, and returns the nodes to run. */
    default MachineFactory attach(SessionWatch watch, MachineFactory nodes) {
        return nodes;
    }

    default void start() {}

    default void end() {}

    default List<Observation> observations(SessionStarts starts) {
        return List.of();
    }

    /** The metrics that say whether the network did its work, most important first. */
    default List<String> lead() {
        return List.of();
    }

    /** What the ledger has burnt, besides the settlements. */
    default long feesMicros() {
        return 0;
    }

    default List<Panel> panels() {
        return List.of();
    }

    /** Moments to mark on charts over time. */
    default List<Highlights.Stretch> marks() {
        return List.of();
    }

    /** Who lost what to whom, the greatest first. */
    default List<String> losses() {
        return List.of();
    }

    default List<Notice> notices() {
        return List.of();
    }
}
