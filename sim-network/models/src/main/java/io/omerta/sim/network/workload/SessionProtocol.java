package io.omerta.sim.network.workload;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that every node takes part in, compiled once for all replications. Equal if the
 * texts of their files and values of their parameters are.
 *
 * @param known all transactions of the protocol, in the order of their ids
 * @param count how many of them nodes take part in, from 00 on
 * @param changes that were made to their files
 */
@API(status = API.Status.STABLE)
public record SessionProtocol(List<TransactionSpec> known, int count, ChangedTransactions changes) {
    public SessionProtocol {
        known = List.copyOf(known);
    }

    /** Those that nodes take part in. */
    public List<TransactionSpec> transactions() {
        return known.stream().limit(count).toList();
    }

    /** Values of parameters by transaction and name. */
    private Map<String, Value> parameters() {
        Map<String, Value> values = new TreeMap<>();
        for (TransactionSpec transaction : known) {
            String id = transaction.model().id();
            transaction
                    .model()
                    .parameters()
                    .forEach(parameter ->
                            values.put(id + " " + parameter.name(), transaction.parameter(parameter.name())));
        }
        return values;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SessionProtocol that
                && count == that.count
                && parameters().equals(that.parameters())
                && changes.equals(that.changes);
    }

    @Override
    public int hashCode() {
        return 31 * parameters().hashCode() + count;
    }

    @Override
    public String toString() {
        return "transactions "
                + String.join(
                        ", ",
                        transactions().stream()
                                .map(transaction -> transaction.model().id())
                                .toList());
    }
}
