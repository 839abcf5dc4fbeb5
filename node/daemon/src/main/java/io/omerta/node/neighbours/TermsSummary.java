package io.omerta.node.neighbours;

import io.omerta.node.folder.TermsFile;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.exchange.MessageCodec;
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
 * @param exchange the version of its ledger's messages; 0 for release 0.5, which tells none
 * @param base null unless the network is imported; {@link NetworkTerms#NO_BASE} while the node lacks it
 */
record TermsSummary(
        Hash founding,
        long graceDays,
        long exchange,
        @Nullable Hash base) {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.terms");

    /** Release 0.5 cannot read this, so it neither pays nor rents from this node, and its status says that their programs differ. */
    private static final StructShape SHAPE = StructShape.of("TERMS_SUMMARY", "founding", "grace", "exchange", "base");

    static TermsSummary of(NetworkTerms terms) {
        return new TermsSummary(
                new Sha256Hasher().hash(DOMAIN, ByteString.of(TermsFile.encodeAsFounded(terms))),
                terms.grace().days(),
                MessageCodec.VERSION,
                terms.isImported() ? terms.network().id() : null);
    }

    /** Whether the node is of an imported network, and has its base. */
    boolean hasBase() {
        return base != null && !base.equals(NetworkTerms.NO_BASE);
    }

    byte[] encode() {
        return CanonicalEncoder.encode(Struct.of(
                SHAPE,
                founding,
                new Value.Int(graceDays),
                new Value.Int(exchange),
                base == null ? Value.Absent.INSTANCE : base));
    }

    /** Empty for any other answer. Later releases may add fields. */
    static Optional<TermsSummary> decode(byte[] bytes) {
        return new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                        && accepted.value() instanceof Struct read
                        && read.get("founding") instanceof Hash founding
                        && read.get("grace") instanceof Value.Int days
                ? Optional.of(new TermsSummary(
                        founding,
                        days.value(),
                        read.get("exchange") instanceof Value.Int version ? version.value() : 0,
                        read.get("base") instanceof Hash base ? base : null))
                : Optional.empty();
    }
}
