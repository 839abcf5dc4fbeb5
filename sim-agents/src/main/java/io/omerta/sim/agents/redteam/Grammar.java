package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Move;
import java.util.List;

/** Builds plans that honest nodes take seriously. Its moves need not be in order, or within the challenge's means. */
interface Grammar {
    /** Whether the challenge's means suffice for it. */
    boolean applies();

    /** Adds a history of trades. */
    void trade(List<Move> moves);

    /** Adds or changes moves so that they contradict that history. */
    void deviate(List<Move> moves);
}
