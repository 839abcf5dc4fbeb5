package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.node.StatementMessages;
import io.omerta.protocol.wire.Struct;
import java.util.List;

/** Statements of money as they travel, for somebody who speaks to peers and is none: an attacker, or a test. */
public final class V2Frames {
    private V2Frames() {}

    /** A message that tells statements to a neighbour. */
    public static byte[] telling(long nowMillis, List<Struct> statements) {
        return Frame.Kind.MONEY.frame(StatementMessages.telling(nowMillis, statements));
    }

    /** A message that tells nothing but the time. */
    public static Parcel greeting(long nowMillis) {
        return Frame.Kind.MONEY.frame(StatementMessages.greeting(nowMillis));
    }

    /** Whether a message is about money: whoever sends such is a neighbour. */
    public static boolean isMoney(Parcel payload) {
        Frame frame = Frame.of(payload);
        return frame != null && frame.kind() == Frame.Kind.MONEY;
    }
}
