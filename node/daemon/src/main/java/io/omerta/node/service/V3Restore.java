package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.exchange.Download;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the owner of a node is told while it gets its history, after a join, a restore or a repair. Payments never wait for that. */
final class V3Restore {
    /** Fewer statements come within a second, whenever a link comes up. */
    private static final int DOWNLOAD_STATEMENTS_MIN = 500;

    private static final int POLLS = 50;
    private static final long POLL_NANOS = 100_000_000;

    private final RunningNode node;

    V3Restore(RunningNode node) {
        this.node = node;
    }

    /** For {@code status}. */
    List<String> warnings() {
        return Stream.of(
                        node.history().repair(),
                        download()
                                .map(text -> "this node is fetching the history, and balances are incomplete: " + text),
                        waiting())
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

    private Optional<String> waiting() {
        return read(ledger -> {
            if (!ledger.office().dutiesWait()) {
                return Optional.empty();
            }
            return Optional.of(
                    ledger.office().isSteward()
                            ? "this steward was restored. It pays, but signs no member list, testimony or seal until it has heard from "
                                    + unheard(ledger)
                                    + ". Wait until they have been online. If there are none, or they have left for good, run \"omerta node restore"
                                    + " --confirm\"; a payment that only they hold may then be overruled"
                            : "this witness was restored. It pays, but testifies only once a member has answered");
        });
    }

    private String unheard(LedgerNode ledger) {
        List<PeerId> peers = ledger.office().unheardPeers();
        return peers.isEmpty() ? "its members, if it has any" : new NodeMembers(node).names(peers);
    }

    /** The admin command: says what the node waits for, after the owner's confirmation if the request has one. */
    ObjectNode answer(LedgerRequests.Restore request) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        if (request.confirm()) {
            Optional<String> unheard =
                    read(ledger -> ledger.office().dutiesWait() ? Optional.of(unheard(ledger)) : Optional.empty());
            answer.put("confirmed", unheard.isPresent());
            if (unheard.isPresent()) {
                node.ledger().order(new LedgerCommand.ConfirmRestore());
                // A founder that has heard nobody still lacks its first list.
                node.admissions().found();
                answer.put("not_heard_from", unheard.get());
            } else {
                answer.put("note", "this node waits for no peer's answer, so there is nothing to confirm");
            }
        }
        waiting().ifPresent(why -> answer.put("waiting", why));
        return answer;
    }

    private <T> T read(Function<LedgerNode, T> question) {
        return node.ledger().read(ledger -> question.apply(ledger.node()));
    }
}
