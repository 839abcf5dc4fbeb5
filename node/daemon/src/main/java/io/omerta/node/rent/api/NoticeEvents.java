package io.omerta.node.rent.api;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.socket.MachineDesk;
import io.omerta.protocol.rental.Notice;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends a client each notice of the VM on which its command runs, once. */
final class NoticeEvents implements AutoCloseable {
    private final ConsumerService consumer;
    private final Rented rented;
    private final MachineDesk.Client client;
    private Optional<Notice> told = Optional.empty();
    private boolean isClosed;

    NoticeEvents(ConsumerService consumer, Rented rented, MachineDesk.Client client) {
        this.consumer = consumer;
        this.rented = rented;
        this.client = client;
        look();
    }

    private synchronized void look() {
        if (isClosed) {
            return;
        }
        Optional<Notice> notice = consumer.notice(rented);
        try {
            if (notice.isPresent() && !notice.equals(told)) {
                client.write(MachineDesk.JSON
                        .createObjectNode()
                        .set("notice", DeskCommands.describe(notice.get(), rented.id(), consumer.nowMillis())));
            }
            told = notice;
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::look);
        } catch (IOException disconnected) {
            // The command is being killed.
        }
    }

    /** Runs the command, and names the notice if its connection breaks after one. */
    <T> T explaining(Callable<T> command) throws Exception {
        try {
            return command.call();
        } catch (IOException | RentException e) {
            Notice notice = consumer.notice(rented).filter(Notice::isUrgent).orElseThrow(() -> e);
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
