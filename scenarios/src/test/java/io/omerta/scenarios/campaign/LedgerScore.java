package io.omerta.scenarios.campaign;

import io.omerta.scenarios.campaign.LedgerCheck.Detector;
import io.omerta.scenarios.campaign.LedgerScoreWorker.Fate;
import io.omerta.scenarios.campaign.LedgerScoreWorker.Result;
import io.omerta.scenarios.campaign.LedgerScoreWorker.Usual;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.schema.ChoiceSchema;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * Draws mutants of the ledger until enough change its behaviour, and counts those that the suite and the searches notice: {@code
 * .ci/bench score}. The method is in docs/ci.md. One worker runs at a time.
 *
 * <p>The mutants are in the packages ledger, node, exchange and statement. Each gets a new JVM and only the checks that reach it:
 * three seconds of histories, then the detectors by turns. Searches have no trace. The limits are CPU time, so a mutant near one of
 * them can have another result on another computer.
 */
public final class LedgerScore {
    private static final String USAGE =
            "usage: .ci/bench score SEED COUNT [FOLDER]; COUNT is from 1 to 1000, and the FOLDER of an earlier run with this seed, count and build continues it";
    private static final int INVALID_INPUT = 3;

    /** For each mutant that is wanted, so many are drawn. */
    private static final int RESERVE = 10;

    private final MutantSample sample = new MutantSample();
    private final Path module;
    private final Path folder;
    private final List<MutationDetails> mutants;
    private final Path surveyFile;
    private List<Usual> survey = List.of();

    /** @param module the folder of protocol/ledger */
    LedgerScore(Path module, Path folder, List<MutationDetails> mutants) {
        this.module = module.toAbsolutePath();
        this.folder = folder.toAbsolutePath();
        this.mutants = mutants;
        this.surveyFile = this.folder.resolve("unchanged/answer.json");
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (!String.join(" ", arguments).matches("[0-9]{1,15} ([1-9][0-9]{0,2}|1000)( .+)?")) {
            System.err.println(USAGE);
            System.exit(INVALID_INPUT);
        }
        long seed = Long.parseLong(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        Path folder = arguments.length > 2
                ? Path.of(arguments[2])
                : Files.createTempDirectory(Files.createDirectories(Path.of("out/score")), "seed-" + seed + "-");
        Path module = Path.of("protocol/ledger");
        if (!claim(folder, module, seed, count)) {
            System.err.println(folder
                    + " holds the results of another seed, count or ledger; leave the folder out to begin a new run");
            System.exit(INVALID_INPUT);
        }
        List<MutationDetails> all = draw(module, seed);
        System.out.println("drawing from " + all.size() + " mutants, in " + folder);
        LedgerScore score = new LedgerScore(
                module, folder, all.stream().limit((long) RESERVE * count).toList());
        for (Usual failing : score.survey(seed, Integer.MAX_VALUE)) {
            System.out.println("left out, since it fails on the unchanged ledger: " + failing.check() + ": "
                    + failing.seen().finding());
        }
        score.print(count);
    }

    /** Whether a folder is new or belongs to this run. Its answers are filed by the mutants' places in the draw. */
    static boolean claim(Path folder, Path module, long seed, int count) throws IOException {
        StringBuilder classes = new StringBuilder();
        try (Stream<Path> files = Files.walk(module.resolve("target/classes"))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                classes.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        String run = seed + " " + count + " " + Json.sha256(classes.toString());
        Path file = Files.createDirectories(folder).resolve("run.txt");
        if (!Files.exists(file)) {
            Files.writeString(file, run);
        }
        return Files.readString(file).equals(run);
    }

    /** In the order of a seed. The judge and the audit check the ledger, and are no part of it. */
    static List<MutationDetails> draw(Path module, long seed) throws IOException {
        Path root = module.resolve("target/classes");
        try (Stream<Path> files = Files.walk(root)) {
            List<String> classes = files.map(
                            file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
                    .filter(name ->
                            name.matches(".*\\.v3\\.(ledger|node|exchange|statement)\\.(?!(Judge|Audit)\\b).*\\.class"))
                    .map(name -> name.replaceFirst("\\.class$", ""))
                    .toList();
            return new MutantSample().shuffled(classes, seed);
        }
    }

    /** Runs the checks on the unchanged ledger, to learn their traces and which mutants each reaches. Returns those that fail. */
    List<Usual> survey(long seed, int checksMax) throws IOException, InterruptedException {
        if (!Files.exists(surveyFile)) {
            sample.writeProbed(mutants, surveyFile.resolveSibling("classes"));
            work(surveyFile, "survey", Long.toString(seed), Integer.toString(checksMax));
        }
        survey = LedgerScoreWorker.read(surveyFile);
        return survey.stream()
                .filter(usual -> !usual.seen().finding().isEmpty())
                .toList();
    }

    /** After the survey. */
    Result attack(int mutant) throws IOException, InterruptedException {
        List<Usual> reaching = LedgerScoreWorker.reaching(survey, mutant);
        if (reaching.stream().allMatch(usual -> usual.check().detector() == Detector.UNIT)) {
            return new Result(reaching.isEmpty() ? Fate.NEVER_RUNS : Fate.ONLY_IN_TESTS, 0, "");
        }
        Path answer = folder.resolve(mutant + "/answer.json");
        if (!Files.exists(answer)) {
            sample.writeMutated(mutants.get(mutant), answer.resolveSibling("classes"));
            work(answer, "mutant", Integer.toString(mutant), surveyFile.toString());
        }
        return LedgerScoreWorker.JSON.readValue(answer.toFile(), Result.class);
    }

    private void print(int count) throws IOException, InterruptedException {
        Map<Fate, Integer> fates = new EnumMap<>(Fate.class);
        int noticed = 0;
        int changing = 0;
        for (int mutant = 0; mutant < mutants.size() && changing < count; mutant++) {
            Result result = attack(mutant);
            fates.merge(result.fate(), 1, Integer::sum);
            noticed += result.fate().isNoticed() ? 1 : 0;
            changing += result.fate().isNoticed() || result.fate() == Fate.SURVIVED ? 1 : 0;
            System.out.printf(
                    Locale.ROOT,
                    "%3d  %-13s %2d s  %s%n",
                    mutant,
                    ChoiceSchema.word(result.fate()),
                    result.cpuMillis() / 1000,
                    MutantSample.describe(mutants.get(mutant)));
            result.evidence()
                    .lines()
                    .limit(1)
                    .forEach(line -> System.out.printf(Locale.ROOT, "%25s%.160s%n", "", line));
        }
        fates.forEach((fate, number) -> System.out.printf(Locale.ROOT, "%3d  %s%n", number, ChoiceSchema.word(fate)));
        System.out.println("noticed " + noticed + " of " + changing + " mutants that change behaviour");
    }

    private void work(Path answer, String... arguments) throws IOException, InterruptedException {
        String classPath = Stream.of(
                        Stream.of(answer.resolveSibling("classes")),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(Path::of),
                        Stream.of(module.resolve("target/test-classes")))
                .flatMap(paths -> paths)
                .map(path -> path.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", classPath, LedgerScoreWorker.class.getName(), answer.toString()));
        command.addAll(List.of(arguments));
        File output = answer.resolveSibling("output.txt").toFile();
        int status = new ProcessBuilder(command)
                .directory(module.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start()
                .waitFor();
        if (status != 0) {
            throw new IOException("a worker has ended with status " + status + "; see " + output);
        }
    }
}
