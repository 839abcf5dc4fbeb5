package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** What a provider makes of the locks in its favour. The ledger says what is firm; {@link RiskAccount} does the arithmetic. */
public interface ProviderView {
    /** The price of an hour, unless the machine has one of its own. */
    long hourlyMicros();

    /** When the provider would begin for a lock that is not signed yet. */
    Beginning wouldBegin(MoneyLock draft);

    /** When it begins for a lock. Asked again while it serves; {@link Beginning#NEVER} pauses the VM. */
    Beginning begins(Hash lock);

    /** The VM of a lock starts or resumes, which puts service at risk; false if the ledger lacks the lock. */
    boolean bookRisk(Hash lock);

    /** How much time it asks a consumer to pay ahead; see {@link Allowance#aheadSeconds}. */
    long aheadSeconds(PeerId consumer, long rateMicros);

    /** The trusted peers other than a consumer, the most trusted first. */
    List<PeerId> trustedBesides(PeerId consumer);
}
