package io.omerta.cli.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.omerta.cli.doctor.DoctorCommand;
import io.omerta.cli.doctor.MachineCheck;
import io.omerta.cli.doctor.RentingCheck;
import io.omerta.cli.doctor.SocketBufferCheck;
import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.neighbours.ConnectionFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Looks whether a node could start, and why a running one is not connected. */
@Command(
        name = "doctor",
        description =
                "Diagnose a running or stopped node. Exits with status 3 if it could not start, or has lost data.",
        sortOptions = false)
final class NodeDoctorCommand implements Callable<Integer>, TidyEnd.Wanted {
    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    @Option(
            names = "--recompute",
            description =
                    "Also check every signature, compute the ledger from the statements again, and compare. Needs free disk of twice the history's size.")
    private boolean recomputes;

    NodeDoctorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException {
        List<MachineCheck> checks = new ArrayList<>();
        checks.add(MachineCheck.java(
                Runtime.version().feature(),
                System.getProperty("java.vm.version") + ", " + System.getProperty("java.vendor")));
        for (NodeExamination.Finding finding :
                NodeExamination.of(node.folder(), node.passphrase(), recomputes ? terminal.err()::println : null)) {
            checks.add(new MachineCheck(
                    finding.what(),
                    switch (finding.verdict()) {
                        case USED -> MachineCheck.Status.OK;
                        case COPIED -> MachineCheck.Status.WARN;
                        case LOST, REFUSED -> MachineCheck.Status.FAIL;
                    },
                    finding.problem().isEmpty() ? "can be used" : finding.problem(),
                    ""));
        }
        checks.add(SocketBufferCheck.run());
        for (ConnectionFinding finding : NodeExamination.connections(node.folder())) {
            checks.add(new MachineCheck(
                    finding.what(),
                    finding.isProblem() ? MachineCheck.Status.WARN : MachineCheck.Status.OK,
                    finding.detail(),
                    finding.remedy()));
        }
        if (checks.stream().noneMatch(check -> check.status() == MachineCheck.Status.FAIL)
                && NodeConfig.read(node.folder().config()).get(ConfigKey.MACHINES) == ConfigKey.MachineKind.QEMU) {
            checks.addAll(RentingCheck.checks(terminal, node.folder()));
        }
        return DoctorCommand.report(terminal, checks, json);
    }
}
