package io.omerta.protocol.peer.v3;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import org.jspecify.annotations.Nullable;

/** A message of the exchange whose bytes are made only if somebody looks at them. */
final class MessageParcel implements Parcel {
    private final Reader reader;
    private final Message message;
    private @Nullable Struct struct;

    MessageParcel(Reader reader, Message message) {
        this.reader = reader;
        this.message = message;
    }

    /** The message in a parcel, if it was made with this reader; its statements then need not be read and verified again. */
    static @Nullable Message messageIn(Parcel parcel, Reader reader) {
        return parcel instanceof MessageParcel own && own.reader.equals(reader) ? own.message : null;
    }

    @Override
    public int length() {
        return MessageCodec.encodedBytes(struct());
    }

    @Override
    public byte[] bytes() {
        return MessageCodec.encode(struct());
    }

    @Override
    public void addValueTo(StructuralHash hash) {
        hash.add(struct());
    }

    private Struct struct() {
        if (struct == null) {
            struct = MessageCodec.write(message);
        }
        return struct;
    }
}
