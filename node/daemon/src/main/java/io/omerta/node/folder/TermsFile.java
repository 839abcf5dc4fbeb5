package io.omerta.node.folder;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.Invite;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.peer.StoredTerms;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.store.SharedFile;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The terms of a network in a file: the same bytes for all its members. */
public final class TermsFile {
    private static final String NAME = "NETWORK_TERMS";
    private static final List<String> FIELDS =
            List.of("parameters", "grants", "start", "metered", "carried_from", "carried");

    private static final StructShape CREATED = shape(FIELDS.size(), "v3");
    private static final StructShape CREATION = StructShape.of("V3", "id", "founder", "grant");
    private static final StructShape ON_BASE = shape(FIELDS.size(), "base");

    /** Of a node that lacks its base; the field has the base's id once that is known. Earlier releases refuse it, and so cannot run on an imported journal. */
    private static final StructShape WAITING = shape(FIELDS.size(), "imported");

    /** Those of networks that ran an earlier protocol, the latest first. */
    private static final List<StructShape> EARLIER = List.of(shape(FIELDS.size()), shape(4), shape(3));

    private TermsFile() {}

    private static StructShape shape(int leading, String... more) {
        return StructShape.of(
                NAME,
                Stream.concat(FIELDS.stream().limit(leading), Stream.of(more)).toArray(String[]::new));
    }

    public static void write(Path file, NetworkTerms terms) {
        try {
            SharedFile.write(file, encode(terms));
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** The bytes that all members have in common. */
    public static byte[] encode(NetworkTerms terms) {
        return encode(terms, terms.stored());
    }

    /** The same without what could be added after the founding. */
    public static byte[] encodeAsFounded(NetworkTerms terms) {
        return encode(terms, terms.stored().asFounded());
    }

    /** The terms of an imported network as its earlier protocol had them. */
    public static byte[] encodeAsBefore(NetworkTerms terms) {
        return CanonicalEncoder.encode(terms.stored().followedBy(EARLIER.get(0)));
    }

    private static byte[] encode(NetworkTerms terms, StoredTerms stored) {
        Hash base = terms.base();
        if (terms.awaitsBase()) {
            return CanonicalEncoder.encode(stored.followedBy(WAITING, base == null ? Value.Absent.INSTANCE : base));
        }
        return CanonicalEncoder.encode(
                base != null
                        ? stored.followedBy(ON_BASE, base)
                        : stored.followedBy(
                                CREATED,
                                Struct.of(
                                        CREATION,
                                        terms.network().id(),
                                        terms.founder(),
                                        new Value.Int(terms.grantMicros()))));
    }

    /** Whether a file holds the terms of a network that needs no import. Unlike {@link #read} it compiles nothing. */
    public static boolean isOfCreatedNetwork(Path file) {
        return shapeIn(file).filter(CREATED::equals).isPresent();
    }

    /** Whether an earlier release would run its own protocol by a file. */
    public static boolean isOfEarlierProtocol(Path file) {
        return shapeIn(file).filter(EARLIER::contains).isPresent();
    }

    private static Optional<StructShape> shapeIn(Path file) {
        return new CanonicalDecoder().decode(entryOf(file)) instanceof Decoded.Accepted accepted
                        && accepted.value() instanceof Struct terms
                ? Optional.of(terms.shape())
                : Optional.empty();
    }

    /** Whether a file still holds these terms. Unlike {@link #read} it compiles nothing. */
    public static boolean holds(Path file, NetworkTerms terms) {
        byte[] expected = encode(terms);
        return FileJournal.read(file).stream().anyMatch(stored -> Arrays.equals(stored, expected));
    }

    /** @throws NodeRefusedException if the file holds no terms of this version */
    static NetworkTerms read(Path file) {
        try {
            return decode(entryOf(file));
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(file + ": " + e.getMessage(), e);
        }
    }

    private static byte[] entryOf(Path file) {
        List<byte[]> entries;
        try {
            entries = FileJournal.read(file);
        } catch (JournalException e) {
            throw new NodeRefusedException(
                    file + ": cannot be read, or is damaged; copy it from another member, all have the same", e);
        }
        if (entries.size() == 1) {
            return entries.get(0);
        }
        throw new NodeRefusedException(file + ": holds no terms of a network; copy it from another member");
    }

    /** @throws IllegalArgumentException if the bytes are no terms that this version can keep; the message says why */
    static NetworkTerms decode(byte[] bytes) {
        if (new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof Struct terms
                && terms.shape().name().equals(NAME)) {
            if (!List.of(CREATED, ON_BASE, WAITING).contains(terms.shape()) && !EARLIER.contains(terms.shape())) {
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
        StoredTerms stored = StoredTerms.in(terms);
        Value last = terms.values().get(terms.values().size() - 1);
        if (!terms.shape().equals(CREATED)) {
            return NetworkTerms.imported(stored, last instanceof Hash base ? base : null);
        }
        Struct creation = (Struct) last;
        return NetworkTerms.of(
                stored, (Hash) creation.get(0), (PeerId) creation.get(1), ((Value.Int) creation.get(2)).value());
    }

    /**
     * What the members of an invite's network agree on.
     *
     * @throws NodeRefusedException if this program cannot read that
     */
    public static NetworkTerms of(Invite invite) {
        Invite.Agreed agreed = invite.network();
        if (agreed == null) {
            throw new NodeRefusedException(
                    "the invite has no terms, since release 0.1 has made it; ask its maker to upgrade omerta, and for a new one");
        }
        try {
            return decode(agreed.terms().toByteArray());
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException("the invite " + e.getMessage(), e);
        }
    }
}
