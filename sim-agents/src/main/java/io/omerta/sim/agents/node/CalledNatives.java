package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.OperationModel;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.model.StatementModel;
import io.omerta.protocol.language.model.Term;
import io.omerta.protocol.language.model.Terms;
import io.omerta.protocol.language.model.TransitionModel;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The native functions that state machines call. A transaction also declares all that its imports have, and a node need not supply those. */
final class CalledNatives {
    private final Set<String> names = new TreeSet<>();
    private final Set<String> entered = new TreeSet<>();

    private CalledNatives() {}

    static Set<String> of(ProtocolModel transaction) {
        CalledNatives called = new CalledNatives();
        for (ActorModel actor : transaction.actors()) {
            for (TransitionModel transition : actor.transitions()) {
                called.term(transition.guard());
                called.branch(transition.then());
                called.branch(transition.otherwise());
            }
        }
        transaction.compositions().forEach(call -> call.arguments().forEach(called::term));
        return called.names;
    }

    private void branch(TransitionModel.@Nullable Branch branch) {
        for (OperationModel operation : branch == null ? List.<OperationModel>of() : branch.operations()) {
            if (operation instanceof OperationModel.Assign assign) {
                term(assign.value());
            } else if (operation instanceof OperationModel.AppendValue append) {
                term(append.value());
            } else if (operation instanceof OperationModel.Send send) {
                term(send.target());
                term(send.payload());
            } else if (operation instanceof OperationModel.Broadcast broadcast) {
                term(broadcast.recipients());
                term(broadcast.payload());
            } else if (operation instanceof OperationModel.AppendBlock block) {
                term(block.payload());
            }
        }
    }

    private void statement(StatementModel statement) {
        if (statement instanceof StatementModel.Return result) {
            term(result.value());
        } else if (statement instanceof StatementModel.SetLocal set) {
            term(set.value());
        } else if (statement instanceof StatementModel.SetElement set) {
            term(set.index());
            term(set.value());
        } else if (statement instanceof StatementModel.ForEach loop) {
            term(loop.iterable());
            loop.body().forEach(this::statement);
        }
    }

    private void term(@Nullable Term term) {
        if (term == null) {
            return;
        }
        if (term instanceof Term.CallNative call) {
            names.add(call.function().name());
        } else if (term instanceof Term.CallFunction call
                && entered.add(call.function().name())) {
            call.function().body().forEach(this::statement);
        }
        Terms.parts(term).forEach(this::term);
    }
}
