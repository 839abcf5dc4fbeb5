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
        description = "Pay a peer, which may be offline. It can spend the money at once.",
        sortOptions = false)
final class NodePayCommand implements Callable<Integer> {
    private static final JsonMapper JSON = new JsonMapper();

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

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodePayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException {
        if (id != null && id.isBlank()) {
            throw new InvalidInputException("--id is empty; name the payment, or leave the option out");
        }
        return payOnce(id == null ? UUID.randomUUID().toString() : id);
    }

    /** Without an answer the payment may have been signed, and only its id makes asking again safe. */
    private int payOnce(String name) throws JsonProcessingException {
        String unknown =
                "it is not known whether the node has paid; to pay at most once, repeat this command with --id "
                        + ShellWord.quoted(name);
        boolean wasRunning = node.folder().isInUse();
        EndHook ended = EndHook.add(() -> terminal.err().println(unknown));
        JsonNode payment;
        try {
            payment = NodeAskCommand.answer(node.folder(), new LedgerRequests.Pay(peer, amount, name));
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
}
