package io.omerta.sim.agents.node;

import static java.util.Objects.requireNonNull;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.LegalAction;
import java.util.Map;
import java.util.TreeMap;

/** The arguments of a legal decision, and the usual ones for the rest. */
final class Given {
    private final Map<String, Argument> arguments;

    Given(Decision decision, LegalAction legal) {
        this.arguments = new TreeMap<>(decision.arguments());
        legal.parameters().forEach(parameter -> arguments.computeIfAbsent(parameter.name(), any -> parameter.usual()));
    }

    String word(String name) {
        return requireNonNull(arguments.get(name), name).asText();
    }

    long number(String name) {
        return ((Argument.Whole) requireNonNull(arguments.get(name), name)).value();
    }

    boolean flag(String name) {
        return arguments.get(name) instanceof Argument.Truth truth && truth.value();
    }
}
