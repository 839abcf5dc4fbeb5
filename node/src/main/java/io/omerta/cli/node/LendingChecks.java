package io.omerta.cli.node;

import io.omerta.cli.doctor.MachineCheck;
import io.omerta.cli.doctor.MachineCheck.Status;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.MachineTrial;
import io.omerta.node.machine.QemuCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The checks of {@code omerta doctor} that concern a new lender.
 *
 * @param canLend whether a node that offers VMs would start
 */
record LendingChecks(List<MachineCheck> checks, boolean canLend) {
    private static final String VMS = "virtual machines";

    static LendingChecks run(NodeFolder folder) {
        List<MachineCheck> checks = new ArrayList<>();
        try {
            QemuCheck qemu = QemuCheck.find();
            checks.add(new MachineCheck(VMS, Status.OK, "QEMU " + qemu.version() + " is installed", ""));
            checks.add(qemu.weakness()
                    .map(why -> new MachineCheck("isolation", Status.FAIL, "VMs would not be confined", why))
                    .orElse(new MachineCheck("isolation", Status.OK, "VMs are confined", "")));
            checks.add(MachineTrial.emulation(qemu)
                    .map(slow -> new MachineCheck("speed", Status.WARN, slow.detail(), slow.remedy()))
                    .orElse(new MachineCheck(
                            "speed",
                            Status.OK,
                            "an accelerator is there; whether it boots VMs shows once lending has begun",
                            "")));
        } catch (IOException e) {
            checks.add(new MachineCheck(
                    VMS, Status.FAIL, "QEMU is needed to lend this computer", String.valueOf(e.getMessage())));
        }
        boolean canLend = checks.stream().noneMatch(check -> check.status() == Status.FAIL);
        MachineCheck disk = MachineCheck.disk(folder.root());
        checks.add(new MachineCheck(
                disk.name(),
                disk.status(),
                disk.detail() + " on the disk",
                disk.status() == Status.OK ? "" : "free some space"));
        return new LendingChecks(checks, canLend);
    }
}
