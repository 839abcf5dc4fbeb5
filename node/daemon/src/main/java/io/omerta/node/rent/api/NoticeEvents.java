package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.api.Client;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.protocol.rental.Notice;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends a client each notice of the VM on which its command runs, once. */
final class NoticeEvents implements AutoCloseable {
    private final ConsumerService consumer;
    private final Rented rented;
    private final Client client;
    private Optional<Notice> told = Optional.empty();
    private boolean isClosed;

    NoticeEvents(ConsumerService consumer, Rented rented, Client client) {
        this.consumer = consumer;
        this.rented = rented;
        this.client = client;
        look();
    }

    private synchronized void look() {
        if (isClosed) {
            return;
        }
        Optional<Notice> notice = consumer.rentals().notice(rented);
        try {
            if (notice.isPresent() && !notice.equals(told)) {
                client.write(JsonNodeFactory.instance
                        .objectNode()
                        .set("notice", DeskCommands.describe(notice.get(), rented.id(), consumer.nowMillis())));
            }
            told = notice;
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::look);
        } catch (IOException disconnected) {
            // The command is being killed.
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
