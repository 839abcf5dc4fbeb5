package io.omerta.scenarios.maelstrom;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.Checker;
import io.omerta.sim.history.Checkers;
import io.omerta.sim.history.Judgement;
import io.omerta.sim.history.Operation;
import io.omerta.sim.network.client.Service;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maelstrom's workloads: which operations clients call, in its proportions, and which checker judges them. */
public enum MaelstromWorkload implements Service {
    ECHO,
    UNIQUE_IDS,
    BROADCAST,
    G_SET,
    G_COUNTER,
    PN_COUNTER,
    LIN_KV;

    private static final Checker ECHOES =
            new Checker("echo", "each reply repeats its request", List.of("echo"), (history, steps) -> echoes(history));

    /** {@link ClientWire} drops repetitions from a read, which Maelstrom allows, so this does not say "once". */
    private static final Checker DELIVERS = new Checker(
            Checkers.BROADCAST.id(),
            "every server delivers each message",
            Checkers.BROADCAST.operations(),
            Checkers.BROADCAST.rule());

    private static final Checker REGISTERS = new Checker(
            Checkers.LINEARIZABLE.id(),
            Checkers.LINEARIZABLE.statement(),
            Checkers.LINEARIZABLE.operations(),
            MaelstromWorkload::register);

    private static final int KEYS = 3;

    /** Then clients move on to other keys, so that few operations of unknown outcome meet in one search. */
    private static final int OPERATIONS_ON_KEYS = 300;

    /** Null if there is none; {@link #refusal} says why. */
    public static @Nullable MaelstromWorkload named(String name) {
        return Stream.of(values())
                .filter(each -> each.word().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Why a name is not that of a workload, and what is allowed. */
    public static String refusal(String name) {
        List<String> words = Stream.of(values()).map(MaelstromWorkload::word).toList();
        String lacking = name.startsWith("txn-") ? "transactions" : name.equals("kafka") ? "logs with offsets" : "";
        return lacking.isEmpty()
                ? "unknown workload \"" + name + "\"; " + NearestMatch.hint(name, words)
                : "the workload " + name + " is not supported, since Omerta has no checker for " + lacking
                        + "; run it with Maelstrom itself; allowed: " + String.join(", ", words);
    }

    public String word() {
        return ChoiceSchema.word(this);
    }

    @Override
    public Checker checker() {
        return switch (this) {
            case ECHO -> ECHOES;
            case UNIQUE_IDS -> Checkers.UNIQUE_IDS;
            case BROADCAST -> DELIVERS;
            case G_SET -> Checkers.SET;
            case G_COUNTER, PN_COUNTER -> Checkers.COUNTER;
            case LIN_KV -> REGISTERS;
        };
    }

    @Override
    public boolean isEventuallyConsistent() {
        return this == BROADCAST || this == G_SET || this == G_COUNTER || this == PN_COUNTER;
    }

    @Override
    public int backends() {
        return Cluster.SERVICES.size();
    }

    /** As in Maelstrom, a client keeps its server. Nodes rely on that when they make an id from their name and a {@code msg_id}. */
    @Override
    public int server(RandomStream random, int client, int servers) {
        return client % servers;
    }

    @Override
    public Call draw(RandomStream random, long id, UnaryOperator<@Nullable Object> lastSeen) {
        if (isEventuallyConsistent() && random.nextBoolean()) {
            return Call.of(Call.READ);
        }
        return switch (this) {
            case ECHO -> Call.of("echo", "Please echo " + random.nextInt(128));
            case UNIQUE_IDS -> Call.of(Call.GENERATE);
            case BROADCAST -> Call.of(Call.BROADCAST, id);
            case G_SET -> Call.of(Call.ADD, id);
            case G_COUNTER -> Call.of(Call.ADD, random.nextInt(5));
            case PN_COUNTER -> Call.of(Call.ADD, random.nextInt(10) - 5);
            case LIN_KV -> access(random, id, lastSeen);
        };
    }

    /** As in Maelstrom, no request has null in it. */
    private static Call access(RandomStream random, long id, UnaryOperator<@Nullable Object> lastSeen) {
        Long key = id / OPERATIONS_ON_KEYS * KEYS + random.nextInt(KEYS);
        if (random.nextBoolean()) {
            return Call.of(Call.READ).at(key);
        }
        return random.nextBoolean()
                ? new Call(Call.CAS, key, id, Objects.requireNonNullElse(lastSeen.apply(key), 0L))
                : Call.of(Call.WRITE, id).at(key);
    }

    /** An error that says "no such key" counts as a read, so a node that only sends errors would hold. */
    private static Judgement register(List<Operation> history, long steps) {
        boolean isWritten = history.stream()
                .anyMatch(each ->
                        each.isOk() && !each.isProbe() && (!each.call().is(Call.READ) || each.result() != null));
        return isWritten ? Checkers.LINEARIZABLE.rule().judge(history, steps) : Judgement.idle("no write succeeded");
    }

    private static Judgement echoes(List<Operation> history) {
        return history.stream()
                .filter(each -> each.isOk() && !Objects.equals(each.call().value(), each.result()))
                .findFirst()
                .map(wrong -> Judgement.violated("a reply differs from its request", wrong))
                .orElse(Judgement.HOLDS);
    }
}
