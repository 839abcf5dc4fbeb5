package io.omerta.sim.network.fault;

import java.util.BitSet;
import org.apiguardian.api.API;

/** What a fault does to a node beyond the conditions that messages meet. */
@API(status = API.Status.STABLE)
public interface NodeControl {
    /** The node goes down, once more if it is down already. */
    void crash(int node, boolean durableStateLost);

    /** The same, but what it has sent still leaves its uplink. */
    @API(status = API.Status.INTERNAL)
    default void crashAfterSending(int node, boolean durableStateLost) {
        crash(node, durableStateLost);
    }

    /** The nodes go down, and every message on its way from or to them is lost. */
    default void crashDroppingInFlight(BitSet nodes, boolean durableStateLost) {
        nodes.stream().forEach(node -> crash(node, durableStateLost));
        dropCrashedInFlight(nodes);
    }

    /** One crash of the node is over; it runs again when all are. */
    void restart(int node);

    /** The node freezes, once more if it is frozen already. */
    void pause(int node);

    /** One pause of the node is over; it goes on when all are. */
    void resume(int node);

    /** Messages to the node are held, once more if they are held already. */
    void clog(int node);

    /** One clog of the node is over; held messages arrive when all are. */
    void unclog(int node);

    /** Paths were cut: a message that an uplink's queue is transmitting on one of them is lost. */
    default void cut(PathTest cut) {}

    /** Drops every message on its way along a path that was cut. */
    void dropCutInFlight(PathTest cut);

    /** Drops every message on its way from or to a crashed node; nothing waits at the links of these nodes any more. */
    void dropCrashedInFlight(BitSet crashed);

    /** The rates of the node's links have changed. */
    void ratesChanged(int node);

    /** Names paths between nodes. */
    @FunctionalInterface
    interface PathTest {
        boolean covers(int from, int to);
    }
}
