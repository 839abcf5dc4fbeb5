package io.omerta.cli.machine;

import io.omerta.cli.options.Quantities;
import io.omerta.node.api.VmRequests.Rent;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How long a single VM is waited for. Jobs wait by themselves. */
final class MachineWaitOption {
    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "If all matching VMs are taken, wait so long for one, in the queue of providers that have turns.")
    private @Nullable String time;

    Rent addTo(Rent request) {
        return time == null ? request : request.waiting(Quantities.seconds("--wait", time));
    }
}
