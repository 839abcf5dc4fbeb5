package io.omerta.protocol.transaction;

import io.omerta.protocol.explore.Explorer;
import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.ParameterText;
import io.omerta.protocol.explore.setup.Reduction;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** An exploration of a small session, and the options of {@code omerta check} that ask for it. */
final class Exploration {
    private static final int WALK_MOVES = 120;

    private final String file;
    private final Supplier<ProtocolModel> model;

    private final List<String> properties = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final Map<String, String> answers = new LinkedHashMap<>();
    private final Map<String, String> parameters = new LinkedHashMap<>();
    private final Map<String, Integer> instances = new LinkedHashMap<>();
    private final Map<String, Integer> byzantine = new LinkedHashMap<>();
    private int lies;
    private int drops;
    private int duplicates;
    private Setup.Timers timers = Setup.Timers.ANY;

    private Exploration(String file, Supplier<ProtocolModel> model) {
        this.file = file;

        this.model = model;
    }

    static Exploration of(PublishedTransactions published) {
        return new Exploration("published/" + published.file(), published::model);
    }

    static Exploration of(String file, Variant variant) {
        return new Exploration(file, variant::model);
    }

    /** Only this property of the file is checked, beside those that every protocol must have. */
    Exploration property(String name) {
        properties.add(name);
        return this;
    }

    Exploration call(String text) {
        calls.add(text);
        return this;
    }

    Exploration answer(String question, String values) {
        answers.put(question, values);
        return this;
    }

    Exploration set(String parameter, Object value) {
        parameters.put(parameter, String.valueOf(value));
        return this;
    }

    Exploration instances(String role, int count) {
        instances.put(role, count);
        return this;
    }

    /** The last machines of a role may lie, in all so often. */
    Exploration byzantine(String role, int count, int liesMax) {
        byzantine.put(role, count);
        lies = liesMax;
        return this;
    }

    /** So many messages may be lost. */
    Exploration drops(int count) {
        drops = count;
        return this;
    }

    Exploration duplicates(int count) {
        duplicates = count;
        return this;
    }

    Exploration lateTimers() {
        timers = Setup.Timers.LATE;
        return this;
    }

    /** One clock for all, which jumps to the timer that is due first. */
    Exploration ticks() {
        timers = Setup.Timers.TICKS;
        return this;
    }

    Report explore(Bounds bounds) {
        return explorer().explore(faults(), bounds, true, Progress.NONE);
    }

    /** Leaves out no order of moves, so that all runs as short as the report's depth are looked at. */
    Report exploreInDepth(int states) {
        return explorer().explore(faults(), new Bounds(states, Integer.MAX_VALUE), Reduction.STATES, Progress.NONE);
    }

    /** Random runs, the same every time: they come to the end of sessions, which a search among liars does not. */
    Report walk(int runs) {
        return explorer().walk(faults(), runs, WALK_MOVES, new SplittableRandom(1)::nextInt, Progress.NONE);
    }

    private Faults faults() {
        return new Faults(drops, duplicates, 0, lies);
    }

    private Explorer explorer() {
        ProtocolModel meaning = model.get();
        TransactionSpec spec = TransactionSpec.compile(meaning, ParameterText.read(meaning, parameters));
        Map<String, List<String>> texts = new LinkedHashMap<>();
        answers.forEach((question, values) -> texts.put(question, Arrays.asList(values.split("\\|", -1))));
        Setup setup = Setup.of(properties.isEmpty() ? spec : spec.withProperties(properties))
                .withInstances(instances)
                .withByzantine(byzantine)
                .withCalls(calls)
                .withAnswers(texts)
                .withTimers(timers);
        return new Explorer(setup);
    }

    /** What a user types to make this exploration, where {@code $T} is the folder of the transactions. */
    String command() {
        StringBuilder text = new StringBuilder("omerta check $T/").append(file);
        properties.forEach(name -> text.append(" --property ").append(name));
        instances.forEach((role, count) ->
                text.append(" --instances ").append(role).append('=').append(count));
        byzantine.forEach((role, count) ->
                text.append(" --byzantine ").append(role).append('=').append(count));
        if (lies > 0) {
            text.append(" --lies ").append(lies);
        }
        if (drops > 0) {
            text.append(" --drops ").append(drops);
        }
        if (duplicates > 0) {
            text.append(" --duplicates ").append(duplicates);
        }
        if (timers != Setup.Timers.ANY) {
            text.append(" --timers ").append(timers.name().toLowerCase(Locale.ROOT));
        }
        calls.forEach(call -> text.append(" --trigger '").append(call).append('\''));
        parameters.forEach(
                (name, value) -> text.append(" --set ").append(name).append('=').append(value));
        answers.forEach((question, values) -> text.append(" --answer '")
                .append(question)
                .append('=')
                .append(values)
                .append('\''));
        return text.toString();
    }
}
