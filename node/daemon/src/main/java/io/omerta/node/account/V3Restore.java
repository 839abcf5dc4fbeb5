package io.omerta.node.account;

import io.omerta.protocol.v3.exchange.Download;
import io.omerta.protocol.v3.node.LedgerNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the owner of a node is told while it gets its history, after a join, a restore or a repair. Payments never wait for that. */
public final class V3Restore {
    /** Fewer statements come within a second, whenever a link comes up. */
    private static final int DOWNLOAD_STATEMENTS_MIN = 500;

    private static final int POLLS = 50;
    private static final long POLL_NANOS = 100_000_000;

    private final AccountHolder node;

    public V3Restore(AccountHolder node) {
        this.node = node;
    }

    /** For {@code status}. */
    public List<String> warnings() {
        return Stream.of(
                        node.history().repair(),
                        download()
                                .map(text -> "this node is fetching the history, and balances are incomplete: " + text))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Gives a node that lacks money a moment to fetch it, as one does that is asked to pay right after a restore from its keys.
     *
     * @return why it may have more than it knows of
     */
    Optional<String> awaitMoney(long micros) {
        for (int i = 0; i < POLLS && read(ledger -> ledger.spendableMicros() < micros && lacksHistory(ledger)); i++) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        return read(V3Restore::lacksHistory)
                ? Optional.of(download()
                        .map(text -> "it is still fetching the history: " + text)
                        .orElse("no member has sent it the history yet"))
                : Optional.empty();
    }

    private static boolean lacksHistory(LedgerNode ledger) {
        return ledger.links().isReconciling()
                || ledger.history().ledger().accounts().isEmpty();
    }

    /** How far a long download has come. */
    private Optional<String> download() {
        return read(node -> node.links().download())
                .filter(download -> download.statements() >= DOWNLOAD_STATEMENTS_MIN)
                .map(V3Restore::text);
    }

    private static String text(Download download) {
        return download.statements() + " statements so far, up to "
                + Instant.ofEpochMilli(download.reachedMillis()).truncatedTo(ChronoUnit.SECONDS);
    }

    private <T> T read(Function<LedgerNode, T> question) {
        return node.ledger().read(ledger -> question.apply(ledger.node()));
    }
}
