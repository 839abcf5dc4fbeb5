package io.omerta.protocol.envelope;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineSpec;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.TypedCodec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which bytes a role's machines see. What is cheap to check is checked first: signatures come last.
 *
 * @see Sealing
 */
public final class Admission {
    /** What became of bytes. */
    public sealed interface Verdict {
        /** A message for the machine; the window has noted it. */
        record Admitted(MachineInput.Received input) implements Verdict {}

        /** Nothing for the machine; the window stays as it is. */
        record Refused(Refusal reason) implements Verdict {}
    }

    /**
     * @param signed null if the message is not
     * @param session place of the payload's field that names its session, or -1
     */
    private record Incoming(
            int number,
            MessageModel model,
            TypedCodec codec,
            @Nullable SignedBody signed,
            int session,
            boolean isForRole,
            boolean isForSeveral) {}

    private final String transaction;
    private final String role;
    private final MachineSpec machine;
    private final Incoming[] byNumber;
    private final Hasher hasher;
    private final Verifier verifier;
    private final KnownPayloads known;
    private final Map<String, Incoming> messages = new LinkedHashMap<>();

    /**
     * @param role whose machines are to be protected
     * @param hasher as the senders use it
     * @throws IllegalArgumentException if the transaction has no such role
     */
    public Admission(TransactionSpec transaction, String role, Hasher hasher, Verifier verifier) {
        this(transaction, role, hasher, verifier, new KnownPayloads(1));
    }

    /**
     * Like {@link #Admission(TransactionSpec, String, Hasher, Verifier)}.
     *
     * @param known payloads of this transaction, with those of its other roles and of other nodes that use the same hasher
     *     and verifier
     */
    public Admission(TransactionSpec transaction, String role, Hasher hasher, Verifier verifier, KnownPayloads known) {
        this.transaction = transaction.model().id().intern();
        this.machine = transaction.machine(role);
        this.role = role;
        this.hasher = hasher;
        this.verifier = verifier;
        this.known = known;
        for (MessageModel message : transaction.model().messages()) {
            TypedCodec codec = transaction.codec(message.name());
            SignedBody signed = transaction.signedBody(message.name());
            messages.put(
                    message.name(),
                    new Incoming(
                            messages.size(),
                            message,
                            codec,
                            signed,
                            message.sessionField(),
                            message.isFor(role),
                            message.hasSeveralRecipients()));
        }
        this.byNumber = messages.values().toArray(Incoming[]::new);
    }

    /**
     * Judges bytes from anybody. Never throws, whatever the bytes.
     *
     * @param self the identity whose machine it is
     * @param window of the machine and its session
     */
    public Verdict admit(PeerId self, Hash session, ReplayWindow window, byte[] bytes) {
        Envelope envelope = EnvelopeCodec.decode(bytes);
        return envelope == null ? new Verdict.Refused(Refusal.MALFORMED) : admit(self, session, window, envelope);
    }

    /** Judges an envelope from anybody, like {@link #admit(PeerId, Hash, ReplayWindow, byte[])}. */
    public Verdict admit(PeerId self, Hash session, ReplayWindow window, Mail mail) {
        if (!(mail instanceof SealedMessage sealed)) {
            return read(self, session, window, (Envelope) mail);
        }
        if (!isMadeByTheSame(sealed)) {
            return admit(self, session, window, sealed.bytes());
        }
        Refusal refusal = take(self, session, window, sealed);
        return refusal == null ? new Verdict.Admitted(sealed.asInput()) : new Verdict.Refused(refusal);
    }

    private Verdict read(PeerId self, Hash session, ReplayWindow window, Envelope envelope) {
        Header header = envelope.header();
        Incoming message = messages.get(header.message());
        Refusal addressing = addressing(header, message, self, session);
        if (addressing != null || message == null) {
            return new Verdict.Refused(addressing == null ? Refusal.UNKNOWN_MESSAGE : addressing);
        }
        Refusal seen = window.refusal(header.sender(), message.number, header.sequence());
        if (seen != null) {
            return new Verdict.Refused(seen);
        }
        if (!EnvelopeCodec.hash(envelope.body(), hasher).equals(header.bodyHash())) {
            return new Verdict.Refused(Refusal.WRONG_BODY_HASH);
        }
        if (!verifier.verify(header.sender(), EnvelopeCodec.hash(header, hasher), envelope.signature())) {
            return new Verdict.Refused(Refusal.FORGED);
        }
        Struct body = known.find(header.bodyHash(), message.number, header.sender());
        if (body == null) {
            if (!(message.codec.decode(envelope.body()) instanceof Decoded.Accepted accepted
                    && accepted.value() instanceof Struct read)) {
                return new Verdict.Refused(Refusal.MISTYPED_BODY);
            }
            if (!isSigned(message, header.sender(), read)) {
                return new Verdict.Refused(Refusal.FORGED_BODY);
            }
            known.remember(header.bodyHash(), message.number, header.sender(), read);
            body = read;
        }
        Refusal refusal =
                note(message, header.sender(), header.sequence(), isOfSession(body, message.session, session), window);
        return refusal == null
                ? new Verdict.Admitted(new MachineInput.Received(header.sender(), message.model, body))
                : new Verdict.Refused(refusal);
    }

    /**
     * Makes sure that a message is judged as its bytes are.
     *
     * @throws IllegalStateException if it is not, which is a defect of this program
     */
    public void compare(PeerId self, Hash session, SealedMessage sealed) {
        if (!admit(self, session, new ReplayWindow(), sealed)
                .equals(admit(self, session, new ReplayWindow(), sealed.bytes()))) {
            throw new IllegalStateException(
                    "message " + sealed.message() + " of session " + session + " is not judged as its bytes are");
        }
    }

    /** Whether a message was made by the very protocol that it is to be admitted to, so that its bytes need not be read. */
    public boolean isMadeByTheSame(SealedMessage sealed) {
        return machine.messageNumber(sealed.form.message) >= 0 && sealed.form.transaction.equals(transaction);
    }

    /**
     * Why the bytes of a message would be refused; null if it is admitted, and noted in the window.
     *
     * @param sealed {@link #isMadeByTheSame made by the same protocol}
     */
    public @Nullable Refusal take(PeerId self, Hash session, ReplayWindow window, SealedMessage sealed) {
        Incoming message = byNumber[sealed.form.message.number()];
        PeerId sender = sealed.sender();
        Refusal refusal = sealed.session.equals(session)
                ? recipient(message, sealed.form.recipientRole, sealed.recipient, self)
                : Refusal.WRONG_SESSION;
        if (refusal != null) {
            return refusal;
        }
        return message.codec.check(sealed.body()) == null
                ? note(message, sender, sealed.sequence, sealed.isOfItsSession, window)
                : Objects.requireNonNullElse(
                        window.refusal(sender, message.number, sealed.sequence), Refusal.MISTYPED_BODY);
    }

    private boolean isSigned(Incoming message, PeerId sender, Struct body) {
        return message.signed == null || message.signed.isSignedBy(sender, body, hasher, verifier);
    }

    /** @param field that names the session, or -1; a payload without it is mistyped, and refused for that */
    static boolean isOfSession(Struct body, int field, Hash session) {
        return field < 0 || (field < body.size() && session.equals(body.get(field)));
    }

    private static @Nullable Refusal note(
            Incoming message, PeerId sender, long sequence, boolean isOfSession, ReplayWindow window) {
        if (!isOfSession) {
            return Objects.requireNonNullElse(
                    window.refusal(sender, message.number, sequence), Refusal.BODY_OF_ANOTHER_SESSION);
        }
        return window.add(sender, message.number, sequence);
    }

    /** What is wrong with where the message comes from and goes to, or null. */
    private @Nullable Refusal addressing(Header header, @Nullable Incoming message, PeerId self, Hash session) {
        if (header.version() != Header.VERSION) {
            return Refusal.WRONG_VERSION;
        }
        if (!header.transaction().equals(transaction)) {
            return Refusal.WRONG_TRANSACTION;
        }
        if (!header.session().equals(session)) {
            return Refusal.WRONG_SESSION;
        }
        if (message == null) {
            return Refusal.UNKNOWN_MESSAGE;
        }
        if (!header.senderRole().equals(message.model.sender())) {
            return Refusal.WRONG_SENDER_ROLE;
        }
        return recipient(message, header.recipientRole(), header.recipient(), self);
    }

    private @Nullable Refusal recipient(Incoming message, String addressedRole, PeerId recipient, PeerId self) {
        boolean addressed =
                message.isForSeveral && addressedRole.equals(MessageModel.EVERYONE) || addressedRole.equals(role);
        if (!addressed || !message.isForRole) {
            return Refusal.WRONG_RECIPIENT_ROLE;
        }
        return recipient.equals(self) ? null : Refusal.WRONG_RECIPIENT;
    }
}
