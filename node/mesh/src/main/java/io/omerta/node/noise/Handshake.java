package io.omerta.node.noise;

import io.omerta.node.noise.HandshakePattern.Token;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One side of one handshake (Noise, section 5.3). Messages are written and read in turn; after a message that was refused
 * the handshake is of no more use. Not for use by several threads.
 */
public final class Handshake {
    /**
     * What a handshake ends in.
     *
     * @param send key for what this side sends
     * @param receive key for what the other side sends
     */
    public record Keys(AeadKey send, AeadKey receive) {}

    private final HandshakePattern pattern;
    private final boolean initiator;
    private final SymmetricState state;
    private final StaticKey own;
    private final StaticKey ephemeral;
    private final byte[] sharedKey;
    private byte @Nullable [] remoteStatic;
    private byte @Nullable [] remoteEphemeral;
    private int next;

    private Handshake(
            HandshakePattern pattern,
            boolean initiator,
            byte[] prologue,
            StaticKey own,
            byte @Nullable [] remoteStatic,
            byte[] ephemeral,
            byte[] sharedKey) {
        this.pattern = pattern;
        this.initiator = initiator;
        this.state = new SymmetricState(new Sha256(), pattern.protocolName(), prologue);
        this.own = own;
        this.remoteStatic = remoteStatic == null ? null : remoteStatic.clone();
        this.ephemeral = StaticKey.ofPrivateKey(ephemeral);
        this.sharedKey = sharedKey.clone();
        if (pattern.initiatorKnown()) {
            state.mixHash(initiator ? own.publicKey() : known());
        }
        if (pattern.responderKnown()) {
            state.mixHash(initiator ? known() : own.publicKey());
        }
    }

    /**
     * The side that begins.
     *
     * @param prologue what both sides must agree on beforehand
     * @param remoteStatic the other side's public key, if the pattern demands that it is known
     * @param ephemeral {@link StaticKey#BYTES} random bytes, never used before
     * @param sharedKey {@link AeadKey#KEY_BYTES} bytes that both sides know
     */
    public static Handshake initiator(
            HandshakePattern pattern,
            byte[] prologue,
            StaticKey own,
            byte @Nullable [] remoteStatic,
            byte[] ephemeral,
            byte[] sharedKey) {
        return new Handshake(pattern, true, prologue, own, remoteStatic, ephemeral, sharedKey);
    }

    /** The side that answers; the parameters are those of {@link #initiator}. */
    public static Handshake responder(
            HandshakePattern pattern,
            byte[] prologue,
            StaticKey own,
            byte @Nullable [] remoteStatic,
            byte[] ephemeral,
            byte[] sharedKey) {
        return new Handshake(pattern, false, prologue, own, remoteStatic, ephemeral, sharedKey);
    }

    /**
     * The next message, with a payload.
     *
     * @return null if the other side's key is one with which no secret can be agreed
     * @throws IllegalStateException if it is the other side's turn
     */
    public byte @Nullable [] write(byte[] payload) {
        ByteArrayOutputStream message = new ByteArrayOutputStream(256);
        for (Token token : turn(true)) {
            switch (token) {
                case E -> {
                    message.writeBytes(ephemeral.publicKey());
                    mixEphemeral(ephemeral.publicKey());
                }
                case S -> message.writeBytes(state.seal(own.publicKey()));
                default -> {
                    if (!mix(token)) {
                        return null;
                    }
                }
            }
        }
        message.writeBytes(state.seal(payload));
        return message.toByteArray();
    }

    /**
     * Reads the other side's next message.
     *
     * @return its payload, or null if nobody who knows the keys wrote it for this handshake
     * @throws IllegalStateException if it is this side's turn
     */
    public byte @Nullable [] read(byte[] message) {
        int at = 0;
        for (Token token : turn(false)) {
            int length =
                    switch (token) {
                        case E -> StaticKey.BYTES;
                        case S -> StaticKey.BYTES + state.tagBytes();
                        default -> 0;
                    };
            if (length > message.length - at) {
                return null;
            }
            byte[] part = Arrays.copyOfRange(message, at, at + length);
            at += length;
            boolean accepted =
                    switch (token) {
                        case E -> {
                            remoteEphemeral = part;
                            mixEphemeral(part);
                            yield true;
                        }
                        case S -> {
                            remoteStatic = state.open(part);
                            yield remoteStatic != null;
                        }
                        default -> mix(token);
                    };
            if (!accepted) {
                return null;
            }
        }
        return state.open(Arrays.copyOfRange(message, at, message.length));
    }

    private List<Token> turn(boolean writing) {
        if (next == pattern.messages().size() || writing != ((next % 2 == 0) == initiator)) {
            throw new IllegalStateException("message " + next + " of " + pattern.name() + " is not this side's to "
                    + (writing ? "write" : "read"));
        }
        return pattern.messages().get(next++);
    }

    /** With a shared key, its ephemeral keys make each handshake's keys different (Noise, section 9.2). */
    private void mixEphemeral(byte[] publicKey) {
        state.mixHash(publicKey);
        if (pattern.hasSharedKey()) {
            state.mixKey(publicKey);
        }
    }

    private boolean mix(Token token) {
        if (token == Token.PSK) {
            state.mixKeyAndHash(sharedKey);
            return true;
        }
        boolean ownEphemeral = token == Token.EE || token == (initiator ? Token.ES : Token.SE);
        boolean otherEphemeral = token == Token.EE || token == (initiator ? Token.SE : Token.ES);
        byte[] other = otherEphemeral ? remoteEphemeral : remoteStatic;
        byte[] shared = other == null ? null : (ownEphemeral ? ephemeral : own).agree(other);
        if (shared == null) {
            return false;
        }
        state.mixKey(shared);
        return true;
    }

    /** Whether all messages have been written and read. */
    public boolean isComplete() {
        return next == pattern.messages().size();
    }

    /** The keys of the session. */
    public Keys keys() {
        if (!isComplete()) {
            throw new IllegalStateException("message " + next + " of " + pattern.name() + " is still to come");
        }
        AeadKey[] keys = state.split();
        return new Keys(keys[initiator ? 0 : 1], keys[initiator ? 1 : 0]);
    }

    /** The same on both sides, and of no other handshake. */
    byte[] hash() {
        return state.hash();
    }

    /** The other side's static public key, once it is known. */
    public byte[] remoteStatic() {
        return known().clone();
    }

    private byte[] known() {
        if (remoteStatic == null) {
            throw new IllegalStateException("the other side's static key is not known");
        }
        return remoteStatic;
    }

    @Override
    public String toString() {
        return "Handshake[" + pattern.name() + ", message " + next + ", keys hidden]";
    }
}
