package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;

/** What providers risk, as the policy of one version of the protocol decides it. */
interface Providers {
    /** How far ahead a session's consumer is asked to pay. It is the first question about a session. */
    long aheadSeconds(Session session, long rateMicros);

    /** When the provider would begin to serve a lock that is not signed yet. */
    Beginning offer(Session session, MoneyLock draft);

    /** Takes the risk of a signed lock, and returns the seconds until its VM starts. */
    long begin(Session session, MoneyLock lock, Beginning beginning);

    /** The lock's service is over. */
    void served(Session session, MoneyLock lock, long paidMicros);
}
