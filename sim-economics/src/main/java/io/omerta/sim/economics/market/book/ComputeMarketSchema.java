package io.omerta.sim.economics.market.book;

import io.omerta.sim.economics.market.HostRecord;
import io.omerta.sim.economics.market.Hosts;
import io.omerta.sim.economics.market.MachineCatalogue;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.economics.market.TaskLadder;
import io.omerta.sim.economics.market.TaskValueTable;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.AnySchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of a market with order books. */
public final class ComputeMarketSchema implements StudyKinds {
    private static final ProbabilitySchema DISCOUNT_RANGE =
            new ProbabilitySchema("a discount", new Range(0, true, 0.95, true));

    private static final Key<List<MachineClass>> MACHINES = Key.withDefault(
            "machines",
            MachineCatalogue.FILE.reference(),
            "omerta",
            "Hardware classes with prices and costs: a built-in catalogue, or a file relative to the scenario.");
    private static final Key<Hosts> HOSTS = Key.withDefault(
            "hosts",
            HostRecord.FILE.reference(),
            "volunteers",
            "Host availability: a built-in record, or a file relative to the scenario.");
    private static final Key<TaskLadder> TASKS = Key.withDefault(
            "tasks",
            TaskValueTable.FILE.reference(),
            "paper",
            "Value of compute: a built-in table, or a file relative to the scenario.");
    private static final Key<Long> DATACENTRES = Key.withDefault(
            "datacentres", new IntegerSchema(1, 1_000), "4", "Initial number of data centres in each class.");
    private static final Key<Long> HOMES = Key.withDefault(
            "homes",
            new IntegerSchema(0, 10_000),
            "200",
            "Number of volunteers, who offer a computer while it is profitable.");
    private static final Key<Double> HOME_CAPITAL = Key.withDefault(
            "home_capital",
            ProbabilitySchema.share(),
            "0",
            "Share of the capital cost that a volunteer adds to each used hour: 0 if the computer was"
                    + " bought for something else and does not wear, 1 if it must pay for itself as in a data centre.");
    private static final Key<Long> CONSUMERS =
            Key.withDefault("consumers", new IntegerSchema(1, 10_000), "300", "Number of consumers.");
    private static final Key<Long> CHECKPOINT = Key.withDefault(
            "checkpoint_hours", new IntegerSchema(1, 1_000), "2", "Whole hours between checkpoints of a job.");
    private static final Key<Long> WEEKS =
            Key.withDefault("weeks", new IntegerSchema(1, 260), "4", "Length of a reservation.");
    private static final Key<Double> DISCOUNT = Key.withDefault(
            "discount",
            DISCOUNT_RANGE,
            "0.3",
            "Discount on the hourly price. At 0, reservations are offered only in response to volunteers.");
    private static final Key<Double> DEEPER = Key.withDefault(
            "deeper_discount",
            DISCOUNT_RANGE,
            "0.6",
            "Discount offered in response to volunteers; never less than the usual one.");
    private static final Key<ReservedTerms> RESERVED = Key.withDefault(
            "reserved",
            ObjectSchema.of(
                    "reservation terms",
                    List.of(WEEKS, DISCOUNT, DEEPER),
                    fields ->
                            new ReservedTerms(fields.get(WEEKS).intValue(), fields.get(DISCOUNT), fields.get(DEEPER))),
            "{}",
            "Reservation terms. Every reserved hour is paid for, used or not.");
    private static final Key<CloudResponse> RESPONSE = Key.withDefault(
            "response", ChoiceSchema.of(CloudResponse.class), "none", "How data centres respond when volunteers sell.");
    private static final Key<Long> DAYS =
            Key.withDefault("days", new IntegerSchema(1, 3_650), "180", "Length of the run.");

    private static final Key<Object> SHOCKS = Key.optional(
            "shocks",
            new ListSchema<>("shocks", new AnySchema(), 0, 1_000).refine((any, node, reading) -> {
                reading.problem(
                        node.span(),
                        "compute-market has no dated shocks",
                        "they run in \"economy.type: nodes\"; see: omerta explain economy.nodes.shocks");
                return any;
            }),
            "none",
            "Not available in this study; the study \"nodes\" has dated shocks.");

    private static final UnionSchema.Kind<ComputeMarketStudy> KIND = new UnionSchema.Kind<>(
            "compute-market",
            "A market with an order book per hardware class, which data centres and volunteers enter and leave.",
            ObjectSchema.of(
                    "compute-market",
                    List.of(
                            MACHINES,
                            HOSTS,
                            TASKS,
                            DATACENTRES,
                            HOMES,
                            HOME_CAPITAL,
                            CONSUMERS,
                            CHECKPOINT,
                            RESERVED,
                            RESPONSE,
                            DAYS,
                            SHOCKS),
                    fields -> new ComputeMarketStudy(
                            charged(fields.get(MACHINES), fields.get(HOME_CAPITAL)),
                            fields.get(HOSTS),
                            fields.get(TASKS),
                            fields.get(DATACENTRES).intValue(),
                            fields.get(HOMES).intValue(),
                            fields.get(CONSUMERS).intValue(),
                            fields.get(CHECKPOINT).intValue(),
                            fields.get(RESERVED),
                            fields.get(RESPONSE),
                            fields.get(DAYS).intValue())));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }

    /** The same machines, whose owners at home are charged a part of the capital. */
    private static List<MachineClass> charged(List<MachineClass> machines, double part) {
        return machines.stream()
                .map(machine -> new MachineClass(
                        machine.key(),
                        machine.name(),
                        machine.priceMicros(),
                        machine.datacentre(),
                        machine.homeUsedMicros()
                                + Math.round(part * machine.datacentre().capitalMicros()),
                        machine.demandShare(),
                        machine.homeShare()))
                .toList();
    }
}
