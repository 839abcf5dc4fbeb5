package io.omerta.cli.doctor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.chart.Fonts;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Looks whether this machine can run scenarios, and says what to do where it cannot. */
@Command(
        name = "doctor",
        description =
                "Check that this computer can run scenarios. Exits with status 3 if it cannot. Also boots a VM if the node has the small image.",
        sortOptions = false)
public final class DoctorCommand implements Callable<Integer>, TidyEnd.Wanted {
    private final Terminal terminal;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder for results (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("out");

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    public DoctorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException {
        return report(terminal, checks(), json);
    }

    /** Prints checks and gives the exit code that follows from them. */
    public static int report(Terminal terminal, List<MachineCheck> checks, boolean json)
            throws JsonProcessingException {
        if (json) {
            terminal.out().println(asJson(checks));
        } else {
            checks.forEach(check -> print(terminal, check));
        }
        return exit(checks).code();
    }

    static CliExit exit(List<MachineCheck> checks) {
        boolean failed = checks.stream().anyMatch(check -> check.status() == MachineCheck.Status.FAIL);
        return failed ? CliExit.INVALID_INPUT : CliExit.HELD;
    }

    private List<MachineCheck> checks() {
        Runtime runtime = Runtime.getRuntime();
        List<MachineCheck> checks = new ArrayList<>(List.of(
                MachineCheck.java(
                        Runtime.version().feature(),
                        System.getProperty("java.vm.version") + ", " + System.getProperty("java.vendor")),
                MachineCheck.cores(runtime.availableProcessors()),
                MachineCheck.memory(runtime.maxMemory()),
                MachineCheck.resultsFolder(out),
                MachineCheck.temporaryFolder(),
                MachineCheck.disk(out),
                MachineCheck.surroundings(ZoneId.systemDefault().getId(), Locale.getDefault()),
                MachineCheck.fonts(Fonts.areThere()),
                MachineCheck.languageModels(System.getenv().keySet())));
        checks.addAll(RentingCheck.checks(terminal, node.folder()));
        checks.add(SocketBufferCheck.run());
        checks.add(MachineCheck.commit(BuildInfo.ofProcess()));
        return checks;
    }

    private static void print(Terminal terminal, MachineCheck check) {
        String mark =
                switch (check.status()) {
                    case OK -> "@|green ok  |@";
                    case WARN -> "@|yellow warn|@";
                    case FAIL -> "@|bold,red fail|@";
                };
        String remedy = check.remedy().isEmpty() ? "" : "; " + check.remedy();
        terminal.out()
                .println(String.format(
                        Locale.ROOT,
                        "%s  %-14s  %s%s",
                        terminal.out().ansi().string(mark),
                        check.name(),
                        check.detail(),
                        remedy));
    }

    /** What --json prints. */
    private record Report(boolean ready, List<MachineCheck> checks) {}

    private static String asJson(List<MachineCheck> checks) throws JsonProcessingException {
        return JsonMapper.builder()
                .enable(SerializationFeature.INDENT_OUTPUT)
                .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
                .build()
                .writeValueAsString(new Report(exit(checks) == CliExit.HELD, checks));
    }
}
