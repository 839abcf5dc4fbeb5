package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.ProviderReadiness;
import io.omerta.node.machine.QemuCheck;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The first settings of a new node, for {@code create} and {@code join}. */
final class NewNodeOptions {
    static final String OPEN_PORT =
            "Ask the home router to forward the node's port while the node runs. Sets listen.map_port.";

    @Option(names = "--name", paramLabel = "NAME", description = "The name by which other members see this node.")
    private @Nullable String name;

    @Option(
            names = "--share",
            paramLabel = "PRICE",
            arity = "0..1",
            fallbackValue = "free",
            preprocessor = NotAnInvite.class,
            description =
                    "Offer this computer's VMs to members: free (the default), or at so many credits an hour. Needs QEMU.")
    private @Nullable String share;

    @Option(names = "--open-port", description = OPEN_PORT)
    private boolean opensPort;

    @Option(names = "--start", description = "Then start the node in the background, and report whether it connects.")
    private boolean starts;

    /** Keeps "join --share INVITE" from taking the invite for a price. */
    static final class NotAnInvite implements CommandLine.IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                CommandLine.Model.ArgSpec option,
                Map<String, Object> info) {
            if (!arguments.isEmpty()
                    && (arguments.peek().contains("://") || arguments.peek().equals(InviteArgument.INPUT))) {
                arguments.push("free");
            }
            return false;
        }
    }

    /** Checks the options; to be called before the node is created. */
    Map<ConfigKey<?>, String> settings(Terminal terminal) {
        String chosen = name == null ? "" : read("--name", ConfigKey.NAME, name);
        OptionalLong price = OptionalLong.empty();
        if (share != null) {
            price = OptionalLong.of(
                    share.equalsIgnoreCase("free")
                            ? 0
                            : read("--share takes free or a price", ConfigKey.MACHINES_PRICE, share));
            try {
                QemuCheck check = QemuCheck.find();
                ProviderReadiness.warnings(check).forEach(why -> terminal.err().println("warning: " + why));
                check.weakness()
                        .ifPresent(why -> terminal.err()
                                .println("warning: the node will not start yet: " + why
                                        + "; or set machines.allow_unconfined: true"));
            } catch (IOException e) {
                throw new InvalidInputException("--share: " + e.getMessage() + ". No node was created", e);
            }
        }
        return new FirstSettings(chosen, price, opensPort).keys();
    }

    /** The last step of the command; returns its exit status. */
    int startIfAsked(NodeIdentityOptions node, Terminal terminal) throws InterruptedException {
        return starts ? ConnectionNotice.afterStart(node, terminal) : CliExit.HELD.code();
    }

    private static <T> T read(String option, ConfigKey<T> key, String text) {
        try {
            return key.reader().apply(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + ": " + e.getMessage(), e);
        }
    }

    /** Says who a new node is. */
    static void tell(Terminal terminal, NodeFolder folder, PeerId made) {
        terminal.out().println("peer: " + made.toHex());
        terminal.out().println("short id: " + ShortPeerId.of(made).hex());
        terminal.out().println("network: " + folder.network().networkId());
        terminal.out().println("configuration: " + folder.config());
    }

    static void write(Map<ConfigKey<?>, String> settings, NodeFolder folder, Terminal terminal) {
        if (settings.isEmpty()) {
            return;
        }
        try {
            DurableFile.write(folder.config(), NodeConfig.template(settings));
        } catch (IOException e) {
            throw new InvalidInputException(
                    "the node was created without --name, --share and --open-port: " + FileTrouble.describe(e), e);
        }
        String price = settings.get(ConfigKey.MACHINES_PRICE);
        if (price != null) {
            terminal.out()
                    .println("sharing: " + ConfigKey.MACHINES_COUNT.initial() + " VM with up to "
                            + ConfigKey.MACHINES_MEMORY.initial() + ", "
                            + (price.equals("0") ? "free for all members" : "at " + price + " credits an hour"));
        }
    }
}
