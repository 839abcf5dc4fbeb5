package io.omerta.scenarios.load.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.node.OwnerTriggers;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Names.Kind;
import io.omerta.sim.schema.text.Span;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What agents can name of the transactions that their nodes take part in. */
final class AgentNames {
    private AgentNames() {}

    /** @param span of the workload, which has all of them */
    static void define(SessionProtocol protocol, Names names, Span span) {
        OwnerTriggers triggers = new OwnerTriggers(protocol);
        define(Kind.ACTION, triggers.actionNames(), names, span);
        define(Kind.ARGUMENT, triggers.argumentNames(), names, span);
        define(Kind.QUESTION, triggers.questionNames(), names, span);
        Set<String> messages = new LinkedHashSet<>(); // transactions share some
        messages.add(Departure.GOSSIP);
        for (TransactionSpec transaction : protocol.transactions()) {
            transaction.model().messages().forEach(message -> messages.add(message.name()));
            for (ActorModel actor : transaction.model().actors()) {
                String prefix = transaction.model().id() + "." + actor.name() + ".";
                actor.states().forEach(state -> names.define(Kind.STATE, prefix + state.name(), span));
            }
        }
        names.complete(Kind.STATE);
        define(Kind.MESSAGE, List.copyOf(messages), names, span);
    }

    private static void define(Kind kind, List<String> all, Names names, Span span) {
        all.forEach(name -> names.define(kind, name, span));
        names.complete(kind);
    }
}
