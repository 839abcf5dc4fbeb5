package io.omerta.sim.network.workload;

import io.omerta.protocol.language.tree.TransactionId;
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
 * @param known transactions whose records nodes can read, in the order of their ids, 00 and 02 among them
 * @param count how many of them nodes take part in, from 00 on
 * @param changes that were made to their files
 * @param unusedParameters names that were given values, and that no transaction of its version has
 */
@API(status = API.Status.STABLE)
public record SessionProtocol(
        List<TransactionSpec> known, int count, ChangedTransactions changes, List<String> unusedParameters) {
    public SessionProtocol {
        known = List.copyOf(known);
        unusedParameters = List.copyOf(unusedParameters);
    }

    /** Of which every parameter is used. */
    public SessionProtocol(List<TransactionSpec> known, int count, ChangedTransactions changes) {
        this(known, count, changes, List.of());
    }

    /** Those that nodes take part in: the newest version that is known, with all of its transactions or the first ones. */
    public List<TransactionSpec> transactions() {
        return ofOwnVersion().stream().limit(count).toList();
    }

    /** All of the newest version. Version 3 has some of version 2's among them. */
    @API(status = API.Status.INTERNAL)
    public List<TransactionSpec> ofOwnVersion() {
        boolean isFirst = version() == 1;
        return known.stream()
                .filter(transaction -> isFirst || version(transaction) > 1)
                .toList();
    }

    /** The version of the protocol that sessions are held by. Who takes part in the second knows the first as well. */
    public int version() {
        return known.stream().mapToInt(SessionProtocol::version).max().orElse(1);
    }

    private static int version(TransactionSpec transaction) {
        return TransactionId.version(transaction.model().id());
    }

    /** Transaction 00. */
    public TransactionSpec escrow() {
        return known.get(0);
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
