package io.omerta.cli.node;

import io.omerta.cli.machine.OfferPauseCommand;
import io.omerta.cli.terminal.CommandGroup;
import io.omerta.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The commands about live nodes. */
@Command(name = "node", description = "Create, run and manage a live node.", sortOptions = false)
public final class NodeCommand extends CommandGroup {
    private NodeCommand(Terminal terminal) {
        super(terminal);
    }

    /** The group with its commands, in the order of use. A new command is added here, and to a heading of the help. */
    public static CommandLine commandLine(Terminal terminal) {
        CommandLine group = new CommandLine(new NodeCommand(terminal))
                .addSubcommand(new NodeCreateCommand(terminal))
                .addSubcommand(new NodeIdentityCommand(terminal))
                .addSubcommand(new NodeJoinCommand(terminal))
                .addSubcommand(new NodeStartCommand(terminal));
        for (NodeQuestion question : NodeQuestion.values()) {
            group.addSubcommand(NodeAskCommand.commandLine(question, terminal));
        }
        return group.addSubcommand(new NodePayCommand(terminal))
                .addSubcommand(new NodeHistoryCommand(terminal))
                .addSubcommand(new NodeWitnessesCommand(terminal))
                .addSubcommand(new NodeSupplyCommand(terminal))
                .addSubcommand(new NodeAdmitCommand(terminal))
                .addSubcommand(new NodeExpelCommand(terminal))
                .addSubcommand(new NodeMigrateCommand(terminal))
                .addSubcommand(new NodeMachinesCommand(terminal))
                .addSubcommand(OfferPauseCommand.pause(terminal))
                .addSubcommand(OfferPauseCommand.resume(terminal))
                .addSubcommand(new NodeBackupCommand(terminal))
                .addSubcommand(new NodeRestoreCommand(terminal))
                .addSubcommand(new NodeRepairCommand(terminal))
                .addSubcommand(new NodeReplayCommand(terminal))
                .addSubcommand(new NodeDoctorCommand(terminal));
    }
}
