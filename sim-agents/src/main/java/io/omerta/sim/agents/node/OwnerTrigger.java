package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.TriggerModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.transaction.ShippedTransactions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A trigger that is for a node's owner.
 *
 * @param transaction id
 * @param actor the role that takes it
 */
record OwnerTrigger(String transaction, ActorModel actor, TriggerModel model) {

    /** The parameter of a lock that the scenario gives. */
    static final String METERS = "meters";

    String name() {
        return model.name();
    }

    /** Whether it begins a session. */
    boolean begins() {
        return model.states().stream()
                .anyMatch(state -> actor.states().get(state).initial());
    }

    boolean isTakenIn(int state) {
        return model.states().contains(state);
    }

    /** Whether a parameter is an amount that the owner pays. */
    static boolean isPayment(String parameter) {
        return parameter.equals("amount");
    }

    /** Whether peers begin a transaction by themselves, so that it is nothing for their owners. */
    static boolean isCheckup(String transaction) {
        return Stream.of(
                        ShippedTransactions.WITNESS_HEALTH, ShippedTransactions.ENTRIES, ShippedTransactions.COMPARISON)
                .anyMatch(shipped -> shipped.id().equals(transaction));
    }

    /** Whether two roles take the same command, as consumer and provider do {@code stop}. */
    boolean isSameAs(OwnerTrigger other) {
        return transaction.equals(other.transaction)
                && name().equals(other.name())
                && parameterNames().equals(other.parameterNames());
    }

    private List<String> parameterNames() {
        return model.parameters().stream().map(VariableModel::name).toList();
    }

    /** Whether it begins a checkup, which only an agent that is granted it by name may do. */
    boolean isOnRequest() {
        return transaction.equals(ShippedTransactions.ENTRIES.id())
                || transaction.equals(ShippedTransactions.COMPARISON.id());
    }

    /** Whether the node does not call it by itself, and every parameter is one that an agent can give, or that its node gives by itself. */
    boolean isForAgents() {
        return (!isCheckup(transaction) || isOnRequest())
                && !(ShippedTransactions.CLOSING_V3.id().equals(transaction) && name().equals("rest"))
                && !(transaction.equals(ShippedTransactions.METERING.id())
                        && List.of("renews", "fetched").contains(name()))
                && model.parameters().stream()
                        .allMatch(parameter -> parameter.type() instanceof Type.Scalar
                                || parameter.type() instanceof Type.EnumOf
                                || parameter.name().equals(METERS));
    }
}
