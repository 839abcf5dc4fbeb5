package io.omerta.cli.machine;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.market.OfferSwitch;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Withdraws a provider's offer, or makes it again. */
@Command(sortOptions = false)
public final class OfferPauseCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final @Nullable TakeBackOptions now;

    @Mixin
    private NodeFolderOptions node;

    /** @param now null to resume */
    private OfferPauseCommand(Terminal terminal, @Nullable TakeBackOptions now) {
        this.terminal = terminal;
        this.now = now;
    }

    /** The command {@code omerta node pause}. */
    public static CommandLine pause(Terminal terminal) {
        TakeBackOptions now = new TakeBackOptions();
        return named(
                        new OfferPauseCommand(terminal, now),
                        "pause",
                        "Stop offering VMs and renewals. Running VMs go on to the end of their sessions, unless you add --now.")
                .addMixin("now", now);
    }

    /** The command {@code omerta node resume}. */
    public static CommandLine resume(Terminal terminal) {
        return named(
                new OfferPauseCommand(terminal, null), "resume", "Offer VMs again after a pause or during a drain.");
    }

    private static CommandLine named(OfferPauseCommand command, String name, String description) {
        CommandLine line = new CommandLine(command).setCommandName(name);
        line.getCommandSpec().usageMessage().description(description);
        return line;
    }

    @Override
    public Integer call() {
        node.folder().requireNode();
        if (now != null && now.isGiven()) {
            return now.takeBack(node.folder(), terminal).code();
        }
        boolean pauses = now != null;
        if (pauses) {
            new OfferSwitch(node.folder()).pause();
        } else {
            new OfferSwitch(node.folder()).resume();
        }
        terminal.out()
                .println(
                        pauses
                                ? "paused: no new VMs and no renewals until \"omerta node resume\"; \"omerta node machines\" shows what still runs"
                                : "resumed: this node offers what omerta.yaml says under machines");
        return CliExit.HELD.code();
    }
}
