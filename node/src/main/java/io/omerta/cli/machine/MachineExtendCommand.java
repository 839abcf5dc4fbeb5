package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.wallet.Amount;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds time to a rented VM. */
@Command(
        name = "extend",
        description = "Add time to a running VM, or renew its lock now. The VM and its connections go on.",
        footer = "%nExample: omerta machine extend 3f2a --time 2d",
        sortOptions = false)
final class MachineExtendCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(paramLabel = "ID", description = "Beginning of the VM's id.")
    private String id = "";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "How much to add, in s, min, h or d (default: nothing; only renew the lock).")
    private @Nullable String time;

    @Option(names = "--hours", paramLabel = "N", description = "The same in whole hours.")
    private @Nullable Integer hours;

    @Option(
            names = "--price-max",
            paramLabel = "CREDITS",
            description = "Most that an hour may cost from now on (default: the price agreed so far).")
    private @Nullable String priceMax;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    MachineExtendCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode machine = desk.ask(
                new VmRequests.Extend(
                        id,
                        time == null && hours == null ? 0 : MachineWishOptions.seconds(time, hours),
                        priceMax == null ? 0 : micros(priceMax)),
                terminal.err()::println);
        boolean isPending = machine.path("renewing").asBoolean();
        if (json) {
            terminal.out().println(machine.toPrettyString());
        } else if (RenewalNotice.waits(machine)) {
            RenewalNotice.of(machine).ifPresent(terminal.out()::println);
        } else if (isPending) {
            terminal.out()
                    .println(
                            "the provider has not accepted the new lock yet, which can take two hours; keep this node online, and see \"omerta machine list\"");
        } else {
            terminal.out()
                    .println(machine.path("id").asText() + " is rented until "
                            + machine.path("until").asText() + " at "
                            + machine.path("credits_per_hour").asText() + " credits an hour");
            RenewalNotice.of(machine).ifPresent(terminal.out()::println);
        }
        return (isPending ? CliExit.INCONCLUSIVE : CliExit.HELD).code();
    }

    private static long micros(String credits) {
        long micros;
        try {
            micros = Amount.micros(credits);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--price-max: " + e.getMessage(), e);
        }
        if (micros == 0) {
            throw new InvalidInputException("--price-max: give more than 0, or leave it out");
        }
        return micros;
    }
}
