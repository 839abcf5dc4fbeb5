package io.omerta.cli.omt;

import io.omerta.cli.terminal.CommandGroup;
import io.omerta.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The commands about protocol files. */
@Command(
        name = "omt",
        description = "Check, format, document and translate protocol files (.omt).",
        sortOptions = false)
public final class OmtCommand extends CommandGroup {
    private OmtCommand(Terminal terminal) {
        super(terminal);
    }

    /** The group with its commands, in the order of use. A new command is added here and nowhere else. */
    public static CommandLine commandLine(Terminal terminal) {
        return new CommandLine(new OmtCommand(terminal))
                .addSubcommand(new OmtLintCommand(terminal))
                .addSubcommand(new OmtFormatCommand(terminal))
                .addSubcommand(new OmtDocCommand(terminal))
                .addSubcommand(new OmtGenerateCommand(terminal))
                .addSubcommand(new OmtExportCommand(terminal))
                .addSubcommand(new OmtServeCommand(terminal));
    }
}
