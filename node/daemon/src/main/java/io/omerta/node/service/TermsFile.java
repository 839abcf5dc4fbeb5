package io.omerta.node.service;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.store.SharedFile;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The terms of a network in a file: the same bytes for all its members. */
final class TermsFile {
    /** As it was while there was version 1 alone. */
    private static final StructShape FIRST_SHAPE = StructShape.of("NETWORK_TERMS", "parameters", "grants", "start");

    private static final StructShape SHAPE =
            StructShape.of("NETWORK_TERMS", "parameters", "grants", "start", "metered");
    private static final StructShape METERED = StructShape.of("METERED", "parameters", "accounts");
    /** Earlier programs refuse this, instead of reading it without the balances. */
    private static final StructShape CARRYING_SHAPE =
            StructShape.of("NETWORK_TERMS", "parameters", "grants", "start", "metered", "carried_from", "carried");

    /** Programs without protocol v3 refuse this, and tell their owners to upgrade. */
    private static final StructShape V3_SHAPE = StructShape.of(
            "NETWORK_TERMS", "parameters", "grants", "start", "metered", "carried_from", "carried", "v3");

    /** The same for a network that has moved to v3. It keeps its terms of v2, with which a member reads its old journal. */
    private static final StructShape BASE_SHAPE = StructShape.of(
            "NETWORK_TERMS", "parameters", "grants", "start", "metered", "carried_from", "carried", "base");

    private static final StructShape V3 = StructShape.of("V3", "id", "founder", "grant");
    private static final StructShape PAIR = StructShape.of("PAIR", "key", "value");
    private static final StructShape START = StructShape.of("START", "beacon", "anchor_chain");

    /**
     * The grace period is stored as a parameter with this name. Older programs refuse it with "no transaction has a parameter" and the
     * name, which thus tells their owners what to do. For an unknown shape they would report damaged terms.
     */
    private static final String GRACE_KEY = "for a grace period; upgrade omerta to use this network";

    private static final StructShape GRACE = StructShape.of("GRACE", "days", "from");

    private TermsFile() {}

    static void write(Path file, NetworkTerms terms) {
        try {
            SharedFile.write(file, encode(terms));
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** The bytes that all members have in common. */
    static byte[] encode(NetworkTerms terms) {
        NetworkTerms.FirstBeacon start = terms.start();
        NetworkTerms.Metered metered = terms.metered();
        List<Value> values = new ArrayList<>(List.of(
                pairs(terms.parameters()),
                amounts(terms.grantsMicros()),
                start == null
                        ? Value.Absent.INSTANCE
                        : Struct.of(START, start.beacon().toStruct(), start.anchorChain()),
                metered == null
                        ? Value.Absent.INSTANCE
                        : Struct.of(METERED, pairs(parametersWithGrace(metered)), amounts(metered.accountsMicros()))));
        NetworkTerms.V3 v3 = terms.v3();
        if (metered == null
                || (v3 == null && terms.base() == null && metered.carried().equals(CarriedBalances.NONE))) {
            return CanonicalEncoder.encode(Struct.of(SHAPE, values));
        }
        values.add(new Value.Int(metered.carried().fromSeconds()));
        values.add(amounts(metered.carried().changesMicros()));
        if (terms.base() != null) {
            values.add(terms.base());
            return CanonicalEncoder.encode(Struct.of(BASE_SHAPE, values));
        }
        if (v3 == null) {
            return CanonicalEncoder.encode(Struct.of(CARRYING_SHAPE, values));
        }
        values.add(Struct.of(V3, v3.id(), v3.founder(), new Value.Int(v3.grantMicros())));
        return CanonicalEncoder.encode(Struct.of(V3_SHAPE, values));
    }

    private static SortedMap<String, Value> parametersWithGrace(NetworkTerms.Metered metered) {
        SortedMap<String, Value> parameters = new TreeMap<>(metered.parameters());
        GracePeriod grace = metered.grace();
        if (grace.days() > 0) {
            parameters.put(
                    GRACE_KEY, Struct.of(GRACE, new Value.Int(grace.days()), new Value.Int(grace.fromSeconds())));
        }
        return parameters;
    }

    /** Whether a file still holds these terms. Unlike {@link #read} it compiles nothing. */
    static boolean holds(Path file, NetworkTerms terms) {
        byte[] expected = encode(terms);
        // Every change rewrites a file of the first shape in a later one.
        return FileJournal.read(file).stream()
                .anyMatch(stored -> Arrays.equals(stored, expected)
                        || (new CanonicalDecoder().decode(stored) instanceof Decoded.Accepted accepted
                                && accepted.value() instanceof Struct read
                                && read.shape().equals(FIRST_SHAPE)));
    }

    private static ValueList pairs(SortedMap<String, Value> parameters) {
        List<Value> pairs = new ArrayList<>();
        parameters.forEach((name, value) -> pairs.add(Struct.of(PAIR, new Text(name), value)));
        return ValueList.of(pairs);
    }

    private static ValueList amounts(SortedMap<PeerId, Long> micros) {
        List<Value> pairs = new ArrayList<>();
        micros.forEach((peer, amount) -> pairs.add(Struct.of(PAIR, peer, new Value.Int(amount))));
        return ValueList.of(pairs);
    }

    /** @throws NodeRefusedException if the file holds no terms of this version */
    static NetworkTerms read(Path file) {
        List<byte[]> entries;
        try {
            entries = FileJournal.read(file);
        } catch (JournalException e) {
            throw new NodeRefusedException(
                    file + ": cannot be read, or is damaged; copy it from another member, all have the same", e);
        }
        if (entries.size() == 1) {
            try {
                return decode(entries.get(0));
            } catch (IllegalArgumentException e) {
                throw new NodeRefusedException(file + ": " + e.getMessage(), e);
            }
        }
        throw new NodeRefusedException(file + ": holds no terms of a network; copy it from another member");
    }

    /** @throws IllegalArgumentException if the bytes are no terms that this version can keep; the message says why */
    static NetworkTerms decode(byte[] bytes) {
        if (new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof Struct terms
                && terms.shape().name().equals(SHAPE.name())) {
            if (!List.of(FIRST_SHAPE, SHAPE, CARRYING_SHAPE, V3_SHAPE, BASE_SHAPE)
                    .contains(terms.shape())) {
                throw new IllegalArgumentException(
                        "holds terms of a newer program; upgrade omerta to use this network");
            }
            try {
                return terms(terms);
            } catch (ClassCastException
                    | IllegalArgumentException
                    | IndexOutOfBoundsException
                    | ArithmeticException e) {
                throw new IllegalArgumentException("holds terms that this version cannot keep: " + e.getMessage(), e);
            }
        }
        throw new IllegalArgumentException("holds no terms of a network; copy it from another member");
    }

    private static NetworkTerms terms(Struct terms) {
        SortedMap<PeerId, Long> grants = amounts(terms.get(1));
        NetworkTerms.FirstBeacon start = terms.get(2) instanceof Struct first
                ? new NetworkTerms.FirstBeacon(Beacon.of((Struct) first.get(0)), (ByteString) first.get(1))
                : null;
        NetworkTerms.Metered metered;
        if (terms.shape().equals(FIRST_SHAPE)) {
            // Of all that members of such a network know, only this is the same for everybody.
            metered = new NetworkTerms.Metered(new TreeMap<>(), grants);
        } else {
            CarriedBalances carried = !terms.shape().equals(SHAPE)
                    ? new CarriedBalances(((Value.Int) terms.get(4)).value(), amounts(terms.get(5)))
                    : CarriedBalances.NONE;
            metered = terms.get(3) instanceof Struct of2 ? metered(of2, carried) : null;
        }
        if (!terms.shape().equals(V3_SHAPE)) {
            NetworkTerms ofV2 = NetworkTerms.of(parameters(terms.get(0)), grants, start, metered);
            return terms.shape().equals(BASE_SHAPE) ? ofV2.expecting((Hash) terms.get(6)) : ofV2;
        }
        Struct v3 = (Struct) terms.get(6);
        return new NetworkTerms(parameters(terms.get(0)), List.of(), grants, start, metered)
                .withV3(new NetworkTerms.V3((Hash) v3.get(0), (PeerId) v3.get(1), ((Value.Int) v3.get(2)).value()));
    }

    private static NetworkTerms.Metered metered(Struct stored, CarriedBalances carried) {
        SortedMap<String, Value> parameters = parameters(stored.get(0));
        Struct grace = (Struct) parameters.remove(GRACE_KEY);
        return new NetworkTerms.Metered(
                parameters,
                amounts(stored.get(1)),
                carried,
                grace == null
                        ? GracePeriod.NONE
                        : new GracePeriod(
                                Math.toIntExact(((Value.Int) grace.get(0)).value()),
                                ((Value.Int) grace.get(1)).value()));
    }

    private static SortedMap<String, Value> parameters(Value pairs) {
        TreeMap<String, Value> parameters = new TreeMap<>();
        for (Value pair : ((ValueList) pairs).elements()) {
            parameters.put(((Text) ((Struct) pair).get(0)).text(), ((Struct) pair).get(1));
        }
        return parameters;
    }

    private static SortedMap<PeerId, Long> amounts(Value pairs) {
        TreeMap<PeerId, Long> amounts = new TreeMap<>();
        for (Value pair : ((ValueList) pairs).elements()) {
            amounts.put((PeerId) ((Struct) pair).get(0), ((Value.Int) ((Struct) pair).get(1)).value());
        }
        return amounts;
    }
}
