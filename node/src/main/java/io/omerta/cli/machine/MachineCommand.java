package io.omerta.cli.machine;

import io.omerta.cli.terminal.CommandGroup;
import io.omerta.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The commands about rented machines. */
@Command(
        name = "machine",
        description = "Rent and use Linux VMs. All their traffic is tunnelled through this node.",
        sortOptions = false)
public final class MachineCommand extends CommandGroup {
    private MachineCommand(Terminal terminal) {
        super(terminal);
    }

    /** The group with its commands, in the order of use. A new command is added here and nowhere else. */
    public static CommandLine commandLine(Terminal terminal) {
        return new CommandLine(new MachineCommand(terminal))
                .addSubcommand(MachineImageCommand.commandLine(terminal))
                .addSubcommand(new MachineOffersCommand(terminal))
                .addSubcommand(new MachineRequestCommand(terminal))
                .addSubcommand(new MachineRunCommand(terminal))
                .addSubcommand(new MachineSshCommand(terminal))
                .addSubcommand(new MachineSshConfigCommand(terminal))
                .addSubcommand(new MachineExecCommand(terminal))
                .addSubcommand(new MachineOutputCommand(terminal))
                .addSubcommand(new MachineKillCommand(terminal))
                .addSubcommand(new MachineCopyCommand())
                .addSubcommand(new MachineSaveCommand(terminal))
                .addSubcommand(new MachineForwardCommand(terminal))
                .addSubcommand(new MachineConnectCommand())
                .addSubcommand(new MachineConsoleCommand(terminal))
                .addSubcommand(new MachineListCommand(terminal))
                .addSubcommand(new MachineExtendCommand(terminal))
                .addSubcommand(new MachineReleaseCommand(terminal));
    }
}
