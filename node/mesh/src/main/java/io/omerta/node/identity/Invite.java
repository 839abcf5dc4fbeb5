package io.omerta.node.identity;

import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a new member needs to enter a network. Who has an invite has the network's key: an invite that has expired is no
 * longer accepted by this program, but the key in it still opens the network.
 *
 * @param networkName for people
 * @param bootstrap peers to begin with
 * @param createdAt in whole seconds
 * @param terms when it ends and who vouches for it; null in invites of the first form, which had none
 * @param network what all members agree on; null in earlier invites
 * @param appointment who the network's steward is; null if the invite does not say
 * @param details what else the inviter tells a newcomer, or null
 */
public record Invite(
        NetworkKey key,
        String networkName,
        List<BootstrapPeer> bootstrap,
        Instant createdAt,
        @Nullable Terms terms,
        @Nullable Agreed network,
        @Nullable Agreed appointment,
        @Nullable Agreed details) {
    /**
     * What makes an invite whole.
     *
     * @param expiresAt in whole seconds
     * @param inviter the member who made the invite; whether to trust it is for the new member to say
     * @param signature of the inviter over everything else
     */
    public record Terms(Instant expiresAt, PeerId inviter, Signature signature) {}

    /**
     * What the members of the network agree on.
     *
     * @param terms as they are written
     * @param signature of the inviter over them and its other signature: earlier programs do not read them
     */
    public record Agreed(ByteString terms, Signature signature) {}

    private static final HashDomain DOMAIN = HashDomain.of("omerta.invite");
    private static final HashDomain AGREED = HashDomain.of("omerta.invite.agreed");
    private static final HashDomain STEWARD = HashDomain.of("omerta.invite.steward");
    private static final HashDomain DETAILS = HashDomain.of("omerta.invite.details");

    public Invite {
        bootstrap = List.copyOf(bootstrap);
    }

    /** An invite that names no steward. */
    public Invite(
            NetworkKey key,
            String networkName,
            List<BootstrapPeer> bootstrap,
            Instant createdAt,
            @Nullable Terms terms,
            @Nullable Agreed network) {
        this(key, networkName, bootstrap, createdAt, terms, network, null, null);
    }

    /** An invite without what the members agree on. */
    public Invite(
            NetworkKey key,
            String networkName,
            List<BootstrapPeer> bootstrap,
            Instant createdAt,
            @Nullable Terms terms) {
        this(key, networkName, bootstrap, createdAt, terms, null);
    }

    /** An invite as below, with what the members of the network agree on. */
    public static Invite create(
            NetworkKey key,
            String networkName,
            List<BootstrapPeer> bootstrap,
            Instant createdAt,
            Instant expiresAt,
            Signer inviter,
            ByteString agreed) {
        Invite invite = create(key, networkName, bootstrap, createdAt, expiresAt, inviter);
        Signature signature = Objects.requireNonNull(invite.terms()).signature();
        return new Invite(
                key,
                networkName,
                bootstrap,
                invite.createdAt(),
                invite.terms(),
                new Agreed(agreed, inviter.sign(statement(AGREED, agreed, signature))));
    }

    /** An invite, signed by the member who makes it. Times are cut to whole seconds. */
    public static Invite create(
            NetworkKey key,
            String networkName,
            List<BootstrapPeer> bootstrap,
            Instant createdAt,
            Instant expiresAt,
            Signer inviter) {
        Instant created = Instant.ofEpochSecond(createdAt.getEpochSecond());
        Instant expires = Instant.ofEpochSecond(expiresAt.getEpochSecond());
        Signature signature = inviter.sign(statement(key, networkName, bootstrap, created, expires, inviter.peerId()));
        return new Invite(key, networkName, bootstrap, created, new Terms(expires, inviter.peerId(), signature));
    }

    /** This signed invite with the encoded appointment of the network's steward, which older programs ignore. */
    public Invite withSteward(ByteString encoded, Signer inviter) {
        Hash statement =
                statement(STEWARD, encoded, Objects.requireNonNull(terms).signature());
        return new Invite(
                key,
                networkName,
                bootstrap,
                createdAt,
                terms,
                network,
                new Agreed(encoded, inviter.sign(statement)),
                details);
    }

    /** This signed invite with encoded details, which older programs ignore. */
    public Invite withDetails(ByteString encoded, Signer inviter) {
        Hash statement =
                statement(DETAILS, encoded, Objects.requireNonNull(terms).signature());
        return new Invite(
                key,
                networkName,
                bootstrap,
                createdAt,
                terms,
                network,
                appointment,
                new Agreed(encoded, inviter.sign(statement)));
    }

    /** What {@link #withSteward} added. */
    public Optional<ByteString> steward() {
        return Optional.ofNullable(appointment).map(Agreed::terms);
    }

    /** Whether nothing was changed since its inviter signed it; true of the first form, which is not signed. */
    boolean isIntact() {
        if (terms == null) {
            return network == null && appointment == null && details == null;
        }
        Ed25519Verifier verifier = new Ed25519Verifier(1);
        Hash statement = statement(key, networkName, bootstrap, createdAt, terms.expiresAt(), terms.inviter());
        return verifier.verify(terms.inviter(), statement, terms.signature())
                && isSigned(AGREED, network, terms, verifier)
                && isSigned(STEWARD, appointment, terms, verifier)
                && isSigned(DETAILS, details, terms, verifier);
    }

    private static boolean isSigned(HashDomain domain, @Nullable Agreed part, Terms terms, Ed25519Verifier verifier) {
        return part == null
                || verifier.verify(
                        terms.inviter(), statement(domain, part.terms(), terms.signature()), part.signature());
    }

    private static Hash statement(HashDomain domain, ByteString agreed, Signature invite) {
        return new Sha256Hasher().hash(domain, ValueList.of(agreed, invite));
    }

    private static Hash statement(
            NetworkKey key,
            String networkName,
            List<BootstrapPeer> bootstrap,
            Instant createdAt,
            Instant expiresAt,
            PeerId inviter) {
        List<Text> peers =
                bootstrap.stream().map(peer -> new Text(peer.toString())).toList();
        return new Sha256Hasher()
                .hash(
                        DOMAIN,
                        ValueList.of(
                                ByteString.of(key.secret()),
                                new Text(networkName),
                                ValueList.of(peers),
                                new Value.Int(createdAt.getEpochSecond()),
                                new Value.Int(expiresAt.getEpochSecond()),
                                inviter));
    }
}
