package io.omerta.sim.economics.society;

import io.omerta.sim.economics.money.AmountBurn;
import io.omerta.sim.economics.money.HoardingRule;
import io.omerta.sim.economics.money.TransferBurn;
import io.omerta.sim.economics.trust.AgeRule;
import io.omerta.sim.economics.trust.DonationRule;
import io.omerta.sim.economics.trust.Liability;
import io.omerta.sim.economics.trust.Testimony;
import io.omerta.sim.economics.trust.Views;

/**
 * The rules of an economy, each of which can be as in the published programs or connected to the others as documented.
 *
 * @param age what age does for trust
 * @param clusters how groups that trade among themselves are found
 * @param coins whether coins are conserved
 * @param levers whether anything reads the levers of policy
 * @param transferBurn which way the lever of transfers acts; coins are transferred only where they are conserved
 * @param amountBurn what large transfers lose
 * @param hoarding what counts against hoarding; where coins are open only purchases leave an account
 * @param donations what donations earn
 * @param governance who decides on changes of the levers
 * @param testimony what the words of others do to trust
 * @param liability what becomes of losses that trust does not cover
 * @param views whose experience decides what a provider is paid
 * @param shortfall what an inspection does that finds less than was sold
 */
public record EconomyRules(
        AgeRule age,
        Clusters clusters,
        Coinage coins,
        Wiring levers,
        TransferBurn transferBurn,
        AmountBurn amountBurn,
        HoardingRule hoarding,
        DonationRule donations,
        Governance governance,
        Testimony testimony,
        Liability liability,
        Views views,
        Shortfall shortfall) {
    /** How clusters are found. */
    public enum Clusters {
        MUTUAL_PAIRS,
        ISOLATION,
        /** The same, and what a group trades within itself earns it nothing, however much it trades outside. */
        OUTSIDE_TRADE
    }

    /** Where coins come from and go to. */
    public enum Coinage {
        OPEN,
        CONSERVED
    }

    /** What moving a lever does. */
    public enum Wiring {
        /** As published: only the lever of payments is read, and what it moves moves nothing else. */
        INERT,
        WIRED
    }

    /** What becomes of the price of work that was sold and is missing. */
    public enum Shortfall {
        /** The provider keeps it. */
        KEPT,
        /** It is paid back, for the sale that was inspected and for as many more as were not for each that was. */
        REFUNDED
    }

    /** Who decides. */
    public enum Governance {
        CONTROLLER,
        VOTE
    }

    public static final EconomyRules PUBLISHED = new EconomyRules(
            AgeRule.ADDS,
            Clusters.MUTUAL_PAIRS,
            Coinage.OPEN,
            Wiring.INERT,
            TransferBurn.FALLS_WITH_LEVER,
            AmountBurn.EACH_TRANSFER,
            HoardingRule.PURCHASES,
            DonationRule.PLAIN,
            Governance.CONTROLLER,
            Testimony.ADDS_UP,
            Liability.FORGIVEN,
            Views.SHARED,
            Shortfall.KEPT);

    public static final EconomyRules CONNECTED = new EconomyRules(
            AgeRule.DERATES,
            Clusters.OUTSIDE_TRADE,
            Coinage.CONSERVED,
            Wiring.WIRED,
            TransferBurn.RISES_WITH_LEVER,
            AmountBurn.CUMULATIVE,
            HoardingRule.OUTFLOW,
            DonationRule.BIDS,
            Governance.VOTE,
            Testimony.WEIGHTIEST_ACCUSATION,
            Liability.COVERED,
            Views.OWN,
            Shortfall.REFUNDED);
}
