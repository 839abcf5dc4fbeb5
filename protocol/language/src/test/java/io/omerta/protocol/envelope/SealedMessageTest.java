package io.omerta.protocol.envelope;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What nodes of one process share must be what strangers would have read. */
class SealedMessageTest {
    private static final String PROTOCOL =
            """
            transaction 07 "Greeting"
            message PING from Caller to [Callee] ( number uint )
            actor Caller (
              store ( number uint )
              state S initial
              state T terminal
              trigger call(callee peer_id, number uint) in [S]
              S -> T on call ( store number SEND(callee, PING) )
            )
            actor Callee (
              state S initial
              state T terminal
              S -> T on PING
            )
            """;

    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);

    private final SimulatedIdentities identities = new SimulatedIdentities(5);
    private final Signer caller = identities.signer(1);
    private final PeerId callee = identities.signer(2).peerId();
    private final Hasher hasher = new SimulatedHasher();
    private final TransactionSpec spec =
            TransactionSpec.compile(Checker.check(Source.of("greeting.omt", PROTOCOL), ImportSource.none())
                    .requireModel());
    private final MessageModel ping = Objects.requireNonNull(spec.message("PING"));
    private final EnvelopeWriter writer = new EnvelopeWriter(hasher);
    private final Admission admission = new Admission(spec, "Callee", hasher, identities.verifier());

    private SealedMessage sealed(PeerId to, String role, Hash session, Value number, long sequence) {
        Struct body = Struct.of(ping.body().shape(), number);
        return new SealedMessage(
                writer, new Form("07", ping, role), session, caller, new MachineEffect.Send(to, ping, body), sequence);
    }

    private SealedMessage sealed(long number) {
        return sealed(callee, "Callee", SESSION, new Value.Int(number), 0);
    }

    private void assertRefusedEitherWay(Refusal reason, ReplayWindow window, SealedMessage message) {
        assertEquals(new Admission.Verdict.Refused(reason), admission.admit(callee, SESSION, window, message));
        assertEquals(new Admission.Verdict.Refused(reason), admission.admit(callee, SESSION, window, message.bytes()));
    }

    @Test
    void aReceiverSharesThePayloadWithItsSenderAndNothingIsSigned() {
        SealedMessage message = sealed(5);
        Admission.Verdict verdict = admission.admit(callee, SESSION, new ReplayWindow(), message);
        assertSame(
                message.body(),
                assertInstanceOf(Admission.Verdict.Admitted.class, verdict)
                        .input()
                        .body());
        assertNull(message.signature);
        assertEquals(verdict, admission.admit(callee, SESSION, new ReplayWindow(), message.bytes()));
    }

    @Test
    void itIsRefusedForWhatItsBytesAre() {
        ReplayWindow window = new ReplayWindow();
        Value five = new Value.Int(5);
        assertRefusedEitherWay(Refusal.MISTYPED_BODY, window, sealed(-5));
        assertRefusedEitherWay(Refusal.WRONG_RECIPIENT, window, sealed(caller.peerId(), "Callee", SESSION, five, 0));
        assertRefusedEitherWay(Refusal.WRONG_RECIPIENT_ROLE, window, sealed(callee, "Caller", SESSION, five, 0));
        assertRefusedEitherWay(
                Refusal.WRONG_SESSION, window, sealed(callee, "Callee", Hash.ofWords(1, 2, 3, 4), five, 0));
        assertInstanceOf(Admission.Verdict.Admitted.class, admission.admit(callee, SESSION, window, sealed(5)));
        assertRefusedEitherWay(Refusal.REPLAYED, window, sealed(5));
    }

    @Test
    void theComparisonTellsOfAMessageWhoseBytesWouldNotPass() {
        admission.compare(callee, SESSION, sealed(5));
        Admission stranger = new Admission(spec, "Callee", hasher, new SimulatedIdentities(6).verifier());
        assertThrows(IllegalStateException.class, () -> stranger.compare(callee, SESSION, sealed(5)));
    }

    @Test
    void lengthAndHashAreThoseOfItsCanonicalBytesWhateverWasWrittenBetween() {
        SplittableRandom random = new SplittableRandom(7);
        SealedMessage earlier = sealed(1);
        byte[] earlierBytes = earlier.bytes();
        for (int i = 0; i < 300; i++) {
            byte[] content = new byte[random.nextInt(1 << random.nextInt(18))];
            random.nextBytes(content);
            SealedMessage message = sealed(
                    callee,
                    "R".repeat(random.nextInt(1, 200)),
                    SESSION,
                    ByteString.of(content),
                    Long.MAX_VALUE >>> random.nextInt(64));
            for (Parcel parcel : List.of(new Parcel.Tagged((byte) 7, message), message)) {
                StructuralHash hash = new StructuralHash();
                parcel.addTo(hash);
                assertEquals(new StructuralHash().add(parcel.bytes()).high(), hash.high());
                assertEquals(parcel.bytes().length, parcel.length());
            }
            Envelope read = Objects.requireNonNull(Envelope.parse(message.bytes()));
            assertEquals(CanonicalEncoder.encodeToBytes(message.body()), read.body());
            assertEquals(EnvelopeCodec.hash(read.body(), hasher), read.header().bodyHash());
            assertEquals(caller.sign(EnvelopeCodec.hash(read.header(), hasher)), read.signature());
            assertArrayEquals(earlierBytes, earlier.bytes());
            earlier = message;
            earlierBytes = message.bytes();
        }
    }

    private static long valueHash(Parcel parcel) {
        StructuralHash hash = new StructuralHash();
        parcel.addValueTo(hash);
        return hash.high();
    }

    @Test
    void itsValuesTellItFromEveryOtherAndNothingIsSignedForThat() {
        Value five = new Value.Int(5);
        SealedMessage message = sealed(5);
        MachineEffect.Send same = new MachineEffect.Send(callee, ping, message.body());
        List<Parcel> all = List.of(
                message,
                sealed(6),
                sealed(caller.peerId(), "Callee", SESSION, five, 0),
                sealed(callee, "Caller", SESSION, five, 0),
                sealed(callee, "Callee", Hash.ofWords(1, 2, 3, 4), five, 0),
                sealed(callee, "Callee", SESSION, five, 1),
                new SealedMessage(writer, new Form("08", ping, "Callee"), SESSION, caller, same, 0),
                new SealedMessage(writer, message.form, SESSION, identities.signer(3), same, 0),
                new Parcel.Tagged((byte) 1, message),
                new Parcel.Tagged((byte) 2, message));

        assertEquals(
                all.size(),
                all.stream().map(SealedMessageTest::valueHash).distinct().count());
        assertEquals(valueHash(message), valueHash(sealed(5)));
        assertNull(message.signature);
    }
}
