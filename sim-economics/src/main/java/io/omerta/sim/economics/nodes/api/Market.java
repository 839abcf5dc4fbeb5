package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apiguardian.api.API;

/** The market around one member. No live node knows who is honest: the methods that do are for worst-case attackers. */
@API(status = API.Status.STABLE)
public interface Market {
    /** The ledger's clock. */
    long nowSeconds();

    /** The network's grant; 160 cr if the money supply has none. */
    long grantMicros();

    /** The rules of the protocol in this run. */
    @API(status = API.Status.INTERNAL)
    default RuleSet rules() {
        return RuleSet.STANDARD;
    }

    /** Whether an identity is on the member list, from which leavers are removed. */
    boolean isListed(PeerId identity);

    /** The price that the member's owner has configured, before any change by its trader. */
    long configuredMicros();

    /** The assumed delay to a provider: their distance in a unit square, plus the provider's access delay of 0 to 1. */
    double roundTrip(Offer offer);

    /** A quantile (0 to 1) of all honest sellers' prices, after the groups that have had their turn today; 0 without sellers. */
    long honestPriceMicros(double quantile);

    /** The free VMs of its honest neighbours. */
    List<Offer> honestOffers();

    /**
     * Gives money to a provider, which cannot refuse it.
     *
     * @return true, since an impossible gift ends the run
     */
    boolean give(Offer receiver, long micros);

    /** Tomorrow a newcomer of its group takes its place and its spendable money, with a new trader. */
    void rename();

    /**
     * Publishes or renews this member's complaint about a provider, true or not.
     *
     * @return false if the member is not listed, or names itself
     */
    default boolean complain(PeerId provider) {
        return false;
    }

    default void withdrawComplaint(PeerId provider) {}

    /** How many members' complaints about a provider have reached this member. */
    default int complaints(PeerId provider) {
        return 0;
    }

    /**
     * What the complaints that have reached this member weigh against each provider, in thousandths of a full complaint. The function
     * reads the complaints, and asks the predicate, each time that it is applied.
     *
     * @param isDisbelieved accusers to leave out, besides those that accuse this member
     */
    default ToIntFunction<PeerId> complaintWeights(Predicate<PeerId> isDisbelieved) {
        return provider -> 0;
    }

    /** Whom this member accuses now, the oldest complaint first. */
    default List<PeerId> accused() {
        return List.of();
    }

    /** The listed honest members, the oldest first. */
    default List<PeerId> honestMembers() {
        return List.of();
    }

    /** Every market that the simulator passes to a trader has a board. */
    default Board board() {
        throw new UnsupportedOperationException("this market is not part of a simulation");
    }
}
