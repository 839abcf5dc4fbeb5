package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;

/** The ids of those notices of sessions, payments and plans that name only their subject. */
final class WorkloadWarningIds {
    private WorkloadWarningIds() {}

    /** The subjects of other workloads, such as plug-ins and programs, are their own, so they are not looked up. */
    static WarningId of(Notice notice, Scenario scenario) {
        boolean isListed = scenario.subject() instanceof Subject.Mesh mesh
                && (mesh.workload() instanceof SessionsSpec
                        || mesh.workload() instanceof PaymentsSpec
                        || mesh.workload() instanceof PlanSpec);
        if (notice.id() != WarningId.MODEL || !isListed) {
            return notice.id();
        }
        return switch (notice.subject()) {
            case "wishes" -> WarningId.TABLE_TRUNCATED;
            case "workload.engine" -> WarningId.SLOW_ENGINE;
            case "faults", "not-guaranteed", "books.not_guaranteed" -> WarningId.NOT_GUARANTEED;
            case "idle-nodes" -> WarningId.CONFLICTING_SETTINGS;
            case "clocks" -> WarningId.CLOCK_SKEW;
            case "bounded-losses" -> WarningId.NOT_CHECKED;
            default -> notice.subject().startsWith("the rental ") ? WarningId.MOVE_FAILED : WarningId.MODEL;
        };
    }
}
