package io.omerta.protocol.envelope;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Sketch;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An envelope that was made in this thread. It is encoded, hashed and signed when somebody looks at its bytes. Making one takes
 * the sender's {@link Signer}, so whoever is handed the object need not verify it.
 */
public final class SealedMessage implements Parcel, Mail {
    final Form form;
    final Hash session;
    final Signer signer;
    final PeerId recipient;
    final long sequence;

    private final EnvelopeWriter writer;
    private final PeerId sender;
    private final Struct body;
    private final int length;

    /** Whether the payload names no other session; found out while the payload is in the cache. */
    final boolean isOfItsSession;

    /** Kept, so that a node need not read the session to find its machine. */
    private final int route;

    /** Of the header, once somebody has looked. */
    @Nullable
    Signature signature;

    /**
     * @param send what a machine of the signer asked for: if the payload is signed, then by the signer
     * @param sequence not used before for a message of the same type in the session
     * @throws IllegalArgumentException if the envelope would exceed the limits of values
     */
    public SealedMessage(
            EnvelopeWriter writer, Form form, Hash session, Signer signer, MachineEffect.Send send, long sequence) {
        this.writer = writer;
        this.form = form;
        this.session = session;
        this.signer = signer;
        this.sender = signer.peerId();
        this.recipient = send.to();
        this.body = send.body();
        this.sequence = sequence;
        this.isOfItsSession = Admission.isOfSession(body, form.sessionField, session);
        this.route = Mail.route(form.hashOfTransaction, session);
        this.length = EnvelopeWriter.length(form.headerBytes(sequence), body.encodedBytes());
    }

    @Override
    public String transaction() {
        return form.transaction;
    }

    @Override
    public String message() {
        return form.message.name();
    }

    @Override
    public String recipientRole() {
        return form.recipientRole;
    }

    @Override
    public boolean isForEveryone() {
        return form.isForEveryone;
    }

    @Override
    public String senderRole() {
        return form.message.sender();
    }

    @Override
    public Hash session() {
        return session;
    }

    @Override
    public PeerId sender() {
        return sender;
    }

    @Override
    public int route() {
        return route;
    }

    /** What it is to a machine, once it is admitted. */
    public MachineInput.Received asInput() {
        return new MachineInput.Received(sender, form.message, body);
    }

    public Struct body() {
        return body;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public byte[] bytes() {
        int from = writer.write(this);
        return Arrays.copyOfRange(writer.buffer(), from, from + length);
    }

    @Override
    public void addTo(StructuralHash hash) {
        int from = writer.write(this);
        hash.add(writer.buffer(), from, from + length);
    }

    @Override
    public void addValueTo(StructuralHash hash) {
        // Ids are hashes already, so that they can share a word.
        hash.add(form.mark + 3 * session.firstWord() + 5 * sender.firstWord() + 7 * recipient.firstWord());
        hash.add(((long) Sketch.of(body) << Integer.SIZE) + sequence);
    }

    @Override
    public void addTo(StructuralHash hash, byte tag) {
        int from = writer.write(this);
        writer.buffer()[from - 1] = tag;
        hash.add(writer.buffer(), from - 1, from + length);
    }
}
