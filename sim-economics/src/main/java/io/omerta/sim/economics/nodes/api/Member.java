package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import java.util.List;
import org.apiguardian.api.API;

/** What a trader sees and does through one of its identities. An action with an impossible argument ends the run with an error. */
@API(status = API.Status.STABLE)
public interface Member {
    PeerId id();

    /** The day of the run, from 0. */
    int day();

    /** Days since it joined. */
    int ageDays();

    /** The only randomness that a trader may use. */
    RandomStream random();

    /** Its money: free or locked. */
    long holdingMicros();

    /** The most that it can lock or give away now. */
    long spendableMicros();

    /** Everybody's confirmed balances. */
    Settled ledger();

    /** Its trust limit for a peer. */
    long trustMicros(PeerId peer);

    /** The free VMs of its neighbours. */
    List<Offer> offers();

    /** What the cloud asks for an hour today. */
    double cloudDollars();

    /** Since it joined: cloud bills avoided and credits sold, less the cost of serving and credits bought. */
    double savedDollars();

    /** VM hours that it has served since it joined. */
    double soldHours();

    /** How many VMs it can serve at once; 0 if its group does not sell. */
    int machines();

    /** What it asks for an hour. */
    long priceMicros();

    /** Sets its price, from 1 to {@code MoneyTerms.RATE_MAX}. Its {@code enough} moves in proportion, unless it is a node. */
    void ask(long priceMicros);

    /** Starts or stops offering its VMs. */
    void sell(boolean isSelling);

    /** From now on it sells however much it holds. */
    void ignoreEnough();

    /** Asks consumers to pay this far ahead, in place of what the protocol asks. They may refuse. */
    void askAhead(long seconds);

    /** Starts or stops testifying as a witness. */
    void witness(boolean signs);

    /** Leaves for good. Its money stays in its account, and running sessions are finished. After that its trader is dropped. */
    void leave();

    /**
     * Rents the cheapest VMs of honest neighbours, beyond its group's demand, while money and offers last.
     *
     * @return how many it got
     */
    int rent(int machines, double hours);

    /**
     * Creates a Sybil identity, which has no money and no VM.
     *
     * @param isAdmitted whether a steward is deceived into admitting it
     */
    Member newIdentity(boolean isAdmitted);

    /**
     * Gives money to another of the trader's identities.
     *
     * @return true, since an impossible gift ends the run
     */
    boolean give(Member receiver, long micros);

    /** As {@link #give}, but the payment looks like a sale to everybody else. */
    boolean fakePurchase(Member seller, long micros);

    /** Whether it is on the member list. */
    default boolean isAdmitted() {
        return true;
    }

    /** Whether its VMs are unavailable today. */
    default boolean isAway() {
        return false;
    }

    /** Adds to one of the {@link TraderSpec#metrics metrics} that its trader declares. */
    default void report(String metric, double amount) {}

    /** Every member that the simulator passes to a trader has a market. */
    default Market market() {
        throw new UnsupportedOperationException("this member is not part of a simulation");
    }
}
