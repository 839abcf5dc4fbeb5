package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.CompositionModel;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.language.model.TriggerModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.network.workload.SessionProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the owner of a node can decide in its transactions, as the compiled machines declare it: triggers that no other
 * transaction calls, and questions with simple answers that machines ask of their node.
 */
public final class OwnerTriggers {
    private final List<OwnerTrigger> triggers = new ArrayList<>();
    private final Map<String, NativeModel> questions = new LinkedHashMap<>();

    /** @param protocol the transactions that there are, and those that nodes take part in */
    public OwnerTriggers(SessionProtocol protocol) {
        Set<String> called = new LinkedHashSet<>();
        for (TransactionSpec transaction : protocol.known()) {
            for (CompositionModel call : transaction.model().compositions()) {
                called.add(call.transaction() + "." + call.targetActor() + "." + call.trigger());
            }
        }
        Set<String> asked = new LinkedHashSet<>();
        protocol.known().forEach(transaction -> asked.addAll(CalledNatives.of(transaction.model())));
        for (TransactionSpec transaction : protocol.transactions()) {
            String id = transaction.model().id();
            for (ActorModel actor : transaction.model().actors()) {
                for (TriggerModel trigger : actor.triggers()) {
                    OwnerTrigger candidate = new OwnerTrigger(id, actor, trigger);
                    if (!called.contains(id + "." + actor.name() + "." + trigger.name()) && candidate.isForAgents()) {
                        triggers.add(candidate);
                    }
                }
            }
            for (NativeModel question : transaction.model().natives()) {
                if (question.name().equals(Answers.NEXT_LOCK)
                        || asked.contains(question.name())
                                && !question.optionalResult()
                                && !question.asksForRevision()
                                && (question.result() == Type.Scalar.BOOL || question.result() == Type.Scalar.UINT)) {
                    questions.putIfAbsent(question.name(), question);
                }
            }
        }
    }

    List<OwnerTrigger> offeredWith(Authority authority) {
        return triggers.stream()
                .filter(trigger -> !trigger.isOnRequest() || authority.actions().contains(trigger.name()))
                .toList();
    }

    /** Names of the commands, each once. */
    List<String> names() {
        return triggers.stream().map(OwnerTrigger::name).distinct().toList();
    }

    /** Names of everything that an agent can decide to do, in some situation. */
    public List<String> actionNames() {
        List<String> all = new ArrayList<>(names());
        Stream.of(LedgerAction.values()).map(LedgerAction::word).forEach(all::add);
        DeclaredAction.ALL.forEach(action -> all.add(action.word()));
        all.add(LegalAction.WAIT.name());
        all.add(Answers.ACTION);
        return all;
    }

    /** Names of all arguments that an action can have, each once. */
    public List<String> argumentNames() {
        Set<String> all = new LinkedHashSet<>(List.of(OwnerActions.SESSION, Answers.VALUE));
        for (OwnerTrigger trigger : triggers) {
            trigger.model().parameters().stream()
                    .filter(parameter -> !OwnerActions.isFilled(parameter))
                    .forEach(parameter -> all.add(parameter.name()));
        }
        all.addAll(LedgerAction.PARAMETERS);
        DeclaredAction.ALL.forEach(action -> action.parameters(Vocabulary.EMPTY).forEach(one -> all.add(one.name())));
        return List.copyOf(all);
    }

    /** Names of the questions. */
    public List<String> questionNames() {
        return List.copyOf(questions.keySet());
    }

    /** The question of a name, which must be one of {@link #questionNames}. */
    NativeModel question(String name) {
        NativeModel question = questions.get(name);
        if (question == null) {
            throw new IllegalArgumentException(
                    "no machine asks \"" + name + "\"; they ask " + String.join(", ", questions.keySet()));
        }
        return question;
    }
}
