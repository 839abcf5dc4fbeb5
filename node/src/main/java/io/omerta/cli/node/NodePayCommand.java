package io.omerta.cli.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.node.shell.ShellWord;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a peer money. */
@Command(
        name = "pay",
        description =
                "Pay a peer, which may be offline. It can spend the money at once, or in protocol v2 an hour later.",
        sortOptions = false)
final class NodePayCommand implements Callable<Integer> {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long POLL_MILLIS = 50;

    /** A peer that is there answers in less; one that is not gets its money later. */
    private static final long PATIENCE_NANOS = 15_000_000_000L;

    /** Longer than a payment waits for the account's last lock, after which it fails. */
    private static final long SIGNING_NANOS = 75_000_000_000L;

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "PEER", description = "Id of the peer, long or short, or its name.")
    private String peer = "";

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "Credits, such as 2 or 0.25.")
    private String amount = "";

    @Option(
            names = "--id",
            paramLabel = "TEXT",
            description =
                    "A name for this payment, such as an invoice number. Commands with the same one pay only once.")
    private @Nullable String id;

    @Option(
            names = "--from-reserve",
            description = "Protocol v2: pay from this node's reserve, such as to appoint another steward.")
    private boolean fromReserve;

    @Option(
            names = "--covers-split",
            description =
                    "Protocol v2: pay from the reserve to cover the peer's shortfall after a double spend. Audits show it as such.")
    private boolean coversSplit;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodePayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException, InterruptedException {

        if (id != null) {
            node.folder().requireV3("ids for payments");
            if (id.isBlank()) {
                throw new InvalidInputException("--id is empty; name the payment, or leave the option out");
            }
        }
        return node.folder().v3().isPresent()
                ? payOnce(id == null ? UUID.randomUUID().toString() : id)
                : payInSession();
    }

    private Request order(@Nullable String name) {
        return new LedgerRequests.Pay(peer, amount, name, fromReserve || coversSplit, coversSplit);
    }

    /** Protocol v3. Without an answer the payment may have been signed, and only its id makes asking again safe. */
    private int payOnce(String name) throws JsonProcessingException {
        String unknown =
                "it is not known whether the node has paid; to pay at most once, repeat this command with --id "
                        + ShellWord.quoted(name);
        boolean wasRunning = node.folder().isInUse();
        EndHook ended = EndHook.add(() -> terminal.err().println(unknown));
        JsonNode payment;
        try {
            payment = ask(order(name));
        } catch (InvalidInputException e) {
            if (!wasRunning || !(e.getCause() instanceof IOException)) {
                throw e;
            }
            payment = JSON.createObjectNode().put("state", "signing");
        } finally {
            ended.remove();
        }
        boolean isPaid = payment.path("state").asText().equals("paid");
        boolean waits = payment.path("state").asText().equals("waiting");
        if (!isPaid && !waits) {
            terminal.err().println(unknown);
        }
        if (json) {
            ObjectNode withId = payment.<ObjectNode>deepCopy().put("id", name);
            terminal.out().println(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(withId));
        } else if (waits) {
            terminal.out()
                    .println("not paid yet: this payment is signed, but "
                            + payment.path("why").asText() + "; do not pay again");
        } else if (payment.path("paid_before").asBoolean()) {
            terminal.out().println("paid: this payment was made before, and is not made again");
        } else if (isPaid) {
            terminal.out().println("paid: " + delivery(payment));
        }
        return (isPaid ? CliExit.HELD : CliExit.INCONCLUSIVE).code();
    }

    private String delivery(JsonNode payment) {
        if (payment.path("payee_connected").asBoolean()) {
            return peer + " can spend it now";
        }
        return payment.path("peers_connected").asInt() > 0
                ? peer + " is not connected, and gets it from any member that has heard of it"
                : "no member is connected, so only this node holds the payment; keep it running until one is";
    }

    /** Protocol v2, where the payee takes a lock. */
    private int payInSession() throws JsonProcessingException, InterruptedException {
        JsonNode payment = ask(order(null));
        String session = payment.path("session").asText();
        String doNotRepeat = "so do not pay again; \"omerta node tx " + session + "\" shows how far it is";
        EndHook ended = EndHook.add(() -> terminal.err().println("the node goes on with this payment, " + doNotRepeat));
        try {
            payment = after(after(payment, "signing", SIGNING_NANOS), "signed", PATIENCE_NANOS);
        } catch (InvalidInputException e) {
            terminal.err()
                    .println("the node does not answer any more; it may finish this payment when it runs again, "
                            + doNotRepeat);
            return CliExit.INCONCLUSIVE.code();
        } finally {
            ended.remove();
        }
        boolean isSigning = payment.path("state").asText().equals("signing");
        if (payment.path("state").asText().equals("failed")) {
            throw new InvalidInputException(
                    "nothing was paid: " + payment.path("why").asText());
        }
        if (json) {
            terminal.out().println(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(payment));
        } else if (payment.path("state").asText().equals("paid")) {
            terminal.out().println("paid: " + peer + " can spend it in an hour");
        } else if (isSigning) {
            terminal.out()
                    .println("not paid yet: this node's witnesses have not signed. It goes on asking them, "
                            + doNotRepeat);
        } else {
            terminal.out()
                    .println("signed: " + peer
                            + " has not taken the money yet, as one that is away or has just joined cannot. This node offers"
                            + " it every ten minutes while it runs; untaken, it is free again at "
                            + payment.path("locked_until").asText("the time that the wallet shows"));
        }
        return (isSigning ? CliExit.INCONCLUSIVE : CliExit.HELD).code();
    }

    /** How a payment stands when it is not in a state any more, or the time is over. */
    private JsonNode after(JsonNode payment, String state, long patienceNanos) throws InterruptedException {
        long until = System.nanoTime() + patienceNanos;
        JsonNode now = payment;
        while (now.path("state").asText().equals(state) && System.nanoTime() - until < 0) {
            Thread.sleep(POLL_MILLIS);
            now = ask(new LedgerRequests.Payment(payment.path("session").asText()));
        }
        return now;
    }

    private JsonNode ask(Request request) {
        return NodeAskCommand.answer(node.folder(), request);
    }
}
