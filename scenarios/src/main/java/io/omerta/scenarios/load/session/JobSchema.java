package io.omerta.scenarios.load.session;

import io.omerta.protocol.job.JobSettings;
import io.omerta.sim.network.workload.BadProviders;
import io.omerta.sim.network.workload.JobRules;
import io.omerta.sim.network.workload.JobSharing;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.TextSchema;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Declares a batch job, its scheduling options and its bad providers. */
final class JobSchema {
    private enum Off {
        NONE,
        REROUTING,
        SPARE_TRIES,
        REPEATS,
        VERIFICATION,
        TURNS,
        NOTICES,
        NOTICE_RECORD,
        ALL;

        boolean covers(Off rule) {
            return this == rule || this == ALL;
        }
    }

    private static final Key<String> CONSUMER =
            Key.required("consumer", TextSchema.reference(Names.Kind.NODE, "node_0"), "The node that runs the job.");
    private static final Key<Long> TASKS = Key.required("tasks", new IntegerSchema(1, 1_000_000), "Number of tasks.");
    private static final Key<Long> WORK =
            Key.required("work", QuantitySchema.durationAtLeast(1), "How long a task takes on a VM.");
    private static final Key<Long> AT_ONCE =
            Key.withDefault("machines", new IntegerSchema(1, 10_000), "50", "Maximum number of VMs rented at once.");
    private static final Key<Long> CHECKPOINT = Key.optional(
            "checkpoint",
            QuantitySchema.durationAtLeast(1),
            "never",
            "Work between checkpoints, from which another VM can resume a task.");
    private static final Key<Long> SAVING = Key.withDefault(
            "saving",
            QuantitySchema.durationAtLeast(0),
            "5 s",
            "Time to save a checkpoint, during which the task pauses.");
    private static final Key<Double> SPREAD = Key.withDefault(
            "spread",
            ProbabilitySchema.share(),
            "0",
            "Tasks differ from \"work\" by up to this share of it, uniformly.");
    private static final Key<Long> SUM = Key.optional(
            "sum",
            QuantitySchema.moneyAtLeast(0),
            "no limit",
            "Spending limit. A VM counts with its whole lock and its extensions until it is paid for.");
    private static final Key<Long> TRIES = Key.optional(
            "tries",
            new IntegerSchema(1, 100),
            "as in a live job if \"sum\" is set, otherwise no limit",
            "Number of lost VMs after which a task is given up.");
    private static final Key<Double> VERIFY = Key.withDefault(
            "verify",
            ProbabilitySchema.share(),
            "0",
            "Share of the tasks that are repeated at another provider to compare outputs.");
    private static final Key<List<String>> REPEAT = Key.withDefault(
            "repeat",
            new ListSchema<>("tasks", ChoiceSchema.of("failed", "failed", "slow", "slow"), 0, 2),
            "[]",
            "Tasks that may run again: failed ones at another provider, the slowest on an idle VM.");
    private static final Key<Off> WITHOUT = Key.withDefault(
            "without", ChoiceSchema.of(Off.class), "none", "A scheduling rule to turn off, for control runs.");

    private static final Key<Double> SHARE =
            Key.required("share", ProbabilitySchema.share(), "Share of the providers that the consumer knows.");
    private static final Key<List<BadProviders.Kind>> KINDS = Key.required(
            "kinds",
            new ListSchema<>("kinds", ChoiceSchema.of(BadProviders.Kind.class), 1, 100),
            "What is wrong with them, assigned in turn. \"absent\" is the control with good providers alone.");
    private static final Key<Double> SLOWDOWN = Key.withDefault(
            "slowdown", new NumberSchema(Range.atLeast(1)), "10", "How many times as long a slow provider takes.");
    private static final Key<Long> BREAKS_AFTER = Key.withDefault(
            "breaks_after",
            QuantitySchema.durationAtLeast(1),
            "2 min",
            "Mean life of a VM at a provider that breaks off or abuses notices; exponentially distributed.");
    private static final Key<BadProviders> BAD = Key.optional(
            "bad_providers",
            ObjectSchema.of(
                    "bad providers",
                    List.of(SHARE, KINDS, SLOWDOWN, BREAKS_AFTER),
                    fields -> new BadProviders(
                            fields.get(SHARE), fields.get(KINDS), fields.get(SLOWDOWN), fields.get(BREAKS_AFTER))),
            "all providers are good",
            "Providers that follow the payment protocol but serve the job badly.");

    private static final Key<Long> AT =
            Key.withDefault("at", QuantitySchema.durationAtLeast(0), "0 s", "When the job is submitted.");
    private static final Key<List<JobSharing.Other>> OTHERS = Key.withDefault(
            "others",
            new ListSchema<>(
                    "jobs",
                    ObjectSchema.of(
                            "a further job",
                            List.of(CONSUMER, AT, TASKS, WORK, AT_ONCE),
                            fields -> new JobSharing.Other(
                                    fields.get(CONSUMER),
                                    fields.get(AT),
                                    fields.get(TASKS).intValue(),
                                    fields.get(WORK),
                                    fields.get(AT_ONCE).intValue())),
                    0,
                    1_000),
            "[]",
            "Further jobs that compete for the providers, like the first in all other keys. A consumer's jobs start in the"
                    + " order of their submission.");
    private static final Key<Long> TURNS = Key.optional(
            "turns",
            QuantitySchema.durationAtLeast(TimeUnit.SECONDS.toNanos(1)),
            "no turns",
            "How long a VM runs before its provider asks it to make way, after its task, for a consumer who waits.");
    private static final Key<Long> NOTICE = Key.withDefault(
            "notice",
            QuantitySchema.durationAtLeast(0),
            "25 s",
            "Time from a provider's notice until it ends the VM. A task has a third of it, at most 30 s, to save a checkpoint.");
    private static final Key<Long> LENT = Key.required(
            "after",
            QuantitySchema.durationAtLeast(TimeUnit.SECONDS.toNanos(1)),
            "Mean time for which a provider offers its VM; exponentially distributed.");
    private static final Key<Long> KEPT =
            Key.required("for", QuantitySchema.durationAtLeast(0), "How long its owner then keeps the computer.");

    private record TakenBack(long lentNanos, long keptNanos) {}

    private static final Key<TakenBack> TAKEN_BACK = Key.optional(
            "taken_back",
            ObjectSchema.of(
                    "a schedule", List.of(LENT, KEPT), fields -> new TakenBack(fields.get(LENT), fields.get(KEPT))),
            "never",
            "The providers' owners take their computers back from time to time, with a notice.");

    static final Key<Job> JOB = Key.optional(
            "job",
            ObjectSchema.of(
                    "a job",
                    List.of(
                            CONSUMER,
                            TASKS,
                            WORK,
                            AT_ONCE,
                            CHECKPOINT,
                            SAVING,
                            SPREAD,
                            SUM,
                            TRIES,
                            VERIFY,
                            REPEAT,
                            WITHOUT,
                            BAD,
                            OTHERS,
                            TURNS,
                            NOTICE,
                            TAKEN_BACK),
                    fields -> new Job(
                            fields.get(CONSUMER),
                            fields.get(TASKS).intValue(),
                            fields.get(WORK),
                            fields.get(AT_ONCE).intValue(),
                            Objects.requireNonNullElse(fields.find(CHECKPOINT), 0L),
                            fields.get(SAVING),
                            fields.get(SPREAD),
                            rules(fields),
                            Objects.requireNonNullElse(fields.find(BAD), BadProviders.NONE))),
            "no batch job",
            "A batch job: one consumer runs many tasks, one at a time on each rented VM. The run ends when all"
                    + " are done and paid for.");

    private JobSchema() {}

    private static JobRules rules(Fields fields) {
        Off without = fields.get(WITHOUT);
        double verify = fields.get(VERIFY);
        List<String> asked = fields.get(REPEAT);
        List<String> repeat = without.covers(Off.REPEATS) ? List.of() : asked;
        long tries = Objects.requireNonNullElse(
                fields.find(TRIES), without.covers(Off.SPARE_TRIES) ? JobSettings.DEFAULT_TRIES : 0L);
        return new JobRules(
                Objects.requireNonNullElse(fields.find(SUM), Long.MAX_VALUE),
                (int) tries,
                without.covers(Off.VERIFICATION) ? 0 : verify,
                repeat.contains("slow"),
                repeat.contains("failed"),
                !without.covers(Off.REROUTING),
                sharing(fields, without));
    }

    private static JobSharing sharing(Fields fields, Off without) {
        long turnNanos = Objects.requireNonNullElse(fields.find(TURNS), 0L);
        TakenBack takenBack = Objects.requireNonNullElse(fields.find(TAKEN_BACK), new TakenBack(0, 0));
        return new JobSharing(
                fields.get(OTHERS),
                without.covers(Off.TURNS) ? 0 : turnNanos,
                fields.get(NOTICE),
                takenBack.lentNanos(),
                takenBack.keptNanos(),
                !without.covers(Off.NOTICES),
                !without.covers(Off.NOTICE_RECORD));
    }
}
