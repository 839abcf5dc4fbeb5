package io.omerta.sim.economics.nodes.supply;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.sim.economics.nodes.api.Account;
import io.omerta.sim.economics.nodes.api.Issuer;
import io.omerta.sim.economics.nodes.api.Supply;
import io.omerta.sim.economics.nodes.api.SupplyKinds;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the built-in money supplies. */
public final class SupplySchema implements SupplyKinds {
    private static final QuantitySchema AMOUNT = new QuantitySchema(Dimension.MONEY, 1, MoneyTerms.AMOUNT_MAX, false);

    private static final Key<Long> TARGET = Key.withDefault(
            "target",
            AMOUNT,
            credits(SupplyPolicy.DEFAULT.targetMicros()),
            "Money is short if at least half of a steward's members hold less.");
    private static final Key<Long> PORTION = Key.withDefault(
            "portion",
            AMOUNT,
            credits(SupplyPolicy.DEFAULT.portionMicros()),
            "What each admitted member gets on a day when money is short.");
    private static final Key<Long> STEWARDS =
            Key.withDefault("stewards", new IntegerSchema(1, 100), "5", "Stewards, with equal parts of the reserve.");
    private static final Key<Long> RESERVE = Key.optional(
                    "reserve",
                    QuantitySchema.moneyAtMost(MoneyTerms.AMOUNT_MAX),
                    "1,000 cr for each honest member that the groups grow to, at least 1,000,000 cr",
                    "What the stewards hold together at the start.")
            .upToVersion(2, "protocol v3 has no reserve, since an admission creates the grant");
    private static final Key<Treasury.Reads> READS = Key.withDefault(
            "reads",
            ChoiceSchema.of(Treasury.Reads.class),
            "admitted",
            "Whose balances the policy reads. Nodes read those of admitted members; \"all\" is a control.");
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
                    credits(Grant.DEFAULT.micros()),
                    "What each admitted member gets once; in protocol v2 at 20 cr a day. A founder's balance counts towards it.")
            .withDefaultFrom(3, Grant.V3_CREDITS + " cr");
    private static final Key<Long> GRANT_STEWARDS = Key.withDefault(
                    "stewards",
                    new IntegerSchema(1, 100),
                    "1",
                    "Stewards, with equal parts of the reserve. While none is online, nobody is admitted.")
            .upToVersion(2, "protocol v3 has one steward");

    @Override
    public List<Kind<? extends SupplySpec>> kinds() {
        return List.of(
                Kind.of(
                        "grant",
                        "Each admitted member gets one grant. In protocol v3 its admission creates it. In v2 a steward pays it from a reserve.",
                        List.of(ADMISSION_GRANT, GRANT_STEWARDS, RESERVE),
                        SupplySchema::grant),
                Kind.of(
                        "treasury",
                        "Stewards pay out a reserve while money is short, as live stewards of protocol v2 without a grant do. Up to schema_version 2.",
                        List.of(TARGET, PORTION, STEWARDS, RESERVE, READS),
                        SupplySchema::treasury),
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

    private static SupplySpec grant(Fields fields) {
        return fields.reading().version() >= 3
                ? new CreatedGrants(fields.get(ADMISSION_GRANT))
                : new Grants.Spec(
                        fields.get(ADMISSION_GRANT), fields.get(GRANT_STEWARDS).intValue(), fields.find(RESERVE));
    }

    private static SupplySpec treasury(Fields fields) {
        if (fields.reading().version() >= 3) {
            fields.reading()
                    .problem(
                            fields.span(),
                            "the supply \"treasury\" has no meaning in schema_version 3",
                            "protocol v3 has no reserve; use \"grant\", or set schema_version: 2");
        }
        return new Treasury.Spec(
                new SupplyPolicy(fields.get(TARGET), fields.get(PORTION)),
                fields.get(STEWARDS).intValue(),
                fields.find(RESERVE),
                fields.get(READS));
    }

    private static String credits(long micros) {
        return micros / 1_000_000 + " cr";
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
