package io.omerta.node.noise;

import static io.omerta.node.noise.HandshakePattern.Token.E;
import static io.omerta.node.noise.HandshakePattern.Token.EE;
import static io.omerta.node.noise.HandshakePattern.Token.ES;
import static io.omerta.node.noise.HandshakePattern.Token.PSK;
import static io.omerta.node.noise.HandshakePattern.Token.S;
import static io.omerta.node.noise.HandshakePattern.Token.SE;
import static io.omerta.node.noise.HandshakePattern.Token.SS;

import java.util.List;

/**
 * Who sends which keys when, and what is mixed into the session's keys (Noise, section 7).
 *
 * @param name such as "IKpsk2"
 * @param initiatorKnown whether the responder knows the initiator's static key beforehand
 * @param responderKnown whether the initiator knows the responder's static key beforehand
 * @param messages tokens of each message; the initiator sends the first, and each other one after it
 */
public record HandshakePattern(
        String name, boolean initiatorKnown, boolean responderKnown, List<List<Token>> messages) {
    /** A step of a message (Noise, section 5.3). */
    public enum Token {
        /** An ephemeral public key. */
        E,
        /** A static public key, sealed as soon as there is a key. */
        S,
        /** The agreement of both ephemeral keys. */
        EE,
        /** The agreement of the initiator's ephemeral and the responder's static key. */
        ES,
        /** The agreement of the initiator's static and the responder's ephemeral key. */
        SE,
        /** The agreement of both static keys. */
        SS,
        /** The key that both have shared beforehand. */
        PSK
    }

    /** One round trip, for who knows the responder's static key. */
    public static final HandshakePattern IK_PSK2 =
            new HandshakePattern("IKpsk2", false, true, List.of(List.of(E, ES, S, SS), List.of(E, EE, SE, PSK)));

    /**
     * For who does not know it. The shared key comes first, so that the responder shows who it is, and does more than one
     * agreement, only to those who hold it; with "psk3" it would answer everybody.
     */
    public static final HandshakePattern XX_PSK0 = new HandshakePattern(
            "XXpsk0", false, false, List.of(List.of(PSK, E), List.of(E, EE, S, ES), List.of(S, SE)));

    public HandshakePattern {
        messages = List.copyOf(messages);
    }

    /** The name that both sides hash first. */
    String protocolName() {
        return "Noise_" + name + "_25519_ChaChaPoly_SHA256";
    }

    boolean hasSharedKey() {
        return messages.stream().anyMatch(message -> message.contains(PSK));
    }
}
