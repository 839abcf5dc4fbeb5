package io.omerta.sim.network.fault;

import io.omerta.sim.random.RandomStream;
import java.util.BitSet;

/**
 * The paths from some nodes to others are slow or lossy. Their other paths are not affected.
 *
 * @param nodes the senders
 * @param to the receivers
 * @param delayNanos added to the propagation of each message
 * @param loss probability that a message is lost, on top of other loss
 * @param symmetric whether the reverse paths are affected too
 */
public record Link(
        long at, long duration, NodeSelector nodes, NodeSelector to, long delayNanos, double loss, boolean symmetric)
        implements NodeFault {
    public Link {
        Bounds.time(at, duration);
        Bounds.notNegative("the added delay of a link", delayNanos);
        Bounds.probability("the loss probability", loss);
    }

    @Override
    public long lingerNanos() {
        return delayNanos;
    }

    Between between(BitSet senders, BitSet receivers) {
        return new Between(at, duration, nodes, this, senders, receivers);
    }

    /** The fault once the nodes at both ends are known. */
    record Between(long at, long duration, NodeSelector nodes, Link link, BitSet senders, BitSet receivers)
            implements NodeFault {
        private boolean covers(int from, int to) {
            return from != to
                    && ((senders.get(from) && receivers.get(to))
                            || (link.symmetric && senders.get(to) && receivers.get(from)));
        }

        @Override
        public void strike(int node, BitSet memory, RandomStream stream, Conditions.Fate fate) {
            if (covers(fate.from, fate.to)) {
                fate.delay(link.delayNanos);
                fate.lost |= stream.nextBernoulli(link.loss);
            }
        }

        @Override
        public boolean stopsAll(int from, int to) {
            return link.loss == 1 && covers(from, to);
        }
    }
}
