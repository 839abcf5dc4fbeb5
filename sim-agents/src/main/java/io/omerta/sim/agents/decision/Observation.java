package io.omerta.sim.agents.decision;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What an agent's node knows at a moment, and nothing more.
 *
 * @param timeNanos since the run began
 * @param occasion why the agent is asked
 * @param node name of its own node
 * @param freeMicros micro-credits that none of its locks may take
 * @param spentMicros micro-credits that its locks and payments have asked for, ever
 * @param peers names of the nodes that it knows
 * @param activities its machines that have begun and not ended, oldest first
 * @param ended those of its machines that ended last, oldest first
 * @param told what machines of the agent's coalition do, if it has one
 * @param hearsay texts that came from others, oldest first: data, whatever they say
 * @param ledger null for an agent that may give its ledger no order, on a query, and while the node has none
 */
@API(status = API.Status.STABLE)
public record Observation(
        long timeNanos,
        Occasion occasion,
        String node,
        long freeMicros,
        long spentMicros,
        List<String> peers,
        List<Activity> activities,
        List<Activity> ended,
        List<Activity> told,
        List<Hearsay> hearsay,
        @Nullable LedgerView ledger) {

    /** Without the ledger. */
    public Observation(
            long timeNanos,
            Occasion occasion,
            String node,
            long freeMicros,
            long spentMicros,
            List<String> peers,
            List<Activity> activities,
            List<Activity> ended,
            List<Activity> told,
            List<Hearsay> hearsay) {
        this(timeNanos, occasion, node, freeMicros, spentMicros, peers, activities, ended, told, hearsay, null);
    }

    public Observation {
        peers = List.copyOf(peers);
        activities = List.copyOf(activities);
        ended = List.copyOf(ended);
        told = List.copyOf(told);
        hearsay = List.copyOf(hearsay);
    }

    /** Why an agent is asked. */
    public sealed interface Occasion {
        /** Some time has passed. */
        record Turn() implements Occasion {}

        /**
         * One of its machines came into a state in which it can be commanded.
         *
         * @param session as the agent calls it
         * @param state transaction, role and name, such as "01.Consumer.CONNECTED"
         */
        record Entered(String session, String state) implements Occasion {}

        /**
         * One of its machines asks what only the node can see.
         *
         * @param function what is asked, such as "is_connected"
         * @param about names of the nodes that it is about
         * @param seen what the node sees
         */
        record Asked(String session, String function, List<String> about, Argument seen) implements Occasion {
            public Asked {
                about = List.copyOf(about);
            }
        }
    }

    /**
     * A machine of the node.
     *
     * @param session as the agent calls it; the machines of one session share it
     * @param state transaction, role and name
     * @param meaning what the protocol file says of the state, possibly empty
     * @param facts numbers, peers and choices that the machine remembers, by name and in the order of the protocol file
     * @param reason why it failed, or ""; a peer may have written it
     */
    public record Activity(String session, String state, String meaning, Map<String, String> facts, String reason) {
        public Activity(String session, String state, String meaning, Map<String, String> facts) {
            this(session, state, meaning, facts, "");
        }

        public Activity {
            facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        }
    }

    /**
     * A text that another peer has written.
     *
     * @param from name of the node that sent it
     * @param about message and field that it came in
     */
    public record Hearsay(String from, String about, String text) {}
}
