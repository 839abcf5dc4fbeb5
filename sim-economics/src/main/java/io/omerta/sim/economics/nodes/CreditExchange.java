package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An outside market at a fixed price, cleared once a day. Honest members pay each other directly, so it creates neither credits nor
 * dollars, and orders without a counterpart stay unfilled.
 */
final class CreditExchange {
    record Spec(double dollarsPerCredit, long lotMicros, long keepsMicros) {}

    private static final Key<Double> PRICE = Key.withDefault("price", Cloud.DOLLARS, "0.03", "Dollars for one credit.");
    private static final Key<Long> LOT = Key.withDefault(
            "lot",
            new QuantitySchema(Dimension.MONEY, 1, MoneyTerms.AMOUNT_MAX, false),
            "16 cr",
            "Size of a trade. A consumer that holds less buys one lot a day, if renting with it is cheaper than the cloud.");
    private static final Key<Long> KEEPS = Key.withDefault(
            "keeps",
            QuantitySchema.moneyAtMost(MoneyTerms.AMOUNT_MAX),
            "160 cr",
            "What a member with jobs keeps for them. It offers the rest, one lot a day; a member without jobs offers everything, and a data centre any number of lots a day.");

    static final SchemaNode<Spec> SCHEMA = ObjectSchema.of(
            "an exchange",
            List.of(PRICE, LOT, KEEPS),
            fields -> new Spec(fields.get(PRICE), fields.get(LOT), fields.get(KEEPS)));

    private final Spec spec;
    private final Ledger ledger;
    private final Rentals rentals;
    private final RandomStream random;

    CreditExchange(Spec spec, Ledger ledger, Rentals rentals, RandomStream random) {
        this.spec = spec;
        this.ledger = ledger;
        this.rentals = rentals;
        this.random = random;
    }

    void clear(List<Identity> members, double cloudDollars) {
        List<Identity> buyers = new ArrayList<>();
        List<Identity> sellers = new ArrayList<>();
        for (Identity member : members) {
            if (member.group.isAttacker) {
                continue;
            }
            if (member.jobsPerDay > 0 && member.holdingMicros < spec.lotMicros()) {
                buyers.add(member);
            } else if (hasLotToSell(member)) {
                sellers.add(member);
            }
        }
        while (!buyers.isEmpty() && !sellers.isEmpty()) {
            Identity buyer = draw(buyers);
            List<Offer> offers = rentals.offers(buyer);
            if (!offers.isEmpty() && dollars(Offer.cheapest(offers, random).priceMicros()) < cloudDollars) {
                fill(buyer, sellers);
            }
        }
    }

    private boolean hasLotToSell(Identity member) {
        return member.holdingMicros >= spec.lotMicros() + (member.jobsPerDay > 0 ? spec.keepsMicros() : 0);
    }

    private void fill(Identity buyer, List<Identity> sellers) {
        while (!sellers.isEmpty()) {
            Identity seller = draw(sellers);
            if (ledger.spendableMicros(seller) >= spec.lotMicros()) {
                ledger.give(seller, buyer, spec.lotMicros());
                double dollars = dollars(spec.lotMicros());
                seller.save(dollars);
                buyer.save(-dollars);
                buyer.group.add(Flow.EXCHANGED, dollars);
                if (seller.group.spec.dataCentre() != null && hasLotToSell(seller)) {
                    sellers.add(seller);
                }
                return;
            }
        }
    }

    private double dollars(long micros) {
        return micros / Ledger.CREDIT * spec.dollarsPerCredit();
    }

    private Identity draw(List<Identity> from) {
        Collections.swap(from, random.nextInt(from.size()), from.size() - 1);
        return from.remove(from.size() - 1);
    }
}
