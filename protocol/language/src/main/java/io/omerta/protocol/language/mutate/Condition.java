package io.omerta.protocol.language.mutate;

import java.util.List;

/**
 * A guard, or one conjunct of a guard or function.
 *
 * @param name unique in its file and independent of lines and layout, such as {@code Provider.PAUSED -> ENDING on STOP:
 *     message.sender == consumer}
 * @param mutant in which it is always true. Where it is true anyway, the mutant takes the same steps as the original
 * @param roles whose guards depend on it; empty in a function that only actions and properties call
 */
public record Condition(String name, Mutant mutant, List<String> roles) {
    public Condition {
        roles = List.copyOf(roles);
    }
}
