package io.omerta.sim.agents.node;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.session.behaviour.NodeParts;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A node whose owner answers what its machines ask, however many a behaviour makes of it. */
record AnsweringParts(NodeParts parts, Answers answers) implements NodeParts {
    @Override
    public Machine observed(UnaryOperator<NativeLibrary> senses) {
        return parts.observed(library -> answers.apply(senses.apply(library)));
    }

    @Override
    public NodeParts renamed(int number) {
        return new AnsweringParts(parts.renamed(number), answers);
    }

    @Override
    public Machine unobserved(UnaryOperator<NativeLibrary> senses) {
        return parts.unobserved(senses);
    }

    @Override
    public NodeIdentity identity() {
        return parts.identity();
    }

    @Override
    public List<TransactionSpec> transactions() {
        return parts.transactions();
    }

    @Override
    public int address(PeerId peer) {
        return parts.address(peer);
    }

    @Override
    public List<Struct> heard() {
        return parts.heard();
    }

    @Override
    public @Nullable Envelope envelope(byte[] payload) {
        return parts.envelope(payload);
    }

    @Override
    public @Nullable Mail mail(Parcel payload) {
        return parts.mail(payload);
    }

    @Override
    public byte[] payload(byte[] envelope) {
        return parts.payload(envelope);
    }
}
