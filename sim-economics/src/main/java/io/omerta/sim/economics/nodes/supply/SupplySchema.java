package io.omerta.sim.economics.nodes.supply;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.sim.economics.nodes.api.Account;
import io.omerta.sim.economics.nodes.api.Issuer;
import io.omerta.sim.economics.nodes.api.Supply;
import io.omerta.sim.economics.nodes.api.SupplyKinds;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the built-in money supplies. */
public final class SupplySchema implements SupplyKinds {
    private static final QuantitySchema AMOUNT = new QuantitySchema(Dimension.MONEY, 1, MoneyTerms.AMOUNT_MAX, false);
    private static final Key<Long> GIFT = Key.withDefault(
            "gift",
            QuantitySchema.moneyAtMost(MoneyTerms.AMOUNT_MAX),
            "160 cr",
            "A random member gives an admitted newcomer half of its money, up to this amount.");
    private static final Key<Long> GRANT =
            Key.withDefault("grant", AMOUNT, "160 cr", "New money for each identity that joins after the founders.");
    private static final Key<Double> REWARD = Key.withDefault(
            "reward", ProbabilitySchema.share(), "0.25", "New money for a seller, as a share of what it was paid.");
    private static final Key<Long> ADMISSION_GRANT = Key.withDefault(
            "grant",
            AMOUNT,
            LedgerTerms.GRANT_CREDITS + " cr",
            "What each admitted member gets once. A founder's balance counts towards it.");

    @Override
    public List<Kind<? extends SupplySpec>> kinds() {
        return List.of(
                Kind.of(
                        "grant",
                        "Each admitted member gets one grant, which its admission creates.",
                        List.of(ADMISSION_GRANT),
                        fields -> new CreatedGrants(fields.get(ADMISSION_GRANT))),
                Kind.of(
                        "fixed",
                        "No policy: the founders' balances are all the money there is.",
                        List.of(GIFT),
                        fields -> new Fixed(fields.get(GIFT))),
                Kind.of(
                        "per-name",
                        "A control that no node runs: every new identity gets new money.",
                        List.of(GRANT),
                        fields -> new PerName(fields.get(GRANT))),
                Kind.of(
                        "per-sale",
                        "A control that no node runs: every sale creates money.",
                        List.of(REWARD),
                        fields -> new PerSale(fields.get(REWARD))));
    }

    private record Fixed(long giftMicros) implements SupplySpec {
        @Override
        public Supply create(Issuer issuer) {
            return new Supply() {
                @Override
                public void admitted(Account account) {
                    joined(account);
                }

                @Override
                public void joined(Account account) {
                    Account inviter = account.isFounder() || !account.isAdmitted() ? null : issuer.inviter();
                    long micros = inviter == null ? 0 : Math.min(giftMicros, issuer.spendableMicros(inviter) / 2);
                    if (inviter != null && micros > 0) {
                        issuer.give(inviter, account, micros);
                    }
                }
            };
        }
    }

    private record PerName(long grantMicros) implements SupplySpec {
        @Override
        public Supply create(Issuer issuer) {
            return new Supply() {
                @Override
                public void joined(Account account) {
                    if (!account.isFounder()) {
                        issuer.mint(account, grantMicros);
                    }
                }
            };
        }
    }

    private record PerSale(double reward) implements SupplySpec {
        @Override
        public Supply create(Issuer issuer) {
            return new Supply() {
                @Override
                public void sold(Account seller, long micros) {
                    issuer.mint(seller, (long) (reward * micros));
                }
            };
        }
    }
}
