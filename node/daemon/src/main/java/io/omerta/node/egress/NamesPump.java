package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Answers a machine that asks for names through a connection (RFC 7766), one question after the other. */
final class NamesPump implements Pump {
    private static final int QUESTION_BYTES_MAX = 4 << 10;

    private final Stream stream;
    private final NameService service;
    private final Runnable touch;
    private ByteBuffer unwritten = ByteBuffer.allocate(0);
    private boolean waiting;
    private boolean working;

    /** @param touch is called when something was done to the stream */
    NamesPump(Stream stream, NameService service, Runnable touch) {
        this.stream = stream;
        this.service = service;
        this.touch = touch;
    }

    @Override
    public void changed() {
        if (working) {
            return; // an answer that was given at once
        }
        working = true;
        while (stream.isOpen() && !waiting && stream.writeWhatFits(unwritten)) {
            DnsMessage question = nextQuestion();
            if (question == null) {
                break;
            }
            waiting = true;
            service.answer(question, this::answered);
        }
        working = false;
    }

    private void answered(ByteBuffer answer) {
        unwritten = DnsMessage.withLength(answer);
        waiting = false;
        changed();
        touch.run();
    }

    /** Gives null if none has come yet, or if none will: the stream is then ended, or reset. */
    private @Nullable DnsMessage nextQuestion() {
        int length = stream.readable() < Short.BYTES
                ? 0
                : Short.toUnsignedInt(stream.peek(0, Short.BYTES).getShort());
        if (length <= QUESTION_BYTES_MAX && stream.readable() >= Short.BYTES + length) {
            DnsMessage question = DnsMessage.read(stream.peek(Short.BYTES, length));
            if (question != null) {
                stream.consume(Short.BYTES + length);
                return question;
            }
        } else if (length <= QUESTION_BYTES_MAX && !stream.hasWholeContent()) {
            return null;
        }
        if (stream.readable() == 0) {
            stream.end();
        } else {
            stream.reset(Reason.ABORTED);
        }
        return null;
    }

    @Override
    public void lost(Stream lost, Reason reason) {
        // Nothing else is open.
    }

    @Override
    public boolean isOver() {
        return stream.isOver();
    }
}
