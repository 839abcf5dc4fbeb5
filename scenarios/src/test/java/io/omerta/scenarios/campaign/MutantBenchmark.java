package io.omerta.scenarios.campaign;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * Measures which random bugs of the ledger the unit tests, the attack suite and the search notice: {@code .ci/bench mutants}. The
 * unchanged code runs all checks once, as the control and to see what each reaches. Several processes can share the mutants.
 */
public final class MutantBenchmark {
    static final String UNCHANGED = "unchanged";

    private static final Path MODULE = Path.of("protocol/ledger").toAbsolutePath();
    private static final List<Path> MUTATED = List.of(MODULE);
    private static final Path ATTACKS = Path.of("scenarios/attacks-v3");
    private static final Path HUNTS = Path.of("scenarios/hunts");
    private static final String DONE = "done";
    private static final int INVALID_INPUT = 3;

    private final List<String> arguments;
    private final MutantSample sample = new MutantSample();
    private final List<MutationDetails> mutants;
    private final List<Path> classPath;
    private final Path folder;

    private MutantBenchmark(List<String> arguments) throws IOException {
        MutantOptions options = MutantOptions.parse(arguments);
        List<MutationDetails> all = sample.shuffled(ledgerClasses(), options.seed());
        requireWork(options, all.size(), classes("target/test-classes", "io/omerta/protocol"));
        AttackFolder.load(ATTACKS, List.of(), options.attacks()); // a worker's error would reach only its log
        this.arguments = arguments;
        this.mutants = all.stream().skip(options.skip()).limit(options.count()).toList();
        this.classPath = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toAbsolutePath()),
                        MUTATED.stream().map(module -> module.resolve("target/test-classes")))
                .toList();
        this.folder = options.out()
                .toAbsolutePath()
                .resolve("seed-" + options.seed() + "-"
                        + Json.sha256(options + " " + buildChecksum()).substring(0, 8));
        System.out.println(mutants.size() + " of " + all.size() + " mutants, in " + folder);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try {
            new MutantBenchmark(List.of(arguments)).run();
        } catch (InvalidInputException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(INVALID_INPUT);
        }
    }

    /** Without a mutant or a test, the table would read as a result. */
    static void requireWork(MutantOptions options, int mutants, List<String> testClasses) {
        if (options.skip() >= mutants) {
            throw new InvalidInputException("skip=" + options.skip() + " leaves none of the " + mutants + " mutants");
        }
        if (testClasses.stream().noneMatch(name -> name.matches(options.tests()))) {
            throw new InvalidInputException(
                    "tests=" + options.tests()
                            + " matches no test of protocol/ledger; it must match a whole class name with its package, as .*HistoryTest does");
        }
    }

    /** The audit and the fuzzer judge the ledger, and are no part of it. */
    private static List<String> ledgerClasses() throws IOException {
        return classes("target/classes", "io/omerta/protocol").stream()
                .filter(name ->
                        name.matches(".*\\.(money|v3)\\..*") && !name.matches(".*(Invariant|Audit|\\.fuzz\\.).*"))
                .toList();
    }

    private static List<String> classes(String output, String folder) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path module : MUTATED) {
            names.addAll(classes(module.resolve(output), folder));
        }
        return names;
    }

    private static List<String> classes(Path root, String folder) throws IOException {
        return files(root.resolve(folder)).stream()
                .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
                .filter(name -> name.endsWith(".class"))
                .map(name -> name.replaceFirst(".class$", ""))
                .toList();
    }

    /** Results of different builds must not mix. */
    private long buildChecksum() throws IOException {
        CRC32 sum = new CRC32();
        for (Path entry : Stream.concat(classPath.stream(), Stream.of(ATTACKS, HUNTS))
                .filter(Files::exists)
                .toList()) {
            for (Path file : files(entry)) {
                sum.update(Files.readAllBytes(file));
            }
        }
        return sum.getValue();
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private void run() throws IOException, InterruptedException {
        Path unchanged = folder.resolve(UNCHANGED);
        try (FileChannel claim = claim(unchanged)) {
            claim.lock();
            if (!Files.exists(unchanged.resolve(DONE))) {
                System.out.println("running all checks on the unchanged code");
                sample.writeProbed(mutants, unchanged.resolve("classes"));
                work(unchanged);
            }
        }
        System.out.printf(Locale.ROOT, "%3s  %-13s%-13s%-13s%5s%n", "", "tests", "suite", "search", "CPU s");
        for (int mutant = 0; mutant < mutants.size(); mutant++) {
            Path own = folderOf(mutant);
            try (FileChannel claim = claim(own)) {
                if (claim.tryLock() == null) {
                    continue;
                }
                if (!Files.exists(own.resolve(DONE))) {
                    sample.writeMutated(mutants.get(mutant), own.resolve("classes"));
                    work(own);
                }
                System.out.println(row(mutant));
            }
        }
        summarise();
    }

    private Path folderOf(int mutant) {
        return folder.resolve(Integer.toString(mutant));
    }

    private static FileChannel claim(Path version) throws IOException {
        return FileChannel.open(
                Files.createDirectories(version).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private void work(Path version) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-ea",
                "-cp",
                Stream.concat(Stream.of(version.resolve("classes")), classPath.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)),
                MutantWorker.class.getName(),
                version.toString()));
        command.addAll(arguments);
        File output = version.resolve("output.txt").toFile();
        int status;
        do {
            status = new ProcessBuilder(command)
                    .directory(MODULE.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output)
                    .start()
                    .waitFor();
        } while (status == MutantWorker.RESTART);
        if (status != 0) {
            throw new IOException("a worker has ended with status " + status + "; see " + output);
        }
        Files.createFile(version.resolve(DONE));
    }

    private String row(int mutant) throws IOException {
        StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%3d  ", mutant));
        long millis = 0;
        for (MutantStage stage : MutantStage.values()) {
            MutantLog log = new MutantLog(folderOf(mutant), stage);
            row.append(String.format(
                    Locale.ROOT,
                    "%-13s",
                    log.find()
                            .map(line -> line.finding().split(":", 2)[0])
                            .orElse(log.lines().isEmpty() ? "not reached" : "missed")));
            millis += log.cpuMillis();
        }
        return row + String.format(Locale.ROOT, "%5d  %s", millis / 1000, MutantSample.describe(mutants.get(mutant)));
    }

    private void summarise() throws IOException {
        int[] finished = IntStream.range(0, mutants.size())
                .filter(mutant -> Files.exists(folderOf(mutant).resolve(DONE)))
                .toArray();
        BitSet attacked = new BitSet();
        for (MutantStage stage : MutantStage.values()) {
            MutantLog unchanged = new MutantLog(folder.resolve(UNCHANGED), stage);
            BitSet found = new BitSet();
            int reached = 0;
            for (int mutant : finished) {
                MutantLog log = new MutantLog(folderOf(mutant), stage);
                found.set(mutant, log.find().isPresent());
                reached += log.lines().isEmpty() ? 0 : 1;
            }
            if (stage != MutantStage.TESTS) {
                attacked.or(found);
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s: found %d and reached %d of %d; %d checks of %d CPU seconds%n",
                    stage.word(),
                    found.cardinality(),
                    reached,
                    finished.length,
                    unchanged.lines().size(),
                    unchanged.cpuMillis() / 1000);
            unchanged.lines().stream()
                    .filter(line -> !line.finding().isEmpty())
                    .forEach(line -> System.out.println("  left out, since it fails on the unchanged code: "
                            + line.check() + ": " + line.finding()));
        }
        System.out.println("suite or search: found " + attacked.cardinality() + " of " + finished.length);
    }
}
