package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.options.Quantities;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.market.OfferSwitch;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.scenarios.model.InvalidInputException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code omerta node pause --now}. */
final class TakeBackOptions {
    private static final String PAUSED = "paused: no new VMs and no renewals until \"omerta node resume\"";

    @Option(
            names = "--now",
            description = "Also end other members' VMs, after a notice in which they can save their work.")
    private boolean now;

    @Option(names = "--vm", paramLabel = "ID", description = "With --now: end only this VM.")
    private @Nullable String vm;

    @Option(
            names = "--consumer",
            paramLabel = "PEER",
            description = "With --now: end only the VMs of this member, by name or id.")
    private @Nullable String consumer;

    @Option(
            names = "--notice",
            paramLabel = "TIME",
            description = "With --now: the length of the notice, from 0 to 1h (default: machines.notice).")
    private @Nullable String notice;

    boolean isGiven() {
        if (!now && (vm != null || consumer != null || notice != null)) {
            throw new InvalidInputException("--vm, --consumer and --notice end VMs, and need --now");
        }
        return now;
    }

    CliExit takeBack(NodeFolder folder, Terminal terminal) {
        Long seconds =
                notice == null ? null : Long.valueOf(notice.equals("0") ? 0 : Quantities.seconds("--notice", notice));
        Request request = new VmRequests.Reclaim(vm, consumer, seconds);
        if (vm == null && consumer == null && !servesVms(folder)) {
            new OfferSwitch(folder).pause();
            terminal.out().println(PAUSED + "; the node is not up, so it hosts no VM");
            return CliExit.HELD;
        }
        JsonNode answer = MachineDeskOptions.ask(folder, request, terminal.out()::println);
        JsonNode machines = answer.path("machines");
        terminal.out().println(PAUSED + (machines.isEmpty() ? "; no other member had a VM here" : ""));
        if (answer.has("pause_problem")) {
            terminal.err()
                    .println("warning: the pause cannot be stored, so a restart of the node ends it: "
                            + answer.path("pause_problem").asText());
        }
        return machines.findValuesAsText("outcome").contains("not_gone") ? CliExit.TRY_AGAIN : CliExit.HELD;
    }

    /** A node has no VMs before it can list them. */
    private static boolean servesVms(NodeFolder folder) {
        try {
            JsonNode unused = MachineDeskOptions.ask(folder, new VmRequests.RentedOut(), line -> {});
            return true;
        } catch (NodeRefusedException notYet) {
            return false;
        }
    }
}
