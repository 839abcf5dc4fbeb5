package io.omerta.node.service;

import io.omerta.node.host.HostListener;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.host.Rejection;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Why a running node ends: it was stopped, cannot go on, or has failed. The first reason holds. */
final class NodeEnd implements HostListener {
    private final Counter rejections;
    private final CompletableFuture<Optional<NodeRefusedException>> ended = new CompletableFuture<>();

    NodeEnd(Counter rejections) {
        this.rejections = rejections;
    }

    void stop() {
        ended.complete(Optional.empty());
    }

    void end(NodeRefusedException why) {
        ended.complete(Optional.of(why));
    }

    boolean isDone() {
        return ended.isDone();
    }

    void await() throws InterruptedException {
        try {
            ended.get();
        } catch (ExecutionException e) {
            // Thrown below.
        }
        throwIfFailed();
    }

    /** Does not wait. */
    void throwIfFailed() {
        try {
            Optional<NodeRefusedException> why = ended.getNow(Optional.empty());
            if (why.isPresent()) {
                throw why.get();
            }
        } catch (CompletionException e) {
            throw new IllegalStateException("the node has stopped after an internal error", e.getCause());
        }
    }

    @Override
    public void rejected(Rejection rejection) {
        rejections.labelValues(rejection.label()).inc();
        if (rejection == Rejection.ENTRY_TOO_LARGE) { // which ends the host
            failed(new IllegalStateException(rejection.label()));
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (cause instanceof JournalException journal) {
            end(NodeRefusedException.of("the node cannot go on: " + cause.getMessage(), cause, journal.isPassing()));
        } else {
            ended.completeExceptionally(cause);
        }
    }
}
