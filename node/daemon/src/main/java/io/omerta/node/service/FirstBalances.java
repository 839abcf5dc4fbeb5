package io.omerta.node.service;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.migration.V1Balances;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyTerms;
import java.util.stream.Collectors;

/** Lists what members have earned and spent in version 1, by the chains that a running node has verified, and writes it into its terms. */
final class FirstBalances {

    private static final long HOURS_MAX = 30 * 24;
    private static final int NAMED_MAX = 5;

    private FirstBalances() {}

    /**
     * @param hours until the list counts
     * @param withoutAbsent whether it is made although chains are missing
     * @param withoutOpen whether it is made although sessions of version 1 are not settled; their providers get nothing by it
     */
    static ObjectNode list(RunningNode node, long hours, boolean withoutAbsent, boolean withoutOpen) {
        NetworkTerms terms = node.folder().networkTerms();
        NetworkTerms.Metered metered = terms.metered();
        if (metered == null || terms.grantsMicros().isEmpty()) {
            throw new NodeRefusedException(
                    "this network had no money of protocol v1, so there is nothing to carry over");
        }
        if (hours < 0 || hours > HOURS_MAX) {
            throw new NodeRefusedException("--hours is 0 to " + HOURS_MAX + ", but was " + hours);
        }
        V1Balances seen = node.look(peer -> V1Balances.of(peer, terms));
        if (!seen.absent().isEmpty() && !withoutAbsent) {
            throw new NodeRefusedException(
                    "this node lacks the chains of "
                            + seen.absent().stream().map(node.names()::text).collect(Collectors.joining(", "))
                            + ", so what they have paid may be missing; try again when they are connected, or add --without-absent");
        }
        if (!seen.open().isEmpty() && !withoutOpen) {
            throw new NodeRefusedException("sessions of protocol v1 are not settled yet ("
                    + seen.open().stream()
                            .limit(NAMED_MAX)
                            .map(escrow -> Amount.text(escrow.micros()) + " credits of "
                                    + node.names().text(escrow.consumer()) + " for "
                                    + node.names().text(escrow.provider()))
                            .collect(Collectors.joining(", "))
                    + (seen.open().size() > NAMED_MAX ? ", and " + (seen.open().size() - NAMED_MAX) + " more" : "")
                    + "), so their providers would get nothing; try again when they have ended, or add --without-open");
        }
        long from = Math.max(
                seen.nowSeconds() + hours * MoneyTerms.HOUR, metered.carried().fromSeconds() + 1);
        AgreedTerms.replace(node.folder(), terms, metered.withCarried(new CarriedBalances(from, seen.changesMicros())));
        return new JsonMapper()
                .createObjectNode()
                .put(
                        "escrows_micros",
                        seen.open().stream()
                                .mapToLong(V1Balances.OpenEscrow::micros)
                                .sum());
    }
}
