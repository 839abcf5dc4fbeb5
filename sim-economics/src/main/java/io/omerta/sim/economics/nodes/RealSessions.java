package io.omerta.sim.economics.nodes;

import io.omerta.sim.network.shared.Lease;
import io.omerta.sim.network.shared.SharedWorld;

/** Runs the sessions that have a full node on either side. The nodes' state machines decide when one starts, and what it costs. */
final class RealSessions {
    /** By so much the two sides' counts of a session's time may differ. */
    private static final long SLACK_SECONDS = 5;

    /** Is told either of a refusal, or of the start and the end. */
    interface Listener {
        void refused(Session session);

        void started(Session session);

        /** Its {@link Session#servedSeconds} are what was really served. */
        void ended(Session session, long paidMicros);
    }

    private final SharedWorld world;
    private final Listener listener;

    RealSessions(SharedWorld world, Listener listener) {
        this.world = world;
        this.listener = listener;
    }

    boolean isNeeded(Session session) {
        return world.isInFull(session.rental.consumer.number) || world.isInFull(session.provider.number);
    }

    void ask(Session session) {
        Lease.Terms terms =
                new Lease.Terms(session.amountMicros(), session.rateMicros(), session.seconds + Ledger.SLACK_SECONDS);
        session.lease = world.leases()
                .ask(session.rental.consumer.number, session.provider.number, terms, new Lease.Listener() {
                    @Override
                    public void refused() {
                        listener.refused(session);
                    }

                    @Override
                    public void started() {
                        listener.started(session);
                    }

                    @Override
                    public void ended(long servedSeconds, long paidMicros) {
                        if (servedSeconds < session.servedSeconds - SLACK_SECONDS) {
                            session.servedSeconds = servedSeconds;
                        }
                        listener.ended(session, paidMicros);
                    }
                });
    }

    long servedSeconds(Lease lease) {
        return world.leases().servedSeconds(lease);
    }

    /** Ends a session whose time has come, and returns 0. If its VM was paused or out of reach, returns how much is still to serve. */
    long stop(Session session, Lease lease) {
        long missingSeconds = session.servedSeconds - servedSeconds(lease);
        if (!session.isComplete()) {
            world.leases().breakOff(lease);
        } else if (missingSeconds <= 0) {
            world.leases().release(lease);
        } else {
            return missingSeconds;
        }
        return 0;
    }
}
