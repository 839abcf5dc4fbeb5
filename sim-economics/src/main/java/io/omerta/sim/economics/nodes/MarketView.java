package io.omerta.sim.economics.nodes;

import io.omerta.protocol.risk.ComplaintList.Complaint;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Board;
import io.omerta.sim.economics.nodes.api.Market;
import io.omerta.sim.economics.nodes.api.Offer;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** The market as one identity's trader sees it. Checks every action before anything changes. */
record MarketView(Identity self, NodeEconomy economy) implements Market {
    @Override
    public long nowSeconds() {
        return economy.ledger.nowSeconds();
    }

    @Override
    public long grantMicros() {
        return economy.issuance.grantMicros();
    }

    @Override
    public RuleSet rules() {
        return economy.ledger.rules();
    }

    @Override
    public boolean isListed(PeerId identity) {
        return economy.admissions.isListed(identity);
    }

    @Override
    public long configuredMicros() {
        return self.configuredMicros(1);
    }

    @Override
    public double roundTrip(Offer offer) {
        return self.roundTrip(provider(offer));
    }

    @Override
    public long honestPriceMicros(double quantile) {
        if (!(quantile >= 0 && quantile <= 1)) {
            throw new Plugged.Refused("asked for the quantile " + quantile + " of prices; a quantile is 0 to 1");
        }
        return economy.prices.quantileMicros(quantile);
    }

    @Override
    public List<Offer> honestOffers() {
        List<Offer> offers = economy.rentals.offers(self);
        offers.removeIf(offer -> ((Identity) offer).group.isAttacker);
        return offers;
    }

    @Override
    public boolean give(Offer receiver, long micros) {
        economy.requireDailyTurn("give");
        economy.ledger.give(self, provider(receiver), micros);
        self.group.add(Flow.GIFTS, micros / Ledger.CREDIT);
        return true;
    }

    @Override
    public void rename() {
        if (!self.isPerson) {
            throw new Plugged.Refused("renamed a Sybil identity; create another with newIdentity()");
        }
        self.isRenaming = true;
    }

    @Override
    public Board board() {
        return economy.statements.of(self.id, economy.ledger);
    }

    @Override
    public boolean complain(PeerId provider) {
        return economy.complaints.complain(self, provider);
    }

    @Override
    public void withdrawComplaint(PeerId provider) {
        economy.complaints.withdraw(self, provider);
    }

    @Override
    public int complaints(PeerId provider) {
        return economy.complaints.sum(self, provider, _ -> false, _ -> 1);
    }

    @Override
    public ToIntFunction<PeerId> complaintWeights(Predicate<PeerId> isDisbelieved) {
        return provider -> economy.complaints.sum(self, provider, isDisbelieved, weight -> weight);
    }

    @Override
    public List<PeerId> accused() {
        return economy.complaints.own(self).stream().map(Complaint::provider).toList();
    }

    @Override
    public List<PeerId> honestMembers() {
        return economy.neighbourhood.members().stream()
                .filter(member -> !member.group.isAttacker)
                .map(member -> member.id)
                .filter(this::isListed)
                .toList();
    }

    private Identity provider(Offer offer) {
        List<Holder> accounts = economy.ledger.accounts();
        if (offer instanceof Identity provider
                && provider.number < accounts.size()
                && accounts.get(provider.number) == provider) {
            return provider;
        }
        throw new Plugged.Refused("used an offer that is not in this replication; take one from offers()");
    }
}
