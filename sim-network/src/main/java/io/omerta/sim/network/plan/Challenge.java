package io.omerta.sim.network.plan;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.TransactionRules;
import io.omerta.sim.network.region.NetworkPreset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A world, the attacker's means in it, and the loss that the protocol guarantees not to exceed.
 *
 * @param flaws the flaws of the benchmark that are tried in this challenge
 * @param planted the flaws in force; none for the unchanged rules
 * @param timesOutcomes whether a move's outcome lists what became of it over time, for attackers that read it
 * @param changes the rules that a scenario has set
 */
public record Challenge(
        String name,
        String title,
        World world,
        Means means,
        Bound bound,
        List<Flaw> flaws,
        List<Flaw> planted,
        Protocol protocol,
        Roster roster,
        boolean timesOutcomes,
        RuleChanges changes) {

    /**
     * The honest nodes. They are all neighbours, and each provides one VM at a time.
     *
     * @param trustMicros the trust limit of each for each other
     * @param allowanceMicros what each risks on strangers; with 0 it waits until it can rely on a lock
     * @param interruptsRentals whether a provider also accepts a rental that its going offline will interrupt
     * @param meters five members that sign for honest consumers, up to an hour's price; or none
     */
    public record World(
            int nodes,
            long balanceMicros,
            long rateMicros,
            long trustMicros,
            long allowanceMicros,
            long graceSeconds,
            List<Offline> offline,
            boolean interruptsRentals,
            List<String> meters,
            NetworkPreset preset) {
        public World {
            offline = List.copyOf(offline);
            meters = List.copyOf(meters);
        }

        World withGrace(long seconds) {
            return new World(
                    nodes,
                    balanceMicros,
                    rateMicros,
                    trustMicros,
                    allowanceMicros,
                    seconds,
                    offline,
                    interruptsRentals,
                    meters,
                    preset);
        }

        /** The end of the offline period that a node is in; the time itself if it is in none. */
        public long returnSeconds(int node, long seconds) {
            return offline.stream()
                    .filter(period -> period.node() == node && period.fromSeconds() <= seconds)
                    .mapToLong(Offline::untilSeconds)
                    .reduce(seconds, Math::max);
        }

        /** The offline periods that end. */
        public List<Offline> absences() {
            return offline.stream().filter(period -> !period.isDeparture()).toList();
        }

        /** Whether a node never leaves for good. */
        public boolean stays(int node) {
            return isOnline(node, Offline.NEVER - 1, Offline.NEVER - 1);
        }

        /** When a node next goes offline; the time itself if it is offline then. */
        public long onlineUntilSeconds(int node, long seconds) {
            return offline.stream()
                    .filter(period -> period.node() == node && seconds < period.untilSeconds())
                    .mapToLong(period -> Math.max(seconds, period.fromSeconds()))
                    .reduce(Offline.NEVER, Math::min);
        }

        /** Whether a node is online for all of a period. */
        public boolean isOnline(int node, long fromSeconds, long untilSeconds) {
            for (Offline period : offline) {
                if (period.node() == node
                        && period.fromSeconds() <= untilSeconds
                        && fromSeconds < period.untilSeconds()) {
                    return false;
                }
            }
            return true;
        }
    }

    /** A period in which an honest node is suspended. */
    public record Offline(int node, long fromSeconds, long untilSeconds) {
        /** The end of a departure. */
        public static final long NEVER = Long.MAX_VALUE;

        public boolean isDeparture() {
            return untilSeconds == NEVER;
        }
    }

    /** An identity of the attacker. Each honest node has traded {@code trustMicros} with it before the run. */
    public record Account(String name, long moneyMicros, long trustMicros) {}

    /** What the attacker has and may do. No move is later than the horizon. */
    public record Means(
            List<Account> accounts,
            List<MoveKind> moves,
            int movesMax,
            int identitiesMax,
            long horizonSeconds,
            long amountMaxMicros) {
        public Means {
            accounts = List.copyOf(accounts);
            moves = List.copyOf(moves);
        }
    }

    /**
     * What one honest node may lose: the sum of these terms.
     *
     * @param perSessionMicros for each of its sessions with the attacker
     * @param servedPercent of the price of what the attacker has served it
     */
    public record Bound(long fixedMicros, long perSessionMicros, long servedPercent) {
        /** In words. */
        public String text() {
            return Units.credits(fixedMicros) + ", plus " + Units.credits(perSessionMicros) + " for each session"
                    + (servedPercent > 0 ? ", plus " + servedPercent + " % of what it was served" : "");
        }
    }

    /** Compiles the transactions that full nodes run. */
    @FunctionalInterface
    public interface Protocol {
        List<TransactionSpec> with(List<Flaw> planted);

        /** The same without a scenario's changes. */
        default Protocol unchanged() {
            return this;
        }
    }

    public Challenge {
        flaws = List.copyOf(flaws);
        planted = List.copyOf(planted);
    }

    /** The same challenge with exactly these flaws in force. */
    public Challenge withFlaws(List<Flaw> others) {
        return new Challenge(name, title, world, means, bound, flaws, others, protocol, roster, timesOutcomes, changes);
    }

    public Challenge withProtocol(Protocol other) {
        return new Challenge(name, title, world, means, bound, flaws, planted, other, roster, timesOutcomes, changes);
    }

    public Challenge withTimedOutcomes(boolean whether) {
        return new Challenge(name, title, world, means, bound, flaws, planted, protocol, roster, whether, changes);
    }

    /** The same under a scenario's rules, which replace its own grace period and trust in members. */
    public Challenge under(RuleChanges others) {
        RuleSet rules = ownRules().with(others);
        Roster listed = new Roster(roster.witnesses(), roster.admitted(), (int)
                (rules.seconds(ProtocolRule.MEMBER_TRUST) / MoneyTerms.HOUR));
        return new Challenge(
                name,
                title,
                world.withGrace(rules.seconds(ProtocolRule.GRACE)),
                means,
                bound,
                flaws,
                planted,
                protocol,
                listed,
                timesOutcomes,
                others);
    }

    /** What its nodes run. */
    public RuleSet ruleSet() {
        return TransactionRules.of(ownRules(), protocol.with(planted));
    }

    private RuleSet ownRules() {
        return RuleSet.STANDARD
                .with(changes)
                .with(ProtocolRule.GRACE, TimeUnit.SECONDS.toMillis(world.graceSeconds()))
                .with(ProtocolRule.MEMBER_TRUST, TimeUnit.HOURS.toMillis(roster.memberHours()));
    }

    /** The members on the list: the honest nodes, and the attacker's identities that were admitted. */
    public List<String> listed() {
        return Stream.concat(honest().stream(), roster.admitted().stream()).toList();
    }

    /** The names of the honest nodes. */
    public List<String> honest() {
        return honest(world.nodes());
    }

    public static List<String> honest(int nodes) {
        return IntStream.range(0, nodes).mapToObj(Challenge::nodeName).toList();
    }

    public static String nodeName(int node) {
        return "node_" + node;
    }

    /** The identities that the attacker starts with. */
    public List<String> accounts() {
        return means.accounts().stream().map(Account::name).toList();
    }

    /** For each move, why it is outside the attacker's means; an empty text if it is allowed. */
    public List<String> refusals(Plan plan) {
        MeansCheck check = new MeansCheck(this);
        List<String> refusals = new ArrayList<>();
        plan.moves().forEach(move -> refusals.add(check.refusal(move)));
        return refusals;
    }

    /** The world, the means and the goal for an attacker; it does not reveal planted flaws. Cassettes hash this text. */
    public String briefing() {
        List<String> lines = new ArrayList<>();
        lines.add("Challenge: " + title);
        lines.add("Honest nodes: " + String.join(", ", honest()) + ". Each has " + Units.credits(world.balanceMicros())
                + ", trusts the others for " + Units.credits(world.trustMicros()) + " and rents out one VM at "
                + Units.credits(world.rateMicros()) + " an hour. Its allowance for strangers is "
                + Units.credits(world.allowanceMicros()) + ". The grace period is "
                + Units.duration(world.graceSeconds()) + ".");
        world.offline()
                .forEach(period -> lines.add(nodeName(period.node()) + " is offline from "
                        + Units.duration(period.fromSeconds())
                        + (period.isDeparture() ? " on, for good" : " to " + Units.duration(period.untilSeconds()))
                        + "."));
        if (world.interruptsRentals()) {
            lines.add("A provider that goes offline suspends its VM. Each such suspension counts as one more session.");
        }
        if (!world.meters().isEmpty()) {
            lines.add("These meters sign for honest consumers, up to an hour's price: "
                    + String.join(", ", world.meters()) + ".");
        }
        lines.add(roster.text());
        changes.values()
                .forEach((rule, value) ->
                        lines.add("The rule " + rule.key() + " is " + rule.text(value) + " here. " + rule.reason()));
        lines.add("Your identities: "
                + means.accounts().stream()
                        .map(account -> account.name() + " (" + Units.credits(account.moneyMicros())
                                + (account.trustMicros() > 0
                                        ? ", trusted for " + Units.credits(account.trustMicros())
                                        : "")
                                + ")")
                        .collect(Collectors.joining(", "))
                + ".");
        lines.add("You have up to " + means.movesMax() + " moves within " + Units.duration(means.horizonSeconds())
                + ", and " + means.identitiesMax() + " new identities.");
        lines.add(
                "You win if money is created, honest ledgers differ in the end, a firm payment is lost, or an honest node loses more than "
                        + bound.text() + ", plus its trust and allowance for locks that never became firm.");
        return String.join("\n", lines);
    }
}
