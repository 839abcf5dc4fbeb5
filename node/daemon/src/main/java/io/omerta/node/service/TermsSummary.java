package io.omerta.node.service;

import io.omerta.node.peer.GracePeriod;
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
 * @param founding hash of the terms without what can be added later
 * @param carriedFromSeconds identifies the list of protocol v1 balances
 * @param isSteward whether the node holds a reserve
 * @param base null unless the node has left protocol v2 for v3. It is part of {@code founding}, so programs without v3 see a difference.
 */
record TermsSummary(Hash founding, long carriedFromSeconds, GracePeriod grace, boolean isSteward, @Nullable Hash base) {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.terms");
    private static final StructShape SHAPE =
            StructShape.of("TERMS_SUMMARY", "founding", "carried_from", "grace", "grace_from", "steward", "base");

    static TermsSummary of(NetworkTerms terms) {
        NetworkTerms.Metered metered = terms.metered();
        NetworkTerms founded = new NetworkTerms(
                terms.parameters(),
                terms.transactions(),
                terms.grantsMicros(),
                terms.start(),
                metered == null ? null : new NetworkTerms.Metered(metered.parameters(), metered.accountsMicros()),
                terms.v3(),
                terms.base());
        return new TermsSummary(
                new Sha256Hasher().hash(DOMAIN, ByteString.of(TermsFile.encode(founded))),
                metered == null ? 0 : metered.carried().fromSeconds(),
                terms.grace(),
                false,
                terms.base());
    }

    TermsSummary asSteward(boolean hasReserve) {
        return new TermsSummary(founding, carriedFromSeconds, grace, hasReserve, base);
    }

    byte[] encode() {
        return CanonicalEncoder.encode(Struct.of(
                SHAPE,
                founding,
                new Value.Int(carriedFromSeconds),
                new Value.Int(grace.days()),
                new Value.Int(grace.fromSeconds()),
                new Value.Bool(isSteward),
                base == null ? Value.Absent.INSTANCE : base));
    }

    /** Empty for any other answer, which is what older programs give. Later ones may add fields. */
    static Optional<TermsSummary> decode(byte[] bytes) {
        try {
            if (new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                    && accepted.value() instanceof Struct read
                    && read.get("founding") instanceof Hash founding
                    && read.get("carried_from") instanceof Value.Int carried
                    && read.get("grace") instanceof Value.Int days
                    && read.get("grace_from") instanceof Value.Int from
                    && read.get("steward") instanceof Value.Bool steward) {
                return Optional.of(new TermsSummary(
                        founding,
                        carried.value(),
                        new GracePeriod(Math.toIntExact(days.value()), from.value()),
                        steward.value(),
                        read.get("base") instanceof Hash base ? base : null));
            }
            return Optional.empty();
        } catch (IllegalArgumentException | ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }
}
