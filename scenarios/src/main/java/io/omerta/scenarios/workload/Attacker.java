package io.omerta.scenarios.workload;

import io.omerta.scenarios.model.Scenario;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What an attacker can do to one scenario, beside injecting faults. A move is a {@link ScenarioChange} of the scenario's keys, so that whatever
 * is found can be saved, minimised and run again as an ordinary scenario.
 */
@API(status = API.Status.STABLE)
public interface Attacker {
    /** Has no moves. */
    Attacker FAULTS_ONLY = new Attacker() {};

    /** How the fuzzer uses faults. */
    enum Faults {
        /** Not at all: the workload does not use the network. */
        NONE,
        /** At random times, beside the moves. */
        RANDOM,
        /** Mostly when a node takes a certain step. */
        AIMED
    }

    /** Which nodes the attacker can make lie. */
    enum Control {
        /** None, and {@code adversary.controls} is refused. */
        NONE,
        /** Those of {@code adversary.controls}. */
        DECLARED,
        /** Those, and any one node if the key is missing. */
        ANY_ONE
    }

    /**
     * The longest network fault or delay that the protocol is meant to survive.
     *
     * @param assumedBy its name, for the message that refuses a longer one
     */
    record FaultBound(long nanos, String assumedBy) {}

    /** That of a scenario's workload. */
    static Attacker of(Scenario scenario) {
        return Capabilities.of(scenario, Attackable.class)
                .map(workload -> workload.attacker(scenario))
                .orElse(FAULTS_ONLY);
    }

    default Faults faults() {
        return Faults.AIMED;
    }

    default Optional<FaultBound> faultBound() {
        return Optional.empty();
    }

    /** Whether its properties assume that every fault ends, so that minimising must make none last for ever. */
    @API(status = API.Status.INTERNAL)
    default boolean needsHealing() {
        return false;
    }

    /** Until when work begins, if that is early in a run of this length: random faults prefer that time. Otherwise 0. */
    default long busyNanos(long wholeNanos) {
        return 0;
    }

    default Control control() {
        return Control.NONE;
    }

    /** Draws the moves that the fuzzer chooses from. */
    default Moves moves(Moves.Context context) {
        return Moves.NONE;
    }

    /** The moves that a controlled node can make in a plan of {@code redteam}. */
    default PlanVocabulary vocabulary() {
        return PlanVocabulary.NONE;
    }

    /** The protocol's messages as {@code NAME(field, field)}, for the author of a plan. */
    default List<String> messages() {
        return List.of();
    }

    /** The lists that hold the moves. The minimiser shortens them, and the table of a hunt's runs has a column for each. */
    default List<String> moveKeys() {
        return List.of();
    }

    /**
     * The keys whose values define the protocol, so that the minimiser does not simplify them. If a plug-in names none, all its keys but
     * the {@link #moveKeys} count as such.
     */
    default List<String> parameterKeys() {
        return List.of();
    }

    /** Lists that switch defences off. A violation that also occurs without them is not reported as theirs. */
    default List<String> weakeningKeys() {
        return List.of();
    }

    /** How many moves and pieces of work a reader of this scenario has to follow, beside its faults. */
    default int steps(ScenarioValues scenario) {
        return moveKeys().stream().mapToInt(scenario::length).sum();
    }
}
