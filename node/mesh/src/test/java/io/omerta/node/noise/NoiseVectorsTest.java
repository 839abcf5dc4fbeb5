package io.omerta.node.noise;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.noise.HandshakePattern.Token;
import io.omerta.protocol.wire.Resource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Handshakes and the messages after them, byte for byte as another implementation published them. */
class NoiseVectorsTest {
    private static final Map<String, HandshakePattern> PATTERNS = Map.of(
            "IKpsk2",
            HandshakePattern.IK_PSK2,
            "IKpsk1",
            new HandshakePattern(
                    "IKpsk1",
                    false,
                    true,
                    List.of(
                            List.of(Token.E, Token.ES, Token.S, Token.SS, Token.PSK),
                            List.of(Token.E, Token.EE, Token.SE))),
            "XXpsk3",
            new HandshakePattern(
                    "XXpsk3",
                    false,
                    false,
                    List.of(
                            List.of(Token.E),
                            List.of(Token.E, Token.EE, Token.S, Token.ES),
                            List.of(Token.S, Token.SE, Token.PSK))),
            "KKpsk0",
            new HandshakePattern(
                    "KKpsk0",
                    true,
                    true,
                    List.of(List.of(Token.PSK, Token.E, Token.ES, Token.SS), List.of(Token.E, Token.EE, Token.SE))));

    private static final byte[] PROLOGUE = "John Galt".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SHARED_KEY = "This is my Austrian perspective!".getBytes(StandardCharsets.US_ASCII);
    private static final StaticKey INITIATOR =
            StaticKey.ofPrivateKey(hex("e61ef9919cde45dd5f82166404bd08e38bceb5dfdfded0a34c8df7ed542214d1"));
    private static final byte[] INITIATOR_EPHEMERAL =
            hex("893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a");
    private static final StaticKey RESPONDER =
            StaticKey.ofPrivateKey(hex("4a3acbfdb163dec651dfa3194dece676d437029c62a408b4c5ea9114246e4893"));
    private static final byte[] RESPONDER_EPHEMERAL =
            hex("bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b");
    private static final List<String> PAYLOADS = List.of(
            "Ludwig von Mises",
            "Murray Rothbard",
            "F. A. Hayek",
            "Carl Menger",
            "Jean-Baptiste Say",
            "Eugen B\u00f6hm von Bawerk");

    @TestFactory
    Stream<DynamicTest> handshakeIsAsPublished() throws IOException {
        return Resource.lines(NoiseVectorsTest.class, "noise.txt").stream()
                .map(line -> line.split(" "))
                .map(vector -> DynamicTest.dynamicTest(vector[0], () -> check(vector)));
    }

    private static void check(String[] vector) {
        HandshakePattern pattern = PATTERNS.get(vector[0]);
        Handshake initiator = Handshake.initiator(
                pattern,
                PROLOGUE,
                INITIATOR,
                pattern.responderKnown() ? RESPONDER.publicKey() : null,
                INITIATOR_EPHEMERAL,
                SHARED_KEY);
        Handshake responder = Handshake.responder(
                pattern,
                PROLOGUE,
                RESPONDER,
                pattern.initiatorKnown() ? INITIATOR.publicKey() : null,
                RESPONDER_EPHEMERAL,
                SHARED_KEY);
        int messages = pattern.messages().size();
        for (int i = 0; i < messages; i++) {
            byte[] payload = PAYLOADS.get(i).getBytes(StandardCharsets.ISO_8859_1);
            byte[] message = (i % 2 == 0 ? initiator : responder).write(payload);
            assertArrayEquals(hex(vector[2 + i]), message, "message " + i);
            assertArrayEquals(payload, (i % 2 == 0 ? responder : initiator).read(message), "payload " + i);
        }
        Handshake.Keys ours = initiator.keys();
        Handshake.Keys theirs = responder.keys();
        assertEquals(vector[1], HexFormat.of().formatHex(initiator.hash()));
        assertArrayEquals(initiator.hash(), responder.hash());
        for (int i = messages; i < PAYLOADS.size(); i++) {
            byte[] payload = PAYLOADS.get(i).getBytes(StandardCharsets.ISO_8859_1);
            Handshake.Keys from = i % 2 == 0 ? ours : theirs;
            Handshake.Keys to = i % 2 == 0 ? theirs : ours;
            int counter = (i - messages) / 2;
            byte[] sealed = from.send().seal(counter, new byte[0], payload);
            assertArrayEquals(hex(vector[2 + i]), sealed, "transport message " + i);
            assertArrayEquals(payload, to.receive().open(counter, new byte[0], sealed));
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
