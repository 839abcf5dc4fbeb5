package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.api.Client;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.protocol.rental.Notice;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends a client each notice of the VM on which its command runs, once. */
final class NoticeEvents implements AutoCloseable {
    /** A VM may end this long before the end that the node has noted. */
    private static final long LAST_SECONDS = 3;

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

    /** Does some work on a VM, and names the notice if the connection breaks at its end. */
    static <T> T explaining(ConsumerService consumer, Rented rented, Callable<T> work) throws Exception {
        try {
            return work.call();
        } catch (IOException | RentException e) {
            Notice notice = consumer.rentals()
                    .notice(rented)
                    .filter(given -> given.secondsLeft(consumer.nowMillis()) <= LAST_SECONDS)
                    .orElseThrow(() -> e);
            throw new RentException(
                    "the VM " + rented.id() + " has ended, because "
                            + notice.reason().meaning(),
                    e);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
