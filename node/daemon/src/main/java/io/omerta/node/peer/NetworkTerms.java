package io.omerta.node.peer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.transaction.TransactionRules;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What all members of a network must agree on, or they refuse each other's decisions.
 *
 * @param parameters of the transactions, by name, where they are other than built in
 * @param network as the ledger wants it. A node that {@link #awaitsBase} has a stand-in without money.
 * @param founder its first steward
 * @param grantMicros of its first member list; 0 in a network with a base
 * @param stored the leading fields of the terms' file, which all members have in common, and which are passed on unchanged
 * @param base the id of the base, if the network is {@link #isImported} and has one that this node knows of
 */
public record NetworkTerms(
        SortedMap<String, Value> parameters,
        List<TransactionSpec> transactions,
        Network network,
        PeerId founder,
        long grantMicros,
        StoredTerms stored,
        @Nullable Hash base) {
    /** The network id of a node without a base. Such a node also tells it to its neighbours as its base. */
    public static final Hash NO_BASE = Hash.of(new byte[Hash.BYTES]);

    private static final HashDomain ID = HashDomain.of("omerta.network");

    public NetworkTerms {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        transactions = List.copyOf(transactions);
        network = new Network(
                network.id(),
                network.locks().with(TransactionRules.of(network.locks().rules(), transactions)),
                network.ledger());
    }

    /**
     * Of a new network.
     *
     * @param first names its steward and its first key, so no two networks have the same id
     * @throws IllegalArgumentException if the grace period is too short, or no transaction has a parameter
     */
    public static NetworkTerms created(
            Appointment first, long grantMicros, GracePeriod grace, Map<String, Value> parameters) {
        NetworkTerms terms = of(StoredTerms.of(parameters, grace), idOf(first), first.steward(), grantMicros);
        for (String name : parameters.keySet()) {
            if (terms.transactions.stream().noneMatch(each -> has(each.model(), name))) {
                throw new IllegalArgumentException("no transaction has a parameter " + name);
            }
        }
        return terms;
    }

    /**
     * Of a network that was created with this ledger.
     *
     * @throws IllegalArgumentException if the grace period is too short, or a value is not of its parameter's type
     */
    public static NetworkTerms of(StoredTerms stored, Hash id, PeerId founder, long grantMicros) {
        SortedMap<String, Value> parameters = stored.parameters();
        return new NetworkTerms(
                parameters, transactions(parameters), network(id, stored.grace()), founder, grantMicros, stored, null);
    }

    /** Of a network that began with an earlier protocol, at a node that lacks its base. */
    public static NetworkTerms imported(StoredTerms stored, @Nullable Hash base) {
        SortedMap<String, Value> parameters = stored.parameters();
        PeerId nobody = PeerId.of(new byte[PeerId.BYTES]);
        return new NetworkTerms(
                parameters, transactions(parameters), network(NO_BASE, GracePeriod.DEFAULT), nobody, 0, stored, base);
    }

    /** The same terms once the base's id is known. */
    public NetworkTerms expecting(Hash id) {
        return new NetworkTerms(parameters, transactions, network, founder, grantMicros, stored, id);
    }

    /** The terms of a node that has this base. */
    public NetworkTerms on(BaseDocument document) {
        Network based = document.network(new Sha256Hasher());
        return new NetworkTerms(parameters, transactions, based, document.steward(), 0, stored, based.id());
    }

    /** Whether the network began with an earlier protocol, so that its money begins with a base. */
    public boolean isImported() {
        return base != null || awaitsBase();
    }

    /** Whether the node has no ledger yet. It neither pays nor is paid until then. */
    public boolean awaitsBase() {
        return network.id().equals(NO_BASE);
    }

    public boolean wasCreatedBy(Appointment appointment) {
        return network.id().equals(idOf(appointment));
    }

    /** The network as a node sees it whose owner has chosen some rules. Those on which members must agree stay the network's. */
    public Network networkWith(RuleSet own) {
        return new Network(
                network.id(), network.locks().with(network.locks().rules().withLocal(own)), network.ledger());
    }

    public GracePeriod grace() {
        return new GracePeriod((int) (network.locks().graceSeconds() / MoneyTerms.DAY));
    }

    private static Hash idOf(Appointment first) {
        return new Sha256Hasher().hash(ID, ByteString.of(Appointment.CODEC.encode(first)));
    }

    private static Network network(Hash id, GracePeriod grace) {
        MoneyTerms locks = MoneyTerms.ofGrace((long) grace.days() * MoneyTerms.DAY);
        return new Network(id, locks, LedgerTerms.STANDARD);
    }

    /** Each parameter holds in every transaction that has it. Stored terms may have some that none has any more. */
    private static List<TransactionSpec> transactions(Map<String, Value> parameters) {
        List<TransactionSpec> compiled = new ArrayList<>();

        for (ShippedTransactions shipped : ShippedTransactions.values()) {
            ProtocolModel model = shipped.model();
            Map<String, Value> own = new TreeMap<>(parameters);
            own.keySet().removeIf(name -> !has(model, name));
            compiled.add(TransactionSpec.compile(model, own));
        }
        return compiled;
    }

    private static boolean has(ProtocolModel model, String name) {
        return model.parameters().stream()
                .anyMatch(parameter -> parameter.name().equals(name));
    }
}
