package io.omerta.node.rent.offer;

import io.omerta.node.share.FairQueue;
import io.omerta.node.udp.RequestHandler;
import io.omerta.protocol.wire.PeerId;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The questions of peers that wait for an answer. What there is no room for gets none. For use by several threads. */
public final class Questions implements RequestHandler {
    static final int WAITING_MAX = 2_048;

    /** Ten times what a reservation takes. */
    static final int BYTES_MAX = 4 << 10;

    private final FairQueue<PeerId, Runnable> waiting = new FairQueue<>(WAITING_MAX, (long) WAITING_MAX * BYTES_MAX);
    private final BiFunction<PeerId, byte[], byte[]> answering;
    private final Executor workers;

    public Questions(BiFunction<PeerId, byte[], byte[]> answering, Executor workers) {
        this.answering = answering;
        this.workers = workers;
    }

    /** An empty question is answered at once: it asks how long that takes. */
    @Override
    public void requested(PeerId from, byte[] content, Consumer<byte[]> answer) {
        if (content.length == 0) {
            answer.accept(content);
        } else if (content.length > BYTES_MAX) {
            answer.accept(Note.refusal("this is no question").encode());
        } else if (isOneMore(from, () -> answer.accept(answering.apply(from, content)))) {
            workers.execute(this::answerOne);
        }
    }

    private synchronized boolean isOneMore(PeerId from, Runnable task) {
        FairQueue.Offered offered = waiting.offer(from, task, BYTES_MAX);
        return offered.isTaken() && offered.displaced() == 0;
    }

    private void answerOne() {
        Runnable task;
        synchronized (this) {
            task = waiting.poll();
        }
        if (task != null) {
            task.run();
        }
    }
}
