package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.SupplyKinds;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.nodes.supply.CreatedGrants;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Declares the economy that nodes run. */
public final class NodesSchema implements StudyKinds {
    /** A value with its text, for errors that only the whole study reveals. */
    private record Written<T>(T value, YamlNode node) {
        static <T> SchemaNode<List<Written<T>>> list(String noun, SchemaNode<T> element, int min, int max) {
            return new ListSchema<>(
                    noun, element.refine((value, node, reading) -> new Written<>(value, node)), min, max);
        }

        void problem(Fields fields, String key, String message, String hint) {
            YamlNode.Entry entry = node instanceof YamlNode.Mapping mapping ? mapping.find(key) : null;
            fields.reading().problem((entry == null ? node : entry.value()).span(), message, hint);
        }
    }

    private static final Key<Long> AT = Key.required("at", QuantitySchema.durationAtLeast(0), "When the job arrives.");
    private static final Key<Long> CONSUMER = Key.required(
            "consumer",
            new IntegerSchema(0, GroupSpec.MEMBERS_MAX),
            "The founder that has the job, numbered from 0 across the groups.");
    private static final Key<Long> PROVIDER = Key.optional(
            "provider",
            new IntegerSchema(0, GroupSpec.MEMBERS_MAX),
            "the trader chooses",
            "The founder that it asks first.");
    private static final Key<Double> HOURS =
            Key.required("hours", new NumberSchema(new Range(0, false, 10_000, true)), "Length of the job.");

    private static final Key<Long> DAYS =
            Key.withDefault("days", new IntegerSchema(1, 18_250), "1825", "Days on which members trade.");
    private static final Key<SupplySpec> SUPPLY =
            Key.withDefault("supply", SupplyKinds.UNION, "{type: grant}", "How money reaches members.");
    private static final Key<List<Written<GroupSpec>>> GROUPS =
            Key.required("groups", Written.list("groups", GroupSpec.SCHEMA, 1, 32), "The groups of members.");
    private static final Key<Cloud.Spec> CLOUD =
            Key.withDefault("cloud", Cloud.SCHEMA, "{}", "The cloud, which serves whatever members do not.");
    private static final Key<CreditExchange.Spec> EXCHANGE = Key.optional(
            "exchange",
            CreditExchange.SCHEMA,
            "dollars buy no credits",
            "An assumed outside market in which members trade credits for dollars.");
    private static final Key<List<Written<Shock>>> SHOCKS = Key.withDefault(
            "shocks",
            Written.list("shocks", Shock.SCHEMA, 0, 1_000),
            "[]",
            "Dated changes. Factors that overlap multiply.");
    private static final Key<List<Written<NodesStudy.ListedJob>>> JOBS = Key.withDefault(
            "jobs",
            Written.list(
                    "jobs",
                    ObjectSchema.of(
                            "a job",
                            List.of(AT, CONSUMER, PROVIDER, HOURS),
                            fields -> new NodesStudy.ListedJob(
                                    fields.get(AT),
                                    fields.get(CONSUMER).intValue(),
                                    fields.find(PROVIDER),
                                    fields.get(HOURS))),
                    0,
                    100_000),
            "[]",
            "Recorded jobs to replay, besides those that are drawn.");
    private static final Key<Double> ENERGY = Key.withDefault(
            "energy_price", Cloud.DOLLARS, "0.025", "Dollars of energy that a served hour costs a member.");
    private static final Key<Double> HOME_CAPITAL = Key.withDefault(
            "home_capital",
            ProbabilitySchema.share(),
            "0",
            "Share of the cloud's capital cost that a served hour also costs a member; 0 if its computer was bought for something else.");
    private static final Key<Long> NEIGHBOURS =
            Key.withDefault("neighbours", new IntegerSchema(1, 64), "64", "Members whose offers each member sees.");
    private static final Key<Double> SHARED = Key.withDefault(
            "shared_outages",
            ProbabilitySchema.share(),
            "0",
            "Share of days on which a seller's availability follows a draw common to all. Sellers of equal availability are correlated by its square.");
    private static final Key<Integer> GRACE = Key.withDefault(
            "grace",
            Days.between(Grace.DAYS_MIN, Grace.DAYS_MAX),
            Grace.DAYS + " d",
            "The network's grace period for claims.");
    private static final Key<Long> MEMBER_TRUST = Key.withDefault(
            "member_trust",
            new QuantitySchema(Dimension.DURATION, 0, 10_000 * VirtualTime.HOUR, false),
            ProtocolRule.MEMBER_TRUST.text(ProtocolRule.MEMBER_TRUST.standard()),
            "The service, at its configured price, for which a provider trusts each listed member while nothing becomes firm.");
    private static final Key<Boolean> PREPAID = Key.withDefault(
            "prepaid",
            new BooleanSchema(),
            "false",
            "A control that no node runs: consumers pay for whole sessions in advance.");
    private static final Key<Long> SESSION = Key.optional(
            "session",
            new QuantitySchema(
                    Dimension.DURATION, VirtualTime.HOUR, NodesStudy.SESSION_HOURS_MAX * VirtualTime.HOUR, false),
            "12 h if a group has the trader \"node\", otherwise 21 h",
            "The longest session. A longer rental has to be renewed.");
    private static final Key<Admissions.Spec> ADMISSION =
            Key.withDefault("admission", Admissions.SCHEMA, "{}", "When newcomers get onto the member list.");

    private static final Key<PolicySchema.Spec> POLICY = Key.optional(
            "policy",
            PolicySchema.SCHEMA,
            "none: the grant stays, and whoever is approved is admitted at once",
            "The steward's monetary policy, with its owner's bounds.");

    @Override
    public List<Kind<? extends EconomicStudy>> kinds() {
        return List.of(Kind.of(
                "nodes",
                "Years of trade under the ledger, trust limits and grants that live nodes run, beside a cloud.",
                List.of(
                        DAYS,
                        SUPPLY,
                        GROUPS,
                        CLOUD,
                        EXCHANGE,
                        SHOCKS,
                        JOBS,
                        ENERGY,
                        HOME_CAPITAL,
                        NEIGHBOURS,
                        SHARED,
                        GRACE,
                        MEMBER_TRUST,
                        PREPAID,
                        SESSION,
                        ADMISSION,
                        POLICY,
                        Detail.KEY),
                NodesSchema::bind));
    }

    private static NodesStudy bind(Fields fields) {
        NodesStudy study = new NodesStudy(
                fields.get(DAYS).intValue(),
                Plugged.of(fields, SUPPLY),
                values(fields.get(GROUPS)),
                fields.get(CLOUD),
                fields.find(EXCHANGE),
                values(fields.get(SHOCKS)),
                values(fields.get(JOBS)),
                new NodesStudy.Costs(
                        fields.get(ENERGY),
                        fields.get(HOME_CAPITAL) * fields.get(CLOUD).capitalDollars()),
                new NodesStudy.Rules(
                        RuleSet.STANDARD
                                .with(ProtocolRule.GRACE, 1_000L * MoneyTerms.DAY * fields.get(GRACE))
                                .with(ProtocolRule.MEMBER_TRUST, fields.get(MEMBER_TRUST) / VirtualTime.MILLISECOND)
                                .with(fields.reading().names().shared(RuleChanges.class, RuleChanges.NONE)),
                        fields.get(PREPAID),
                        Objects.requireNonNullElse(fields.find(Detail.KEY), List.of())),
                fields.get(NEIGHBOURS).intValue(),
                fields.get(SHARED),
                fields.find(SESSION),
                fields.get(ADMISSION),
                fields.find(POLICY),
                null);
        if (study.policy() != null && !(study.supply().spec() instanceof CreatedGrants)) {
            fields.problem(
                    POLICY,
                    "the policy raises and paces grants, and economy.supply has none",
                    "remove \"policy\", or use supply: {type: grant}");
        }
        checkDetails(fields, study.rules());
        checkGroups(fields, study);
        checkShocks(fields, study);
        checkJobs(fields, study);
        fields.reading().names().share(TradingStudy.class, study);
        return study;
    }

    private static <T> List<T> values(List<Written<T>> written) {
        return written.stream().map(Written::value).toList();
    }

    private static void checkDetails(Fields fields, NodesStudy.Rules rules) {
        rules.details().stream()
                .filter(Detail::isOfLiveNodes)
                .forEach(detail -> fields.reading()
                        .notes()
                        .unused(
                                "the detail " + ChoiceSchema.word(detail),
                                "members always behave as live nodes do; remove it"));
    }

    private static void checkGroups(Fields fields, NodesStudy study) {
        Set<String> names = new TreeSet<>();
        double identities = 0;
        for (Written<GroupSpec> written : fields.get(GROUPS)) {
            GroupSpec group = written.value();
            if (!names.add(group.name())) {
                written.problem(fields, "name", "two groups are named \"" + group.name() + "\"", "rename one");
            }
            checkDay(fields, written, "decides", "attack", group.trader().spec().attackDay());
            identities += group.finalSize() * (1 + group.leavesPerYear() * study.days() / Population.YEAR_DAYS);
        }
        int members = study.groups().stream().mapToInt(GroupSpec::finalSize).sum();
        if (members > GroupSpec.MEMBERS_MAX || identities > Ledger.ACCOUNTS_MAX) {
            fields.problem(
                    GROUPS,
                    "the groups have " + members + " members at once, and up to " + (long) identities + " over the run",
                    "the limits are " + GroupSpec.MEMBERS_MAX + " and " + Ledger.ACCOUNTS_MAX
                            + "; use fewer members or days");
        }
    }

    private static void checkShocks(Fields fields, NodesStudy study) {
        List<String> names = study.groups().stream().map(GroupSpec::name).toList();
        for (Written<Shock> written : fields.get(SHOCKS)) {
            Shock shock = written.value();
            checkDay(fields, written, "at", "shock", shock.day());
            String group = shock.group();
            if (group != null && !names.contains(group)) {
                written.problem(fields, "group", "unknown group \"" + group + "\"", NearestMatch.hint(group, names));
            }
        }
    }

    private static void checkJobs(Fields fields, NodesStudy study) {
        int founders = study.groups().stream().mapToInt(GroupSpec::count).sum();
        for (Written<NodesStudy.ListedJob> written : fields.get(JOBS)) {
            NodesStudy.ListedJob job = written.value();
            checkDay(fields, written, "at", "job", job.atNanos() / VirtualTime.DAY);
            long provider = Objects.requireNonNullElse(job.provider(), -1L);
            if (job.consumer() >= founders || provider >= founders || provider == job.consumer()) {
                written.problem(
                        fields,
                        job.consumer() >= founders ? "consumer" : "provider",
                        "consumer and provider must be two different founders",
                        "founders are numbered from 0 to " + (founders - 1));
            }
        }
    }

    private static void checkDay(Fields fields, Written<?> written, String key, String what, long day) {
        long days = fields.get(DAYS);
        if (day >= days) {
            written.problem(
                    fields,
                    key,
                    "the " + what + " of day " + day + " is outside the run of " + days + " days",
                    "give a time from 0 d to " + (days - 1) + " d, or raise economy.days");
        }
    }
}
