package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.store.FileJournal;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.RestoreText;
import io.omerta.protocol.money.ledger.OwnClaims.HeldReceipt;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.Recovery;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the owner of a restored node is told, and decides. */
final class NodeRestore {
    /** Connected peers answer at once, so a command right after the start waits for them. */
    private static final int POLLS = 30;

    private static final long POLL_NANOS = 100_000_000;

    private final RunningNode node;

    NodeRestore(RunningNode node) {
        this.node = node;
    }

    /** Why the node signs no lock although it runs. */
    private Optional<String> obstacle() {
        return node.look(peer -> ProtocolV2.money(peer)
                .filter(NodeRestore::hasAccounts)
                .flatMap(money -> RestoreText.obstacle(money, node.names()::text)));
    }

    private Optional<String> conflict() {
        return node.look(peer -> ProtocolV2.money(peer).flatMap(RestoreText::conflict));
    }

    private static boolean hasAccounts(MoneyNode money) {
        return money.books().accounts().findAny().isPresent();
    }

    /** For {@code status}. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (node.ledger() instanceof V3Services) {
            warnings.addAll(new V3Restore(node).warnings());
        } else if (node.peer().listening().isEmpty()) {
            obstacle().or(this::conflict).ifPresent(warnings::add);
        }
        look(RestoredAccount::heldReceipts).flatMap(NodeRestore::unclaimed).ifPresent(warnings::add);
        if (node.look(peer -> peer.gossip().isAccused(node.peerId()))) {
            warnings.add(
                    "peers hold two versions of this node's chain, as after a restore from an old backup. That does not affect"
                            + " payments; make sure that no second copy of this node runs");
        }
        return warnings;
    }

    private static Optional<String> unclaimed(List<HeldReceipt> receipts) {
        long micros = receipts.stream().mapToLong(HeldReceipt::micros).sum();
        return receipts.stream()
                .min(Comparator.comparingLong(HeldReceipt::untilSeconds))
                .map(first -> Amount.text(micros)
                        + " credits earned before the restore are not claimed yet, since an absent peer may hold the rental's closing."
                        + " While this warning lasts, have the node online with other members for two hours between "
                        + Instant.ofEpochSecond(first.fromSeconds()) + " and "
                        + Instant.ofEpochSecond(first.untilSeconds()) + ", or they can be lost");
    }

    /** @throws NodeRefusedException if a restore keeps the node from paying */
    void requireMaySign() {
        awaitNeighbours();
        obstacle().ifPresent(why -> {
            throw new NodeRefusedException("nothing was paid: " + why);
        });
    }

    private void awaitNeighbours() {
        for (int i = 0; i < POLLS && silent().stream().anyMatch(node::isConnected); i++) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private List<PeerId> silent() {
        return look(RestoredAccount::silent).orElse(List.of());
    }

    private <T> Optional<T> look(Function<RestoredAccount, T> question) {
        return node.look(peer -> ProtocolV2.money(peer).map(RestoredAccount::of).map(question));
    }

    /** The admin command: says what the node waits for, after the owner's confirmation if the request has one. */
    ObjectNode answer(JsonNode request) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        if (request.path("confirm").asBoolean()) {
            confirm(answer);
        }
        node.peer()
                .listening()
                .filter(state -> node.peer().listensAsCopy() || state == ChainRecovery.State.CLOCK_IN_DOUBT)
                .map(state ->
                        "this node signs nothing yet: " + node.wrongClock().orElse(state.meaning()))
                .or(this::obstacle)
                .or(this::conflict)
                .ifPresent(why -> answer.put("waiting", why));
        return answer;
    }

    private void confirm(ObjectNode answer) {
        new NodeMoney(node).requireActing();
        awaitNeighbours();
        boolean isAsking = look(RestoredAccount::isAsking).orElse(false);
        boolean waits = isAsking || look(RestoredAccount::isLastLockInDoubt).orElse(false);
        answer.put("confirmed", waits);
        if (!waits) {
            answer.put(
                    "note",
                    obstacle().isPresent()
                            ? "a confirmation cannot end this wait, so nothing was changed"
                            : "this node waits for no peer's answer, so there is nothing to confirm");
            return;
        }
        if (isAsking) {
            answer.put("not_heard_from", RestoreText.list(silent(), node.names()::text));
        }
        if (!node.peer().command(Recovery.confirmation())) {
            throw new NodeRefusedException("the node is too busy to take a command; try again in a moment");
        }
        look(account -> RestoreText.lastPayment(account, node.names()::text))
                .ifPresent(last -> answer.put("last_payment", last));
    }

    /**
     * For {@code doctor}: asks the node if it runs, and reads its journal otherwise.
     *
     * @throws NodeRefusedException if it cannot sign payments
     */
    static void requireSigning(NodeFolder folder, char @Nullable [] passphrase) {
        Optional<String> obstacle;
        try {
            obstacle = ofRunning(folder);
        } catch (IOException notRunning) {
            obstacle = ofStopped(folder, passphrase);
        }
        obstacle.ifPresent(why -> {
            throw new NodeRefusedException(why);
        });
    }

    private static Optional<String> ofRunning(NodeFolder folder) throws IOException {
        for (JsonNode trouble : ask(folder, new NodeRequests.Status()).path("troubles")) {
            if (trouble.asText().equals(ChainRecovery.State.BLOCKS_MISSING.meaning())
                    && folder.networkTerms().metered() != null) {
                return Optional.of("this node signs nothing: " + trouble.asText()
                        + ". It runs an older program; restart it with this one");
            }
        }
        return Optional.ofNullable(
                        ask(folder, new LedgerRequests.Restore(false)).get("waiting"))
                .map(JsonNode::asText);
    }

    private static JsonNode ask(NodeFolder folder, Request request) throws IOException {
        try {
            return DeskClient.ask(folder.machineSocket(), request);
        } catch (RentException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isCopy(NodeFolder folder) {
        try {
            return folder.origin().isCopy();
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, folder.root()), e);
        }
    }

    private static Optional<String> ofStopped(NodeFolder folder, char @Nullable [] passphrase) {
        if (isCopy(folder)) {
            return Optional.of(
                    "this folder was restored or copied, and signs nothing until it has asked its peers; make sure that the original is stopped, then run \"omerta node start\"");
        }
        if (!Files.exists(folder.journal())) {
            return Optional.empty();
        }
        return PeerSetup.self(folder, folder.identity(passphrase, new SecureRandom()), NodeConfig.read(folder.config()))
                .past(FileJournal.read(folder.journal(), folder.synced()))
                .money()
                .flatMap(MoneyNode::of)
                .filter(NodeRestore::hasAccounts)
                .flatMap(money ->
                        RestoreText.obstacle(money, folder.names()::text).or(() -> RestoreText.conflict(money)));
    }
}
