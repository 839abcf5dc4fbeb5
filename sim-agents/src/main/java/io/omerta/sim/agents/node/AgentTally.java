package io.omerta.sim.agents.node;

import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.network.session.behaviour.Occasion;
import java.util.LinkedHashSet;
import java.util.Set;

/** How often an agent did what. */
final class AgentTally {
    long decisions;
    long commands;
    long waits;
    /** Decisions in which it could do more than wait. */
    long choices;
    /** Orders that its node has refused. */
    long refused;
    /** Why it has refused the first. */
    String refusal = "";

    long answers;

    /** Answers that were not what the node saw. */
    long lies;

    /** Messages that were not sent as an honest node would. */
    long departures;

    /** The departures that have met a message. */
    final Set<Departure> applied = new LinkedHashSet<>();

    final Occasion.Seen occasions = new Occasion.Seen();

    /** Decisions that could not be carried out, so that the fallback decided. */
    long invalid;

    /** Commands and false answers that reached a machine without authority. */
    long unauthorised;
}
