package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.machine.StopNotice;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.provider.Hosting;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;

/** Asks a running node something, by its socket, and prints the answer. */
@Command(sortOptions = false)
final class NodeAskCommand implements Callable<Integer> {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long PATIENCE_NANOS = 90_000_000_000L;
    private static final long POLL_MILLIS = 50;

    private final NodeQuestion question;
    private final Terminal terminal;

    @CommandLine.Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    private NodeAskCommand(NodeQuestion question, Terminal terminal) {
        this.question = question;
        this.terminal = terminal;
    }

    static CommandLine commandLine(NodeQuestion question, Terminal terminal) {
        CommandLine commandLine = new CommandLine(new NodeAskCommand(question, terminal));
        CommandSpec spec = commandLine.getCommandSpec().name(question.name().toLowerCase(Locale.ROOT));
        spec.usageMessage().description(question.description());
        if (!question.argument().isEmpty()) {
            spec.addPositional(PositionalParamSpec.builder()
                    .index("0")
                    .arity(question.needsArgument() ? "1" : "0..1")
                    .required(question.needsArgument())
                    .paramLabel(question.argument().toUpperCase(Locale.ROOT))
                    .description(capital(question.meaning()) + ".")
                    .type(String.class)
                    .build());
        }
        if (question == NodeQuestion.STOP) {
            spec.addOption(CommandLine.Model.OptionSpec.builder("--drain")
                    .description("Withdraw the offer, and stop when the last hosted VM has ended.")
                    .build());
        }
        if (question == NodeQuestion.INVITE) {
            spec.addOption(CommandLine.Model.OptionSpec.builder("--open-port")
                    .description(NewNodeOptions.OPEN_PORT)
                    .build());
        }
        if (question == NodeQuestion.REKEY) {
            spec.addOption(CommandLine.Model.OptionSpec.builder("--force")
                    .description(
                            "Become the steward without the sign-offs of the witnesses. This can undo firm payments; the command says when it is needed.")
                    .build());
        }
        return commandLine;
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--drain")) {
            drain();
            awaitEnd(node.folder());
            print(JSON.createObjectNode().put("stopped", true), json, terminal);
            return CliExit.HELD.code();
        }
        Request request = request();
        if (question == NodeQuestion.STOP) {
            StopNotice.lines(node.folder()).forEach((json ? terminal.err() : terminal.out())::println);
        }
        if (request instanceof NodeRequests.Rekey rekey
                && rekey.force()
                && rekey.key().isEmpty()) {
            ForceWarning.show(node.folder(), true, terminal);
        }
        JsonNode answer = answer(node.folder(), request);
        if (answer.has("machines_ended")) {
            terminal.err()
                    .println("waiting while consumers save their work, for machines.notice and at most "
                            + Hosting.STOP_NOTICE_MILLIS_MAX / 1_000 + " s");
        }
        if (question == NodeQuestion.STOP) {
            awaitEnd(node.folder());
        }
        print(answer, json, terminal);
        if (question == NodeQuestion.INVITE && !json) {
            terminal.out().println("next: send it privately; the newcomer runs \"omerta node join -\" and pastes it");
        }
        boolean isStillCalling =
                question == NodeQuestion.CONNECT && !answer.path("connected").asBoolean();
        return (isStillCalling ? CliExit.TRY_AGAIN : CliExit.HELD).code();
    }

    private Request request() {
        String given = spec.positionalParameters().isEmpty()
                ? null
                : spec.positionalParameters().get(0).getValue();
        String argument = given == null ? "" : given;
        Predicate<String> has = spec.commandLine().getParseResult()::hasMatchedOption;
        return switch (question) {
            case STATUS -> new NodeRequests.Status();
            case PEERS -> new NodeRequests.Peers();
            case MEMBERS -> new NodeRequests.MemberList();
            case NAT -> new NodeRequests.Nat();
            case RELAY -> new NodeRequests.Relay();
            case PING -> new NodeRequests.Ping(argument);
            case TX -> new NodeRequests.Tx(argument);
            case CHAIN -> new NodeRequests.Blocks(given == null ? NodeRequests.Blocks.USUAL : blocks(given));
            case WALLET -> new LedgerRequests.Wallet();
            case TRUST -> new NodeRequests.Trust(argument);
            case INVITE ->
                new NodeRequests.NewInvite(argument, has.test("--open-port"), NodeRequests.NewInvite.USUAL_HOURS);
            case CONNECT -> new NodeRequests.Connect(argument);
            case NAME -> new NodeRequests.Name(argument);
            case HANDOVER -> new NodeRequests.Handover(argument);
            case REKEY -> new NodeRequests.Rekey(InviteArgument.text(List.of(argument), terminal), has.test("--force"));
            case RELOAD -> new NodeRequests.Reload();
            case STOP -> new NodeRequests.Stop();
        };
    }

    private static int blocks(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new InvalidInputException("a number of blocks is from 1 to 100, not \"" + text + "\"");
        }
        return Integer.parseInt(text);
    }

    /** The node drains by itself; this only shows how far it is. */
    private void drain() throws InterruptedException {

        JsonNode state = answer(node.folder(), new NodeRequests.Drain(true));
        int shown = 0;
        while (state.path("draining").asBoolean(true)) {
            if (state.path("rentals").asInt() != shown) {
                shown = state.path("rentals").asInt();
                terminal.err()
                        .println("draining, rentals left: " + shown
                                + (shown == 0 ? "" : ". This goes on after Ctrl-C; \"omerta node resume\" cancels it"));
            }
            Thread.sleep(500);
            try {
                state = DeskClient.ask(node.folder().machineSocket(), new NodeRequests.Drain(null));
            } catch (IOException stopped) {
                return;
            }
        }
        throw new InvalidInputException("the node was resumed, and keeps running");
    }

    /** So that what comes after this command finds the folder free. */
    static void awaitEnd(NodeFolder folder) throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (folder.isInUse()) {
            if (System.nanoTime() - until > 0) {
                throw new InvalidInputException(folder.root() + ": the node was told to stop, but still runs after "
                        + PATIENCE_NANOS / 1_000_000_000 + " s; its log says what it is doing");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * Asks the node of a folder.
     *
     * @throws InvalidInputException if none runs there, or it refuses, with the reason
     */
    static JsonNode answer(NodeFolder folder, Request request) {
        try {
            return DeskClient.ask(folder.machineSocket(), request);
        } catch (RentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()));
        } catch (NoAnswerException e) {
            throw new InvalidInputException(folder.root() + ": " + e.getMessage(), e);
        } catch (IOException e) {
            folder.requireNode();
            if (folder.isInUse()) {
                throw new InvalidInputException(
                        folder.root()
                                + ": the node is starting or stopping, and does not answer; try again in a moment",
                        e);
            }
            throw new InvalidInputException(
                    folder.root() + ": no node runs here; start it with \"omerta node start --data " + folder.root()
                            + "\"",
                    e);
        }
    }

    /** Names and values in lines; lists of things as tables. */
    static void print(JsonNode answer, boolean json, Terminal terminal) {
        if (json) {
            terminal.out().println(answer.toPrettyString());
            return;
        }
        answer.properties().forEach(field -> {
            JsonNode value = field.getValue();
            if (value.isArray() && value.path(0).isObject()) {
                table(value).print(terminal.out(), TextTable.widthColumns(terminal));
            } else if (!value.isArray()) {
                terminal.out().println(field.getKey().replace('_', ' ') + ": " + value.asText());
            } else if (value.isEmpty() && answer.size() == 1) {
                terminal.out().println("no " + field.getKey().replace('_', ' '));
            } else {
                value.forEach(item -> terminal.out().println(field.getKey().replace('_', ' ') + ": " + item.asText()));
            }
        });
    }

    private static TextTable table(JsonNode rows) {
        List<String> names = new ArrayList<>();
        rows.path(0).fieldNames().forEachRemaining(names::add);
        List<List<String>> cells = new ArrayList<>();
        cells.add(names.stream().map(name -> name.replace('_', ' ')).toList());
        rows.forEach(row ->
                cells.add(names.stream().map(name -> row.path(name).asText()).toList()));
        return new TextTable(
                cells,
                names.stream().map(name -> rows.path(0).path(name).isNumber()).toList());
    }
}
