package io.omerta.sim.economics.society;

import io.omerta.sim.economics.money.AmountBurn;
import io.omerta.sim.economics.money.HoardingRule;
import io.omerta.sim.economics.money.TransferBurn;
import io.omerta.sim.economics.trust.AgeRule;
import io.omerta.sim.economics.trust.DonationRule;
import io.omerta.sim.economics.trust.Liability;
import io.omerta.sim.economics.trust.Testimony;
import io.omerta.sim.economics.trust.Views;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;

/** Declares the rules of an economy: a preset by name, or a preset of which some rules are replaced. */
public final class EconomyRulesSchema {
    private static final String ABSENCE = "as in base";
    private static final ChoiceSchema<EconomyRules> PRESETS =
            ChoiceSchema.of("published", EconomyRules.PUBLISHED, "connected", EconomyRules.CONNECTED);

    private static final Key<EconomyRules> BASE = Key.withDefault(
            "base", PRESETS, "published", "Defaults for the other rules: published (the prototype's) or connected.");
    private static final Key<AgeRule> AGE = Key.optional(
            "age",
            ChoiceSchema.of(AgeRule.class),
            ABSENCE,
            "Whether age adds trust, or only derates what was earned until an identity is old enough.");
    private static final Key<EconomyRules.Clusters> CLUSTERS = Key.optional(
            "clusters",
            ChoiceSchema.of(EconomyRules.Clusters.class),
            ABSENCE,
            "How collusion rings are detected: by mutual pairs, or by how little a component trades with"
                    + " others (isolation). With outside-trade, in addition, only external trade earns trust.");
    private static final Key<EconomyRules.Coinage> COINS = Key.optional(
            "coins",
            ChoiceSchema.of(EconomyRules.Coinage.class),
            ABSENCE,
            "Whether coins are conserved. With open, no account is debited and no coins are transferred.");
    private static final Key<EconomyRules.Wiring> LEVERS = Key.optional(
            "levers",
            ChoiceSchema.of(EconomyRules.Wiring.class),
            ABSENCE,
            "Whether the policy parameters affect the economy.");
    private static final Key<TransferBurn> TRANSFER_BURN = Key.optional(
            "transfer_burn",
            ChoiceSchema.of(TransferBurn.class),
            ABSENCE,
            "Whether the burn on transfers rises or falls with its policy parameter. In the prototype it falls.");
    private static final Key<AmountBurn> AMOUNT_BURN = Key.optional(
            "amount_burn",
            ChoiceSchema.of(AmountBurn.class),
            ABSENCE,
            "Whether the burn on large transfers depends on each transfer or on their monthly total.");
    private static final Key<HoardingRule> HOARDING = Key.optional(
            "hoarding",
            ChoiceSchema.of(HoardingRule.class),
            ABSENCE,
            "What counts as spending in the hoarding test: purchases, or all outflow.");
    private static final Key<DonationRule> DONATIONS = Key.optional(
            "donations",
            ChoiceSchema.of(DonationRule.class),
            ABSENCE,
            "Whether a donation is a plain trade or earns by what the donor pays (bids).");
    private static final Key<EconomyRules.Governance> GOVERNANCE = Key.optional(
            "governance",
            ChoiceSchema.of(EconomyRules.Governance.class),
            ABSENCE,
            "Who changes policy: the controller, or a trust-weighted vote, which needs levers: wired.");

    private static final Key<Testimony> TESTIMONY = Key.optional(
            "testimony",
            ChoiceSchema.of(Testimony.class),
            ABSENCE,
            "How assertions affect a trust score: all add up, or only the strongest accusation counts.");
    private static final Key<Liability> LIABILITY = Key.optional(
            "liability",
            ChoiceSchema.of(Liability.class),
            ABSENCE,
            "Whether losses that trust does not cover are forgiven, or paid from a surety (covered).");
    private static final Key<Views> VIEWS = Key.optional(
            "views",
            ChoiceSchema.of(Views.class),
            ABSENCE,
            "Whose experience decides what a provider is paid: everyone's (shared), or that of the customer's own"
                    + " community (own).");

    private static final Key<EconomyRules.Shortfall> SHORTFALL = Key.optional(
            "shortfall",
            ChoiceSchema.of(EconomyRules.Shortfall.class),
            ABSENCE,
            "Whether a provider keeps the payment for work that an inspection finds missing, or refunds"
                    + " it, for uninspected sales too.");

    public static final SchemaNode<EconomyRules> ROOT = new EitherSchema<EconomyRules>(List.of(
            new Form<>(Shape.TEXT, PRESETS),
            new Form<>(
                    Shape.MAPPING,
                    ObjectSchema.of(
                            "rules of an economy",
                            List.of(
                                    BASE,
                                    AGE,
                                    CLUSTERS,
                                    COINS,
                                    LEVERS,
                                    TRANSFER_BURN,
                                    AMOUNT_BURN,
                                    HOARDING,
                                    DONATIONS,
                                    GOVERNANCE,
                                    TESTIMONY,
                                    LIABILITY,
                                    VIEWS,
                                    SHORTFALL),
                            EconomyRulesSchema::bind))));

    private EconomyRulesSchema() {}

    private static EconomyRules bind(Fields fields) {
        EconomyRules base = fields.get(BASE);
        return new EconomyRules(
                either(fields, AGE, base.age()),
                either(fields, CLUSTERS, base.clusters()),
                either(fields, COINS, base.coins()),
                either(fields, LEVERS, base.levers()),
                either(fields, TRANSFER_BURN, base.transferBurn()),
                either(fields, AMOUNT_BURN, base.amountBurn()),
                either(fields, HOARDING, base.hoarding()),
                either(fields, DONATIONS, base.donations()),
                either(fields, GOVERNANCE, base.governance()),
                either(fields, TESTIMONY, base.testimony()),
                either(fields, LIABILITY, base.liability()),
                either(fields, VIEWS, base.views()),
                either(fields, SHORTFALL, base.shortfall()));
    }

    private static <T> T either(Fields fields, Key<T> key, T base) {
        T given = fields.find(key);
        return given == null ? base : given;
    }
}
