package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.FolderReplay;
import io.omerta.node.recording.Replay;
import io.omerta.protocol.peer.PeerObserver;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets a node's machines take again what was recorded. */
@Command(
        name = "replay",
        description =
                "Replay the node's recorded inputs through its state machines. Exits with status 4 if the results differ from the recording.",
        sortOptions = false)
final class NodeReplayCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    @Option(names = "--recording", paramLabel = "FILE", description = "Another recording than the node's newest.")
    private @Nullable Path recording;

    NodeReplayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        NodeFolder folder = node.folder();
        Replay.Result result;
        try (ProgressLine line = new ProgressLine(terminal)) {
            Runnable progress = ShownProgress.ofInputs(line, "");
            result = new FolderReplay(folder)
                    .run(
                            recording == null ? folder.recording() : recording,
                            NodeConfig.read(folder.config()),
                            node.passphrase(),
                            PeerObserver.none(),
                            nowNanos -> progress.run());
        }
        if (result.difference() == null && result.steps() == 0) {
            terminal.out()
                    .println(
                            "nothing was compared: the recording holds no input. The node has not processed any, or its"
                                    + " journal is longer than recording.max_size");
            return CliExit.INCONCLUSIVE.code();
        }
        if (result.difference() == null) {
            terminal.out().println("identical: " + result.steps() + " inputs, state " + result.state());
            return CliExit.HELD.code();
        }
        terminal.out().println("different at " + result.difference());
        terminal.err()
                .println(
                        "this is a bug only if the recording was made by this very program, with the same omerta.yaml and"
                                + " terms; if not, start the node, which begins a new recording");
        return CliExit.INTERNAL_ERROR.code();
    }
}
