package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.service.AgreedTerms;
import io.omerta.node.service.GrantFile;
import io.omerta.node.service.InviteDetails;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes a node that belongs to the network of an invite. */
@Command(name = "join", description = "Create a node in an existing network, from an invite.", sortOptions = false)
final class NodeJoinCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "INVITE", description = "The invite, omerta://join/...")
    private String invite = "";

    @Mixin
    private NodeIdentityOptions node;

    @Mixin
    private NewNodeOptions first;

    NodeJoinCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        Invite read = InviteLink.parse(invite, Instant.now());
        NetworkTerms terms = AgreedTerms.of(read);
        Map<ConfigKey<?>, String> settings = first.settings(terminal);
        long grantMicros = InviteDetails.of(read).grantMicros();
        PeerId made = node.folder().joinNetwork(read, node.newPassphrase());
        NodeInitCommand.tell(terminal, node.folder(), made);
        NewNodeOptions.write(settings, node.folder(), terminal);
        (terms.v3() == null ? new GrantFile(node.folder()).notice() : NodeCreateCommand.notice(grantMicros))
                .forEach(terminal.out()::println);
        ConnectionNotice.ofInvite(read.bootstrap(), terminal);
        return first.startIfAsked(node, terminal);
    }
}
