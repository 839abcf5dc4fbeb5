package io.omerta.sim.network.host;

import java.util.List;
import org.apiguardian.api.API;

/** Somebody on the wire: hears every message that leaves a node, and may send others in anybody's name. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface Eavesdropper {
    /** The network is nobody's but the nodes'. */
    Eavesdropper NOBODY = (from, to, payload) -> List.of();

    /**
     * A message has left.
     *
     * @param payload not to be changed
     * @return what is sent beside it
     */
    List<Datagram> hears(int from, int to, byte[] payload);

    /**
     * Bytes that a node receives.
     *
     * @param from the node that seems to have sent them, and whose links they take
     */
    record Datagram(int from, int to, byte[] payload) {}
}
