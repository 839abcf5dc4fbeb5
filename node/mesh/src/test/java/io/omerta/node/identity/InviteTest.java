package io.omerta.node.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.ByteString;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InviteTest {
    private static final String PREFIX = "omerta://join/";
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final NetworkKey KEY = new NetworkKey(new byte[32]);
    private static final Signer INVITER = new Ed25519Signer(KeyPair.ofPrivateKey(new byte[32]));
    private static final Invite INVITE = Invite.create(
            KEY,
            "garage",
            List.of(
                    BootstrapPeer.parse(INVITER.peerId().toHex() + "@192.0.2.7:9999"),
                    BootstrapPeer.parse("[2001:db8::1]:9999")),
            NOW,
            NOW.plus(Duration.ofDays(7)),
            INVITER);

    private static String refusal(String link, Instant now) {
        String message = assertThrows(InvalidIdentityException.class, () -> InviteLink.parse(link, now))
                .getMessage();
        assertEquals(1, message.lines().count(), message);
        return message;
    }

    @Test
    void anInviteIsReadAsItWasMade() {
        assertEquals(INVITE, InviteLink.parse(InviteLink.of(INVITE), NOW));
    }

    @Test
    void anInviteIsReadAsPeoplePasteIt() {
        List<String> before =
                List.of("", "invite: ", "\"", "<", "\u201C", "\uFEFF", "Hi Bob,\r\n\r\n> it is 100% free: (", "`");
        List<String> breaks =
                List.of("\n", "\r\n", "\n> ", "\r\n> > ", " ", "\u00A0", "\u200B", " \\\n  ", "=\r\n", "%0A");
        List<String> after =
                List.of("", ".", "\"", ">", "\u201D,", ").", "/", "\nexpires: 2026-03-08", "\n\nSee you\nAnn", " I");
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            // The name moves the padding, and brings "+" and "/" into the link.
            Invite invite = Invite.create(
                    KEY, "a?>~".repeat(1 + seed % 6), INVITE.bootstrap(), NOW, NOW.plusSeconds(60), INVITER);
            String link = InviteLink.of(invite);
            String wrapped = link.replaceAll(
                    ".{" + (5 + random.nextInt(100)) + "}",
                    "$0" + breaks.get(random.nextInt(breaks.size())).replace("\\", "\\\\"));
            String pasted = before.get(random.nextInt(before.size()))
                    + (seed % 5 == 0 ? URLEncoder.encode(link, StandardCharsets.UTF_8) : wrapped)
                    + after.get(random.nextInt(after.size()));

            assertEquals(invite, InviteLink.parse(pasted, NOW), pasted);
        }
    }

    @Test
    void aShortenedLinkBeforeTheWholeOneIsPassedOver() {
        String link = InviteLink.of(INVITE);
        for (String pasted : List.of(
                "[" + link.substring(0, 40) + "\u2026](" + link + ")",
                link.substring(0, 72) + "<" + link + ">",
                "Paste the omerta://join/ link below\n\n" + link,
                "<a href=\"" + link + "\">" + link.substring(0, 30) + "</a>")) {
            assertEquals(INVITE, InviteLink.parse(pasted, NOW), pasted);
        }
    }

    @Test
    void anInviteThatIsCutAnywhereSaysSo() {
        String link = InviteLink.of(INVITE).replace("=", "");
        for (int length = 1; length < link.length() - 1; length++) {
            for (String cut :
                    List.of(link.substring(0, length), link.substring(0, length) + "...", link.substring(length))) {
                assertTrue(refusal(cut, NOW).contains("cut off"), cut);
            }
        }
        assertTrue(refusal(link + " x".repeat(100_000), NOW).contains("too long"));
    }

    @Test
    void anInviteOfTheFirstFormIsRead() {
        String json = "{\"networkKey\":\"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\",\"networkName\":\"home\","
                + "\"bootstrapPeers\":[\"0123456789abcdef@bootstrap.example:9999\"],\"createdAt\":\"2025-01-01T00:00:00Z\"}";
        Invite invite = InviteLink.parse(
                PREFIX + Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)), NOW);
        assertEquals(KEY, invite.key());
        assertEquals(
                "0123456789abcdef@bootstrap.example:9999",
                invite.bootstrap().get(0).toString());
        assertNull(invite.terms());
    }

    @Test
    void anExpiredInviteIsRefusedAndSaysWhomToAsk() {
        String message = refusal(InviteLink.of(INVITE), NOW.plus(Duration.ofDays(8)));
        assertTrue(message.contains("expired at 2026-03-08T12:00:00Z"), message);
        assertTrue(message.contains(ShortPeerId.of(INVITER.peerId()).hex()), message);
    }

    @Test
    void everyTruncationIsRefused() {
        String link = InviteLink.of(INVITE);
        for (int length = 0; length < link.length() - 2; length++) {
            refusal(link.substring(0, length), NOW);
        }
    }

    @Test
    void aChangedPeerIsNoticed() {
        String json = new String(
                Base64.getDecoder().decode(InviteLink.of(INVITE).substring(PREFIX.length())), StandardCharsets.UTF_8);
        String changed = json.replace("192.0.2.7", "192.0.2.8");
        assertFalse(changed.equals(json));
        String message =
                refusal(PREFIX + Base64.getEncoder().encodeToString(changed.getBytes(StandardCharsets.UTF_8)), NOW);
        assertTrue(message.contains("changed after it was made"), message);
    }

    @Test
    void linesBrokenByMailDoNotMatter() {
        String link = InviteLink.of(INVITE);
        assertEquals(INVITE, InviteLink.parse(" " + link.substring(0, 80) + "\r\n  " + link.substring(80) + "\n", NOW));
    }

    @Test
    void noTextOfAnInviteShowsTheKey() {
        NetworkKey key = new NetworkKey("0123456789abcdef0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
        Invite invite = new Invite(key, "n", List.of(), NOW, null);
        assertFalse(invite.toString().contains("0123456789abcdef"));
        assertFalse(invite.toString().contains("30313233"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "host", "host:0", "host:65536", "abc@host:1", "a b:1", "@host:1", "1:2:3:4"})
    void whatIsNoBootstrapPeerIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> BootstrapPeer.parse(text));
    }

    @Test
    void aCertificateHoldsForItsMachineItsIdentityAndItsTime() {
        var verifier = new Ed25519Verifier(4);
        byte[] machine = new byte[32];
        machine[0] = 9;
        MachineCertificate certificate = MachineCertificate.issue(INVITER, machine, 1000);
        assertTrue(certificate.isTrueOf(machine, verifier));
        assertFalse(certificate.isTrueOf(new byte[32], verifier));
        MachineCertificate stretched = new MachineCertificate(certificate.identity(), 2000, certificate.signature());
        assertFalse(stretched.isTrueOf(machine, verifier));
    }

    @Test
    void anInviteCarriesWhatMembersAgreeOnAndNobodyCanChangeIt() {
        ByteString agreed = ByteString.of(new byte[] {1, 2, 3});
        Invite invite = Invite.create(KEY, "n", List.of(), NOW, NOW.plusSeconds(60), INVITER, agreed);
        Invite read = InviteLink.parse(InviteLink.of(invite), NOW);
        Invite.Agreed network = Objects.requireNonNull(read.network());
        assertEquals(agreed, network.terms());
        Invite changed = new Invite(
                invite.key(),
                "n",
                List.of(),
                NOW,
                invite.terms(),
                new Invite.Agreed(ByteString.of(new byte[] {1, 2, 4}), network.signature()));
        assertThrows(InvalidIdentityException.class, () -> InviteLink.parse(InviteLink.of(changed), NOW));
    }

    @Test
    void theStewardIsSignedApartFromTheTerms() {
        Signer signer = new Identity(KeyPair.ofPrivateKey(new byte[32]), StaticKey.ofPrivateKey(new byte[32])).signer();
        ByteString steward = ByteString.of(new byte[] {2});
        Invite plain = Invite.create(
                new NetworkKey(new byte[32]),
                "n",
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                signer,
                ByteString.of(new byte[1]));
        assertEquals(
                Optional.empty(),
                InviteLink.parse(InviteLink.of(plain), Instant.EPOCH).steward());
        assertEquals(
                Optional.of(steward),
                InviteLink.parse(InviteLink.of(plain.withSteward(steward, signer)), Instant.EPOCH)
                        .steward());
        String swapped = InviteLink.of(new Invite(
                plain.key(), "n", List.of(), Instant.EPOCH, plain.terms(), plain.network(), plain.network(), null));
        assertThrows(InvalidIdentityException.class, () -> InviteLink.parse(swapped, Instant.EPOCH));
    }
}
