package io.omerta.protocol.language.mutate;

import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.syntax.Parser;
import io.omerta.protocol.language.tree.ActorMember.Transition;
import io.omerta.protocol.language.tree.Declaration;
import io.omerta.protocol.language.tree.Event;
import io.omerta.protocol.language.tree.Expression;
import io.omerta.protocol.language.tree.Subexpressions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the conditions of a transaction, and gives each a name that stays when lines move.
 *
 * <p>A condition is a whole guard, an operand of an {@code and} within it, or one in a function that a guard calls. Its mutant has
 * {@code true} in its place, or {@code (CONDITION or true)} if it calls a native function or is the whole guard of an automatic
 * transition.
 */
public final class Conditions {
    private static final Pattern STRING_OR_COMMENT = Pattern.compile("(\"(?:[^\"\\\\]|\\\\.)*+\")|#[^\\r\\n]*+");

    private final Map<String, Declaration.Function> functions = new LinkedHashMap<>();
    private final List<Declaration.Actor> actors = new ArrayList<>();

    /** Functions whose call changes something, whatever it returns. */
    private final Set<String> acting = new LinkedHashSet<>(List.of(Builtin.RANDOM_BYTES.name()));

    private final Map<String, Set<String>> callingRoles = new LinkedHashMap<>();
    private final Map<String, Integer> namesakes = new LinkedHashMap<>();
    private final List<Condition> conditions = new ArrayList<>();

    private Conditions() {}

    /**
     * Those of all files, each in the order of its text.
     *
     * @param sources a transaction without errors, and the files whose functions it imports
     */
    public static List<Condition> of(List<Source> sources) {
        Conditions all = new Conditions();
        sources.forEach(source -> Parser.parse(source).file().declarations().forEach(all::declare));
        all.actors.forEach(all::ofActor);
        all.functions.values().forEach(all::ofFunction);
        return all.conditions.stream()
                .sorted(Comparator.comparing((Condition each) -> each.mutant().path())
                        .thenComparingInt(each -> each.mutant().place().start()))
                .toList();
    }

    private void declare(Declaration declaration) {
        if (declaration instanceof Declaration.Function function) {
            functions.put(function.name().text(), function);
        } else if (declaration instanceof Declaration.NativeFunction function) {
            acting.add(function.name().text());
        } else if (declaration instanceof Declaration.Actor actor) {
            actors.add(actor);
        }
    }

    private void ofActor(Declaration.Actor actor) {
        String role = actor.name().text();
        List<Transition> transitions = actor.members().items().stream()
                .filter(Transition.class::isInstance)
                .map(Transition.class::cast)
                .toList();
        for (Transition transition : transitions) {
            String owner = role + "." + transition.from().text() + " -> "
                    + transition.to().text() + " " + words(transition.event());
            List<Expression> guards = Mutants.guards(transition);
            // The checker refuses what follows "auto when true". In a loop that is wanted, since the step would never
            // end.
            List<Expression> kept =
                    transition.event() instanceof Event.Auto && !isInLoop(transition, transitions) ? guards : List.of();
            add(owner, Mutants.dropping(actor.span().source(), transition), guards, kept, List.of(role));
            guards.forEach(guard -> noteCalls(guard, role));
        }
    }

    /** Whether automatic transitions lead from its target back to its source. */
    private static boolean isInLoop(Transition transition, List<Transition> all) {
        Set<String> reached = new LinkedHashSet<>(List.of(transition.to().text()));
        int before = 0;
        while (reached.size() > before) {
            before = reached.size();
            for (Transition each : all) {
                if (each.event() instanceof Event.Auto
                        && reached.contains(each.from().text())) {
                    reached.add(each.to().text());
                    if (each.otherwise() != null) {
                        reached.add(each.otherwise().to().text());
                    }
                }
            }
        }
        return reached.contains(transition.from().text());
    }

    private void ofFunction(Declaration.Function function) {
        String name = function.name().text();
        add(
                name,
                Mutants.dropping(function.span().source(), function),
                Mutants.expressions(function.body()),
                List.of(),
                List.copyOf(callingRoles.getOrDefault(name, new LinkedHashSet<>())));
    }

    private void noteCalls(Expression expression, String role) {
        Subexpressions.walk(expression, part -> {
            Declaration.Function function = functions.get(callee(part));
            if (function != null
                    && callingRoles
                            .computeIfAbsent(callee(part), any -> new LinkedHashSet<>())
                            .add(role)) {
                Mutants.expressions(function.body()).forEach(inner -> noteCalls(inner, role));
            }
        });
    }

    /** @param kept expressions that must stay in the text, as calls with an effect do */
    private void add(
            String owner, List<Mutant> mutants, List<Expression> within, List<Expression> kept, List<String> roles) {
        List<Expression> staying = new ArrayList<>(kept);
        within.forEach(expression -> Subexpressions.walk(expression, part -> {
            if (acting.contains(callee(part))) {
                staying.add(part);
            }
        }));
        for (Mutant mutant : mutants) {
            String text = mutant.place().text();
            if (!text.equals(mutant.replacement())) {
                String name = owner + ": " + oneLine(text);
                int number = namesakes.merge(mutant.path() + " " + name, 1, Integer::sum);
                boolean stays = staying.stream().anyMatch(part -> mutant.place().contains(part.span()));
                conditions.add(new Condition(
                        number == 1 ? name : name + " [" + number + "]",
                        stays ? ignoringResult(mutant) : mutant,
                        roles));
            }
        }
    }

    /** A call such as {@code keep_receipt(r)} both checks and stores. Any honest run misses the storing, which would hide a missing attack. */
    private static Mutant ignoringResult(Mutant dropping) {
        return new Mutant(
                dropping.path(),
                dropping.kind(),
                dropping.place(),
                "(" + dropping.place().text() + " or true)");
    }

    /** The function that an expression calls; "" if it is no call. */
    private static String callee(Expression expression) {
        return expression instanceof Expression.Call call ? call.callee().span().text() : "";
    }

    private static String words(Event event) {
        if (event instanceof Event.On on) {
            return "on " + on.name().text();
        }
        if (event instanceof Event.Timeout timeout) {
            return "on timeout(" + timeout.parameter().text() + ")";
        }
        return event instanceof Event.Collect collect
                ? "collect " + collect.message().text()
                : "auto";
    }

    private static String oneLine(String text) {
        return STRING_OR_COMMENT
                .matcher(text)
                .replaceAll("$1")
                .replaceAll("\\s+", " ")
                .replace("( ", "(")
                .replace(" )", ")");
    }
}
