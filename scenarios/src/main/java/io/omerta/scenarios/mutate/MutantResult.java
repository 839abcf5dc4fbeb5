package io.omerta.scenarios.mutate;

import java.util.List;

/**
 * What became of one mutant.
 *
 * @param name file, transition or function, and condition; it stays when lines move
 * @param file path of the protocol file
 * @param line of the condition, from 1
 * @param column from 1
 * @param roles whose guards depend on it, each after the id of its transaction
 * @param tried runs of scenarios, or of their variants, with the mutant
 * @param scenario that decided its fate, with the variant after a slash; "" if none did
 * @param detail how, in words
 */
public record MutantResult(
        String name,
        String file,
        int line,
        int column,
        List<String> roles,
        Fate fate,
        int tried,
        String scenario,
        String detail) {
    public MutantResult {
        roles = List.copyOf(roles);
    }

    /** Only the first means that the suite has noticed anything. */
    public enum Fate {
        /** With all defences on, a property or expectation was violated. */
        NOTICED,
        SURVIVED,
        /** The checker refuses the changed file. */
        DOES_NOT_COMPILE,
        /** A run took many times the events that it takes without the mutant. */
        HANGS,
        /** A run ended with an error. */
        CRASHES,
        /** No scenario runs a role that depends on it. */
        NOT_RUN
    }

    /** As compilers write it. */
    public String place() {
        return file + ":" + line + ":" + column;
    }
}
