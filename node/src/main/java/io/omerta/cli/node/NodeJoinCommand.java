package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.folder.InviteDetails;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.InvalidInputException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes a node that belongs to the network of an invite. */
@Command(name = "join", description = "Create a node in an existing network, from an invite.", sortOptions = false)
final class NodeJoinCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "1..*",
            paramLabel = "INVITE",
            description =
                    "- to read the invite from standard input. Or the invite itself, omerta://join/..., which other users of this computer can then see.")
    private List<String> pieces = List.of();

    @Mixin
    private NodeIdentityOptions node;

    @Mixin
    private NewNodeOptions first;

    NodeJoinCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** A shell splits a wrapped invite that is not in quotes. A word after its end is a mistake, as of a forgotten option. */
    private Invite invite() {
        Invite whole = InviteLink.parse(InviteArgument.text(pieces, terminal), Instant.now());
        String last = pieces.get(pieces.size() - 1);
        try {
            var unused = InviteLink.parse(String.join(" ", pieces.subList(0, pieces.size() - 1)), Instant.now());
        } catch (InvalidIdentityException needsLast) {
            return whole;
        }
        if (last.matches("\\p{Punct}*")) {
            return whole;
        }
        throw new InvalidInputException(
                "there are words after the invite; remove them, or put --name before a name. No node was created");
    }

    @Override
    public Integer call() throws InterruptedException {
        Invite read = invite();
        var unused = TermsFile.of(read); // refuses before anything is asked or written
        Map<ConfigKey<?>, String> settings = first.settings(terminal);
        long grantMicros = InviteDetails.of(read).grantMicros();
        PeerId made = node.folder().joinNetwork(read, node.newPassphrase());
        NewNodeOptions.tell(terminal, node.folder(), made);
        NewNodeOptions.write(settings, node.folder(), terminal);
        NodeCreateCommand.notice(grantMicros).forEach(terminal.out()::println);
        ConnectionNotice.ofInvite(read.bootstrap(), terminal);
        return first.startIfAsked(node, terminal);
    }
}
