package io.omerta.cli.check;

import io.omerta.cli.files.OmtFiles;
import io.omerta.cli.files.OmtRoot;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.ParameterText;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.DiagnosticText;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** What to check: the file, who takes part, what may go wrong, and how far to look. */
final class CheckOptions {
    private static final String WITNESS = "Witness";

    private static final int WALK_DEPTH = 1_000;
    private static final Path NO_FILE = Path.of("");

    @Parameters(index = "0", arity = "0..1", paramLabel = "FILE", description = "Protocol file (.omt).")
    private Path file = NO_FILE;

    @Option(
            names = "--instances",
            paramLabel = "ROLE=N",
            description = "Instances of a role (default: one); may be repeated.")
    private Map<String, Integer> instances = new LinkedHashMap<>();

    @Option(names = "--witnesses", paramLabel = "N", description = "As --instances Witness=N.")
    private int witnesses;

    @Option(
            names = "--byzantine",
            paramLabel = "[ROLE=]N",
            description = "Byzantine instances of a role (default role: Witness); may be repeated.")
    private List<String> byzantine = new ArrayList<>();

    @Option(
            names = "--lies",
            paramLabel = "N",
            description = "Messages that Byzantine instances may fabricate in a run (default: ${DEFAULT-VALUE}).")
    private int lies = 1;

    @Option(names = "--drops", paramLabel = "N", description = "Messages that the network may lose in a run.")
    private int drops;

    @Option(names = "--duplicates", paramLabel = "N", description = "Messages that it may deliver twice.")
    private int duplicates;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "Restarts per run. Each loses an instance's incoming or unsent messages.")
    private int crashes;

    @Option(
            names = "--timers",
            paramLabel = "WHEN",
            description =
                    "${COMPLETION-CANDIDATES}: at any moment (default); only when no message is in flight; or then the"
                            + " one that is due first, with a clock that goes on.")
    private Setup.Timers timers = Setup.Timers.ANY;

    @Option(
            names = "--punctual",
            paramLabel = "PARAMETER",
            split = ",",
            description = "Timeouts that must never expire at an honest instance; may be repeated.")
    private List<String> punctual = new ArrayList<>();

    @Option(names = "--ordered", description = "Deliver messages between each pair of instances in order.")
    private boolean ordered;

    @Option(
            names = "--trigger",
            paramLabel = "CALL",
            description =
                    "A call that a host makes once, at any moment, such as 'Coordinator.begin(Participant)'; may be repeated (default: every trigger of every instance, with a few arguments).")
    private List<String> calls = new ArrayList<>();

    @Option(
            names = "--answer",
            paramLabel = "QUESTION=VALUE|...",
            description = "What hosts answer to a native function or builtin, or READ.key (default: a few values).")
    private Map<String, String> answers = new LinkedHashMap<>();

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Override a parameter of the file. Durations are always in milliseconds.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--property",
            paramLabel = "NAME",
            description =
                    "Check this property of the file (default: all of them); may be repeated. What must hold of every"
                            + " protocol is checked in any case.")
    private List<String> properties = new ArrayList<>();

    @Option(
            names = "--states",
            paramLabel = "N",
            description = "Maximum number of states to explore (default: ${DEFAULT-VALUE}).")
    private int states = 1_000_000;

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "Moves of a run (default: no bound; " + WALK_DEPTH + " for --walks).")
    private int depth = Integer.MAX_VALUE;

    @Option(names = "--exact", description = "Disable symmetry and partial-order reduction.")
    private boolean exact;

    @Mixin
    private OmtRoot root = new OmtRoot();

    boolean isFileGiven() {
        return !file.equals(NO_FILE);
    }

    /**
     * A counterexample names its protocol from where it was found, which is most often a folder above it.
     *
     * @return whether the file is not here, but was found so
     */
    boolean findAbove(Path counterexample) {
        Path above = Files.exists(file)
                ? null
                : counterexample.toAbsolutePath().normalize().getParent();
        for (; above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(file))) {
                file = above.resolve(file);
                root.namedIn(above);
                return true;
            }
        }
        return false;
    }

    Path file() {
        return file;
    }

    boolean reduced() {
        return !exact;
    }

    /**
     * Sees to it that all that was typed has its effect. Not for a replay: what had no effect on a
     * search has none on its counterexample.
     *
     * @return arguments to record beside those that were typed
     * @throws InvalidInputException if something can have none
     */
    List<String> settle(ParseResult typed) {
        if (typed.hasMatchedOption("--lies") && lies > 0 && byzantine.isEmpty()) {
            throw new InvalidInputException("--lies needs --byzantine, which says who may lie");
        }
        int files = new OmtFiles(Path.of("")).choose(List.of(file)).size();
        if (files > 1) {
            throw new InvalidInputException(file + ": error: this directory has " + files
                    + " protocol files, but one is checked at a time; give one of them");
        }
        if (!typed.hasMatchedOption("--witnesses")) {
            return List.of();
        }
        if (instances.getOrDefault(WITNESS, witnesses) != witnesses) {
            throw new InvalidInputException("--witnesses " + witnesses + " and --instances " + WITNESS + "="
                    + instances.get(WITNESS) + " differ; give one of them");
        }
        if (witnesses > 0) {
            return List.of();
        }
        // In the file of a counterexample, no witnesses are none only by --instances.
        instances.put(WITNESS, witnesses);
        return List.of("--instances=" + WITNESS + "=" + witnesses);
    }

    /** Bounds of a search. */
    Bounds bounds() {
        if (states < 1 || depth < 1) {
            throw new InvalidInputException("--states and --depth are at least 1");
        }
        return new Bounds(states, depth);
    }

    /** Moves of a random run. */
    int walkDepth() {
        return depth == Integer.MAX_VALUE ? WALK_DEPTH : depth;
    }

    Faults faults() {
        if (drops < 0 || duplicates < 0 || crashes < 0 || lies < 0) {
            throw new InvalidInputException("--drops, --duplicates, --crashes and --lies are at least 0");
        }
        return new Faults(drops, duplicates, crashes, byzantine.isEmpty() ? 0 : lies);
    }

    /** @throws InvalidInputException if the file has errors or a parameter does not fit */
    Setup setup() {
        ProtocolModel model = model();
        try {
            TransactionSpec transaction = TransactionSpec.compile(model, ParameterText.read(model, parameters));
            if (!properties.isEmpty()) {
                transaction = transaction.withProperties(properties);
            }
            Map<String, List<String>> texts = new LinkedHashMap<>();
            answers.forEach((question, values) -> texts.put(question, Arrays.asList(values.split("\\|", -1))));
            return Setup.of(transaction)
                    .withInstances(instances())
                    .withByzantine(byzantine())
                    .withCalls(calls)
                    .withAnswers(texts)
                    .withOrderedChannels(ordered)
                    .withTimers(timers)
                    .withPunctual(punctual);
        } catch (IllegalArgumentException unfit) {
            throw new InvalidInputException(String.valueOf(unfit.getMessage()), unfit);
        }
    }

    private ProtocolModel model() {
        OmtFiles files = new OmtFiles(Path.of(""));
        OmtFiles.Chosen chosen = files.choose(List.of(file)).get(0);
        CheckedProtocol checked = Checker.check(files.source(chosen.path()), root.imports(files, chosen));
        if (checked.model() != null) {
            return checked.model();
        }
        List<Diagnostic> errors = checked.diagnostics().stream()
                .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                .toList();
        throw new InvalidInputException(
                DiagnosticText.render(errors.get(0)).lines().findFirst().orElse("")
                        + (errors.size() == 1 ? "" : " (and " + (errors.size() - 1) + " more)")
                        + "; see \"omerta omt lint " + file + "\"");
    }

    private Map<String, Integer> instances() {
        Map<String, Integer> all = new LinkedHashMap<>(instances);
        if (witnesses > 0) {
            all.put(WITNESS, witnesses);
        }
        return all;
    }

    private Map<String, Integer> byzantine() {
        Map<String, Integer> all = new LinkedHashMap<>();
        for (String text : byzantine) {
            int equals = text.indexOf('=');
            try {
                all.put(equals < 0 ? WITNESS : text.substring(0, equals), Integer.parseInt(text.substring(equals + 1)));
            } catch (NumberFormatException noNumber) {
                throw new InvalidInputException("--byzantine takes N or ROLE=N, not \"" + text + "\"", noNumber);
            }
        }
        return all;
    }
}
