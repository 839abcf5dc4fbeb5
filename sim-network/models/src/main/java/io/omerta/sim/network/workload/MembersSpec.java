package io.omerta.sim.network.workload;

import io.omerta.sim.network.fault.NodeSelector;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The members of a network: who founded it, who joins, and when they work.
 *
 * @param founders of a network that is created when the run starts; null for an established one, whose members have traded before
 * @param joins of two entries that select a node, the first applies
 * @param officeHours of two entries that select a node, the first applies
 * @param listed the nodes on the member list; null for all but strangers and faulty nodes
 */
@API(status = API.Status.STABLE)
public record MembersSpec(
        @Nullable NodeSelector founders,
        List<Join> joins,
        List<OfficeHours> officeHours,
        @Nullable NodeSelector listed) {
    /** An established network whose members are always online. */
    public static final MembersSpec USUAL = new MembersSpec(null, List.of(), List.of(), null);

    public MembersSpec {
        joins = List.copyOf(joins);
        officeHours = List.copyOf(officeHours);
    }

    /**
     * Nodes that join without money.
     *
     * @param inviter id of a node, or null for the first of the original members
     */
    public record Join(NodeSelector nodes, long atNanos, @Nullable String inviter) {}

    /**
     * Nodes that are suspended outside common hours. A run starts on Monday at 00:00.
     *
     * @param fromNanos time of day
     * @param untilNanos time of day; on the next day unless it is after {@code fromNanos}
     * @param days working days of a week, from Monday on
     */
    public record OfficeHours(NodeSelector nodes, long fromNanos, long untilNanos, int days) {}
}
