package io.omerta.sim.economics.nodes.api;

import io.omerta.sim.random.RandomStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What a money supply sees and does. An action with an impossible argument ends the run with an error. */
@API(status = API.Status.STABLE)
public interface Issuer {
    /** The ledger's clock. */
    long nowSeconds();

    /** The number of members that the honest groups grow to. */
    int plannedMembers();

    /** The only randomness that a supply may use. */
    RandomStream random();

    /** Creates an account of the supply, which does not trade. Its reserve counts as issued only when it is given away. */
    Account appoint(long reserveMicros);

    /** A random honest member that buys; null if the one drawn does not. */
    @Nullable
    Account inviter();

    /** The most that an account can give away now. */
    long spendableMicros(Account account);

    /** What a gift takes besides its amount: the fee of an entry. */
    long depositMicros();

    /**
     * Makes an ordinary gift.
     *
     * @return true, since an impossible gift ends the run
     */
    boolean give(Account giver, Account receiver, long micros);

    /** Creates money. No node can do this; it is for comparing other designs. */
    void mint(Account receiver, long micros);
}
