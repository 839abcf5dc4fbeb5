package io.omerta.node.peer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.transaction.ShippedTransactions;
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
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What all members of a network must agree on, or they refuse each other's decisions.
 *
 * @param parameters of the transactions of version 1, by name, where they are other than shipped
 * @param transactions of all versions, with their parameters
 * @param grantsMicros money of version 1 and whom it was given to
 * @param start the beacon of version 1 from which all others follow, or null if there is none
 * @param metered what sessions of version 2 are by; null if those that begin are still of version 1
 * @param v3 null unless the node runs the ledger of protocol v3
 * @param base null unless the network has moved from v2 to v3. A node that lacks this base runs v2 until it has fetched it.
 */
public record NetworkTerms(
        SortedMap<String, Value> parameters,
        List<TransactionSpec> transactions,
        SortedMap<PeerId, Long> grantsMicros,
        @Nullable FirstBeacon start,
        @Nullable Metered metered,
        @Nullable V3 v3,
        @Nullable Hash base) {
    /**
     * What a network of protocol v3 begins with.
     *
     * @param id binds statements to this network
     * @param founder its first steward
     * @param grantMicros of its first member list
     * @param migrated what follows from the base; null for a created network
     */
    public record V3(Hash id, PeerId founder, long grantMicros, @Nullable Network migrated) {
        private static final HashDomain ID = HashDomain.of("omerta.network");

        public V3(Hash id, PeerId founder, long grantMicros) {
            this(id, founder, grantMicros, null);
        }

        /** Of a new network. The appointment names its first key, so no two have the same id. */
        public static V3 created(Appointment first, long grantMicros) {
            Hash id = new Sha256Hasher().hash(ID, ByteString.of(Appointment.CODEC.encode(first)));
            return new V3(id, first.steward(), grantMicros);
        }

        public boolean wasCreatedBy(Appointment appointment) {
            return equals(created(appointment, grantMicros));
        }
    }

    /**
     * A beacon that is trusted without proof.
     *
     * @param anchorChain of its anchor up to the head that it names, encoded
     */
    public record FirstBeacon(Beacon beacon, ByteString anchorChain) {}

    /**
     * What sessions of version 2 are by.
     *
     * @param parameters of the transactions, by name, where they are other than shipped
     * @param accountsMicros all money that there is, and who has it when the network begins
     * @param carried what sessions of version 1 have changed of that
     * @param grace how long after a lock's end its payment can be confirmed
     */
    public record Metered(
            SortedMap<String, Value> parameters,
            SortedMap<PeerId, Long> accountsMicros,
            CarriedBalances carried,
            GracePeriod grace) {
        /** Without a grace period. */
        public Metered(
                SortedMap<String, Value> parameters, SortedMap<PeerId, Long> accountsMicros, CarriedBalances carried) {
            this(parameters, accountsMicros, carried, GracePeriod.NONE);
        }

        /** Of a network that carries nothing over from version 1. */
        public Metered(SortedMap<String, Value> parameters, SortedMap<PeerId, Long> accountsMicros) {
            this(parameters, accountsMicros, CarriedBalances.NONE);
        }

        public Metered {
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
            accountsMicros = Collections.unmodifiableSortedMap(new TreeMap<>(accountsMicros));
        }

        /** As the books want it. */
        public MoneyTerms money() {
            return MoneyTerms.of(accountsMicros).withGrace((long) grace.days() * MoneyTerms.DAY, grace.fromSeconds());
        }

        public Metered withGrace(GracePeriod other) {
            return new Metered(parameters, accountsMicros, carried, other);
        }

        public Metered withCarried(CarriedBalances other) {
            return new Metered(parameters, accountsMicros, other, grace);
        }
    }

    public NetworkTerms {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        transactions = List.copyOf(transactions);
        grantsMicros = Collections.unmodifiableSortedMap(new TreeMap<>(grantsMicros));
    }

    /** Of protocol v1 or v2. */
    public NetworkTerms(
            SortedMap<String, Value> parameters,
            List<TransactionSpec> transactions,
            SortedMap<PeerId, Long> grantsMicros,
            @Nullable FirstBeacon start,
            @Nullable Metered metered) {
        this(parameters, transactions, grantsMicros, start, metered, null, null);
    }

    /**
     * The same network with the ledger and the transactions of protocol v3.
     *
     * @throws IllegalArgumentException if the grace period is too short for it
     */
    public NetworkTerms withV3(V3 beginning) {
        if (metered == null) {
            throw new IllegalArgumentException("protocol v3 cannot follow protocol v1");
        }
        List<TransactionSpec> compiled = new ArrayList<>(transactions(1, parameters));
        compiled.addAll(transactions(3, metered.parameters()));
        NetworkTerms terms = new NetworkTerms(parameters, compiled, grantsMicros, start, metered, beginning, base);
        var unused = terms.network();
        return terms;
    }

    /** The same terms of protocol v2, in a network that has moved to v3 with a base. */
    public NetworkTerms expecting(Hash id) {
        return new NetworkTerms(parameters, transactions, grantsMicros, start, metered, v3, id);
    }

    /** The terms of a node that has switched with this base. */
    public NetworkTerms on(BaseDocument document) {
        Network network = document.network(new Sha256Hasher());
        return expecting(network.id()).withV3(new V3(network.id(), document.steward(), 0, network));
    }

    /** As the ledger of protocol v3 wants them; only if {@link #v3} is there. */
    public Network network() {
        if (v3 != null && v3.migrated() != null) {
            return v3.migrated();
        }
        MoneyTerms locks =
                MoneyTerms.of(Map.of()).withGrace((long) grace().days() * MoneyTerms.DAY, grace().fromSeconds());
        return new Network(Objects.requireNonNull(v3).id(), locks, LedgerTerms.STANDARD);
    }

    /** The transaction that closes a lock. */
    public ShippedTransactions closing() {
        return v3 == null ? ShippedTransactions.CLOSING : ShippedTransactions.CLOSING_V3;
    }

    public GracePeriod grace() {
        if (v3 != null && v3.migrated() != null) {
            return new GracePeriod((int) (v3.migrated().locks().graceSeconds() / MoneyTerms.DAY), 0);
        }
        return metered == null ? GracePeriod.NONE : metered.grace();
    }

    /** The same terms with a grace period; protocol v1 has none. */
    public NetworkTerms withGrace(GracePeriod grace) {
        return metered == null
                ? this
                : new NetworkTerms(parameters, transactions, grantsMicros, start, metered.withGrace(grace), v3, base);
    }

    /**
     * Of a new network.
     *
     * @param first names its steward and its first key
     * @param parameters of the transactions, by name, where they are other than built in
     * @throws IllegalArgumentException if the grace period is too short, or no transaction has a parameter
     */
    public static NetworkTerms created(
            Appointment first, long grantMicros, GracePeriod grace, Map<String, Value> parameters) {
        Metered metered = new Metered(new TreeMap<>(parameters), new TreeMap<>()).withGrace(grace);
        return new NetworkTerms(new TreeMap<>(), List.of(), new TreeMap<>(), null, metered)
                .withV3(V3.created(first, grantMicros));
    }

    /** Of a network that begins with this money, and changes nothing else. */
    public static NetworkTerms founded(Map<PeerId, Long> accountsMicros) {
        return founded(Map.of(), accountsMicros);
    }

    /**
     * Of a network that begins with this money.
     *
     * @param parameters of the transactions of version 2, by name
     * @throws IllegalArgumentException if no transaction has a parameter, or there is more money than there may be
     */
    public static NetworkTerms founded(Map<String, Value> parameters, Map<PeerId, Long> accountsMicros) {
        return of(
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                new Metered(new TreeMap<>(parameters), new TreeMap<>(accountsMicros)));
    }

    /** Of a network without money. */
    public static NetworkTerms usual() {
        return founded(Map.of());
    }

    /**
     * Compiles the transactions.
     *
     * @throws IllegalArgumentException if no transaction has a parameter, a value is not of its type, or there is more money than
     *     there may be
     */
    public static NetworkTerms of(
            SortedMap<String, Value> parameters,
            SortedMap<PeerId, Long> grantsMicros,
            @Nullable FirstBeacon start,
            @Nullable Metered metered) {
        List<TransactionSpec> transactions = new ArrayList<>(transactions(1, parameters));
        if (metered != null) {
            metered.carried().requireCoveredBy(metered.money());
            transactions.addAll(transactions(2, metered.parameters()));
        }
        return new NetworkTerms(parameters, transactions, grantsMicros, start, metered);
    }

    /**
     * The shipped transactions of a version with other values for some parameters.
     *
     * @param parameters by name; each holds in every transaction that has it
     * @throws IllegalArgumentException if no transaction has a parameter, or a value is not of its type
     */
    public static List<TransactionSpec> transactions(int version, Map<String, Value> parameters) {
        TreeMap<String, Value> unused = new TreeMap<>(parameters);
        List<TransactionSpec> compiled = new ArrayList<>();
        for (ShippedTransactions shipped : ShippedTransactions.ofVersion(version)) {
            var model = shipped.model();
            Map<String, Value> own = new TreeMap<>();
            model.parameters().forEach(parameter -> {
                Value value = parameters.get(parameter.name());
                if (value != null) {
                    own.put(parameter.name(), value);
                    unused.remove(parameter.name());
                }
            });
            compiled.add(TransactionSpec.compile(model, own));
        }
        if (!unused.isEmpty()) {
            throw new IllegalArgumentException("no transaction has a parameter " + unused.firstKey());
        }
        return compiled;
    }
}
