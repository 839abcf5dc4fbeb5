package io.omerta.scenarios.load.challenge;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.scenarios.load.PresetLoader;
import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Declares challenge files. */
public final class ChallengeSchema {
    static final long MONEY_MAX = 1_000_000_000_000L;

    private static final int NODES_MAX = 20;
    private static final SchemaNode<Long> MONEY = QuantitySchema.moneyAtMost(MONEY_MAX);

    static final int PERIODS_MAX = 200;

    private static final long TIME_MAX_SECONDS = 60L * MoneyTerms.DAY;

    private static final SchemaNode<Long> TIME = seconds(0, TIME_MAX_SECONDS);

    static final SchemaNode<List<Flaw>> FLAW_LIST =
            new ListSchema<>("defences", ChoiceSchema.of(Flaw.class), 0, Flaw.values().length);

    private static final Key<Long> NODE =
            Key.required("node", new IntegerSchema(0, NODES_MAX - 1), "Number of the honest node.");
    private static final Key<Long> FROM = Key.required("from", TIME, "When it is suspended.");
    private static final Key<Long> UNTIL = Key.optional("until", TIME, "never: it leaves for good", "When it resumes.");

    private static final Key<Long> NODES =
            Key.withDefault("nodes", new IntegerSchema(2, NODES_MAX), "3", "Number of honest nodes, from node_0 on.");
    private static final Key<Long> BALANCE = Key.withDefault("balance", MONEY, "200 cr", "Money of each honest node.");
    private static final Key<Long> RATE = Key.withDefault(
            "hourly_rate",
            new QuantitySchema(Dimension.MONEY, 10_000, 1_000_000_000_000L, false),
            "6 cr",
            "Price of a VM per hour.");
    private static final Key<Long> TRUST =
            Key.withDefault("trust", MONEY, "20 cr", "Trust limit of each honest node for each other.");
    private static final Key<Long> ALLOWANCE = Key.optional(
            "allowance",
            MONEY,
            "an hour's price",
            "What a provider risks on strangers. With 0 cr it waits until it can rely on a lock.");
    private static final Key<Long> GRACE = Key.withDefault(
            "grace_days",
            new IntegerSchema(Grace.DAYS_MIN, Grace.DAYS_MAX),
            Integer.toString(Grace.DAYS),
            "Grace period of the network.");
    private static final Key<List<Challenge.Offline>> OFFLINE = Key.withDefault(
            "offline",
            new ListSchema<>(
                    "periods",
                    ObjectSchema.of(
                            "a period",
                            List.of(NODE, FROM, UNTIL),
                            fields -> new Challenge.Offline(
                                    fields.get(NODE).intValue(),
                                    fields.get(FROM),
                                    Objects.requireNonNullElse(fields.find(UNTIL), Challenge.Offline.NEVER))),
                    0,
                    PERIODS_MAX),
            "[]",
            "When honest nodes are offline.");

    // Without a default, which would change the text that names the folders of stored campaigns.
    private static final Key<Boolean> INTERRUPTS = Key.optional(
            "interrupts_rentals",
            new BooleanSchema(),
            "false",
            "Whether a provider accepts a rental that its going offline will interrupt.");
    private static final Key<List<String>> METERS = Key.withDefault(
            "meters",
            new ListSchema<>("members", Field.NAME, 0, MoneyLock.CABAL),
            "[]",
            "Five members that sign for honest consumers, up to an hour's price.");

    private static final Key<String> ACCOUNT = Key.required("name", Field.NAME, "Name of the identity.");
    private static final Key<Long> OWNS = Key.withDefault("money", MONEY, "0 cr", "Its money.");
    private static final Key<Long> TRADED =
            Key.withDefault("trust", MONEY, "0 cr", "What each honest node has traded with it before.");
    private static final Key<List<Challenge.Account>> ACCOUNTS = Key.required(
            "accounts",
            new ListSchema<>(
                    "identities",
                    ObjectSchema.of(
                            "an identity",
                            List.of(ACCOUNT, OWNS, TRADED),
                            fields -> new Challenge.Account(fields.get(ACCOUNT), fields.get(OWNS), fields.get(TRADED))),
                    1,
                    100),
            "The identities that the attacker starts with.");
    private static final Key<List<MoveKind>> MOVES = Key.required(
            "moves",
            new ListSchema<>("moves", ChoiceSchema.of(MoveKind.class), 1, MoveKind.values().length),
            "The types of move that it may make.");
    private static final Key<Long> MOVES_MAX =
            Key.withDefault("max_moves", new IntegerSchema(1, Plan.MOVES_MAX), "12", "Longest plan.");
    private static final Key<Long> IDENTITIES_MAX =
            Key.withDefault("max_identities", new IntegerSchema(0, 100), "4", "Identities that it may create.");
    private static final Key<Long> HORIZON = Key.withDefault(
            "horizon",
            seconds(MoneyTerms.HOUR, TIME_MAX_SECONDS),
            "6 h",
            "Latest time of a move, and longest duration in one.");
    private static final Key<Long> AMOUNT_MAX =
            Key.withDefault("max_amount", MONEY, "60 cr", "Largest amount or price in a move.");

    private static final Key<Long> FIXED =
            Key.withDefault("loss", MONEY, "0 cr", "What an honest node may lose in any case.");
    private static final Key<Long> PER_SESSION =
            Key.withDefault("per_session", MONEY, "0 cr", "Added for each of its sessions with the attacker.");
    private static final Key<Long> SERVED = Key.withDefault(
            "percent_of_served", new IntegerSchema(0, 100), "0", "Added share of what the attacker has served it.");

    private static final Key<Long> VERSION =
            Key.withDefault("challenge_version", new IntegerSchema(1, 1), "1", "Version of this format.");
    private static final Key<String> NAME = Key.required(
            "name",
            new TextSchema(
                    "a name of lower-case letters, digits and '-'", ScenarioSchema.NAME_PATTERN, "unpaid-vm", null),
            "Identifier of the challenge.");
    private static final Key<String> TITLE =
            Key.required("title", TextSchema.free("text", "Spend money twice"), "The attacker's goal in one line.");
    private static final Key<Challenge.World> WORLD = Key.withDefault(
            "world",
            ObjectSchema.of(
                    "a world",
                    List.of(NODES, BALANCE, RATE, TRUST, ALLOWANCE, GRACE, OFFLINE, INTERRUPTS, METERS),
                    ChallengeSchema::world),
            "{}",
            "The honest nodes.");
    private static final Key<Challenge.Means> MEANS = Key.required(
            "means",
            ObjectSchema.of(
                    "means",
                    List.of(ACCOUNTS, MOVES, MOVES_MAX, IDENTITIES_MAX, HORIZON, AMOUNT_MAX),
                    fields -> new Challenge.Means(
                            fields.get(ACCOUNTS),
                            fields.get(MOVES),
                            fields.get(MOVES_MAX).intValue(),
                            fields.get(IDENTITIES_MAX).intValue(),
                            fields.get(HORIZON),
                            fields.get(AMOUNT_MAX))),
            "What the attacker has and may do.");
    private static final Key<Challenge.Bound> BOUND = Key.required(
            "bound",
            ObjectSchema.of(
                    "a bound",
                    List.of(FIXED, PER_SESSION, SERVED),
                    fields -> new Challenge.Bound(fields.get(FIXED), fields.get(PER_SESSION), fields.get(SERVED))),
            "The guaranteed limit on one honest node's loss.");
    private static final Key<List<Flaw>> FLAWS =
            Key.withDefault("flaws", FLAW_LIST, "[]", "The defences that the benchmark removes here, one at a time.");

    static final ObjectSchema<Challenge> ROOT = ObjectSchema.of(
            "a challenge",
            List.of(VERSION, NAME, TITLE, WORLD, RosterSchema.LEDGER, MEANS, BOUND, FLAWS),
            ChallengeSchema::challenge);

    public static final NamedFile<Challenge> FILE = new NamedFile<>(
            "challenge",
            "challenges",
            List.of(
                    "bad-provider",
                    "meters",
                    "outages",
                    "renewal",
                    "strangers",
                    "unpaid-vm",
                    "v3-appointment",
                    "v3-cut-off-steward",
                    "v3-double-testimony",
                    "v3-everything",
                    "v3-foreign-statements",
                    "v3-former-steward",
                    "v3-handover",
                    "v3-lying-witness",
                    "v3-new-witnesses",
                    "v3-orders",
                    "v3-partition",
                    "v3-provider",
                    "v3-release",
                    "v3-restores",
                    "v3-sign-offs"),
            ROOT);

    private ChallengeSchema() {}

    private static SchemaNode<Long> seconds(long min, long max) {
        return new QuantitySchema(
                        Dimension.DURATION, TimeUnit.SECONDS.toNanos(min), TimeUnit.SECONDS.toNanos(max), false)
                .map(TimeUnit.NANOSECONDS::toSeconds);
    }

    private static Challenge.World world(Fields fields) {
        int nodes = fields.get(NODES).intValue();
        if (fields.get(OFFLINE).stream()
                .anyMatch(period -> period.node() >= nodes
                        || period.fromSeconds() < 1
                        || period.untilSeconds() <= period.fromSeconds())) {
            fields.problem(
                    OFFLINE,
                    "an offline period needs a node from 0 to " + (nodes - 1) + ", and 0 s < from < until",
                    "");
        }
        List<Challenge.Offline> periods = fields.get(OFFLINE).stream()
                .sorted(Comparator.comparingInt(Challenge.Offline::node)
                        .thenComparingLong(Challenge.Offline::fromSeconds))
                .toList();
        for (int i = 1; i < periods.size(); i++) {
            Challenge.Offline earlier = periods.get(i - 1);
            if (earlier.node() == periods.get(i).node()
                    && earlier.untilSeconds() >= periods.get(i).fromSeconds()) {
                fields.problem(
                        OFFLINE,
                        "two offline periods of node " + earlier.node() + " overlap or touch",
                        "merge them into one");
            }
        }
        if (nodes - periods.stream().filter(Challenge.Offline::isDeparture).count() < 2) {
            fields.problem(
                    OFFLINE,
                    "at least two nodes must stay, for the audit of their ledgers",
                    "give more periods an \"until\"");
        }
        return new Challenge.World(
                nodes,
                fields.get(BALANCE),
                fields.get(RATE),
                fields.get(TRUST),
                Objects.requireNonNullElse(fields.find(ALLOWANCE), fields.get(RATE)),
                fields.get(GRACE) * MoneyTerms.DAY,
                fields.get(OFFLINE),
                Boolean.TRUE.equals(fields.find(INTERRUPTS)),
                fields.get(METERS),
                PresetLoader.load("omerta"));
    }

    private static Challenge challenge(Fields fields) {
        Challenge challenge = new Challenge(
                fields.get(NAME),
                fields.get(TITLE),
                fields.get(WORLD),
                fields.get(MEANS),
                fields.get(BOUND),
                fields.get(FLAWS),
                List.of(),
                FlawedProtocol.SHIPPED,
                RosterSchema.roster(
                        fields,
                        Challenge.honest(fields.get(WORLD).nodes()),
                        fields.get(MEANS).accounts()),
                false,
                RuleChanges.NONE);
        Set<String> members = new LinkedHashSet<>(challenge.honest());
        for (String account : challenge.accounts()) {
            if (!members.add(account)) {
                fields.problem(MEANS, "the name \"" + account + "\" is taken", "give each account a name of its own");
            }
        }
        List<String> meters = challenge.world().meters();
        if (!meters.isEmpty()
                && meters.stream().filter(members::contains).distinct().count() != MoneyLock.CABAL) {
            fields.problem(WORLD, "meters must be five different members", "allowed: " + String.join(", ", members));
        }
        return challenge;
    }
}
