package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.nio.ByteBuffer;

/** Joins a stream of one machine to one of its neighbour: each is read as fast as the other takes it. */
final class StreamJoint implements Pump {
    private static final int PIECE_BYTES = 64 << 10;

    private final Stream asking;
    private final Stream called;

    /**
     * @param asking of the machine that wants to reach the other
     * @param called leads to the other, but is not open yet
     */
    StreamJoint(Stream asking, Stream called) {
        this.asking = asking;
        this.called = called;
    }

    @Override
    public void opened() {
        asking.accept();
        changed();
    }

    @Override
    public void changed() {
        if (asking.isOpen() && called.isOpen()) {
            move(asking, called);
            move(called, asking);
        }
    }

    private static void move(Stream from, Stream to) {
        for (int length = length(from, to); length > 0; length = length(from, to)) {
            ByteBuffer piece = from.peek(0, length);
            from.consume(length);
            to.write(piece);
        }
        if (from.readable() == 0 && from.hasWholeContent()) {
            to.end();
        }
    }

    private static int length(Stream from, Stream to) {
        return Math.min(PIECE_BYTES, Math.min(from.readable(), to.room()));
    }

    @Override
    public void lost(Stream stream, Reason reason) {
        (stream == asking ? called : asking).reset(reason);
    }

    @Override
    public boolean isOver() {
        return asking.isOver() && called.isOver();
    }
}
