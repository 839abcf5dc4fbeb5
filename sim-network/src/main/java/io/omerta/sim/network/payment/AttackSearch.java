package io.omerta.sim.network.payment;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** Looks for the worst of what an attacker can choose. Searches are made in a module above this one. */
@FunctionalInterface
public interface AttackSearch {
    /** For attackers who carry out the first attack that they think of. */
    AttackSearch NONE = (sizes, tries, seed, harm) -> {
        throw new IllegalStateException(
                tries + " tries of an attack need a search; give one to PaymentsSpec.model, or ask for 1 try");
    };

    /**
     * The choices that did the most harm, one for each setting.
     *
     * @param sizes how many choices each setting has; 0 for all of them is the attack as it is written
     * @param tries how often the harm may be asked for
     * @param seed of the search's own draws
     */
    List<Integer> worst(List<Integer> sizes, int tries, long seed, ToDoubleFunction<List<Integer>> harm);
}
