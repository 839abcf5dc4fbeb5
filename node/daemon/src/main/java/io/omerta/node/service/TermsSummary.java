package io.omerta.node.service;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node tells others about the terms with which it runs.
 *
 * @param founding hash of the terms without the grace period
 * @param base null unless the network is imported; {@link NetworkTerms#NO_BASE} while the node lacks it
 */
record TermsSummary(Hash founding, long graceDays, @Nullable Hash base) {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.terms");

    /** Release 0.5 requires three fields that are always zero. */
    private static final StructShape SHAPE =
            StructShape.of("TERMS_SUMMARY", "founding", "carried_from", "grace", "grace_from", "steward", "base");

    static TermsSummary of(NetworkTerms terms) {
        return new TermsSummary(
                new Sha256Hasher().hash(DOMAIN, ByteString.of(TermsFile.encodeAsFounded(terms))),
                terms.grace().days(),
                terms.isImported() ? terms.network().id() : null);
    }

    /** Whether the node is of an imported network, and has its base. */
    boolean hasBase() {
        return base != null && !base.equals(NetworkTerms.NO_BASE);
    }

    byte[] encode() {
        Value zero = new Value.Int(0);
        return CanonicalEncoder.encode(Struct.of(
                SHAPE,
                founding,
                zero,
                new Value.Int(graceDays),
                zero,
                Value.Bool.FALSE,
                base == null ? Value.Absent.INSTANCE : base));
    }

    /** Empty for any other answer. Later releases may add fields. */
    static Optional<TermsSummary> decode(byte[] bytes) {
        return new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                        && accepted.value() instanceof Struct read
                        && read.get("founding") instanceof Hash founding
                        && read.get("grace") instanceof Value.Int days
                ? Optional.of(
                        new TermsSummary(founding, days.value(), read.get("base") instanceof Hash base ? base : null))
                : Optional.empty();
    }
}
