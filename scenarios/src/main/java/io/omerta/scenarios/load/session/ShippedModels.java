package io.omerta.scenarios.load.session;

import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.transaction.ShippedTransactions;
import java.util.EnumMap;
import java.util.Map;

/** The shipped transactions, each read once and only when a scenario needs it: reading them takes longer than a scenario. */
final class ShippedModels {
    private static final Map<ShippedTransactions, ProtocolModel> MODELS = new EnumMap<>(ShippedTransactions.class);

    private ShippedModels() {}

    static synchronized ProtocolModel of(ShippedTransactions transaction) {
        return MODELS.computeIfAbsent(transaction, ShippedTransactions::model);
    }
}
