package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Opens a shell on a machine. */
@Command(name = "ssh", description = "Open a shell on a VM.", sortOptions = false)
final class MachineSshCommand implements Callable<Integer>, TidyEnd.Wanted {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    MachineSshCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return MachineSsh.to(desk, id).shell(terminal);
    }
}
