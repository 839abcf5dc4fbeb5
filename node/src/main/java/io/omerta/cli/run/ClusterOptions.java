package io.omerta.cli.run;

import io.omerta.cli.cluster.Cluster;
import io.omerta.cli.cluster.ClusterStudy;
import io.omerta.cli.cluster.Follower;
import io.omerta.cli.cluster.Kubernetes;
import io.omerta.cli.cluster.PodTemplate;
import io.omerta.cli.cluster.Slurm;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.shard.PartFile;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.StudyFiles;
import io.omerta.scenarios.shard.StudyHeader;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Which cluster runs the parts of a study. */
final class ClusterOptions {
    private enum Engine {
        SLURM,
        KUBERNETES
    }

    @Option(
            names = "--on",
            paramLabel = "CLUSTER",
            description = "Run the shards on a cluster, retry lost ones and merge: ${COMPLETION-CANDIDATES}.")
    private @Nullable Engine engine;

    @Option(
            names = "--shards",
            paramLabel = "N",
            converter = ShardCount.class,
            description = "Number of shards (default: one per replication, at most 64).")
    private int shards;

    @Option(
            names = "--sbatch",
            paramLabel = "OPTION",
            description = "An option for Slurm, such as --sbatch=--partition=short; may be repeated.")
    private List<String> sbatch = new ArrayList<>();

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "For Kubernetes: a container image with \"omerta\" on its PATH.")
    private String image = "";

    @Option(
            names = "--claim",
            paramLabel = "NAME:FOLDER",
            description =
                    "For Kubernetes: the volume claim that holds the study, and where it is mounted, here and in the pods.")
    private String claim = "";

    @Option(
            names = "--pod-memory",
            paramLabel = "SIZE",
            description = "For Kubernetes: the memory of each pod, such as 4Gi (default: the namespace's).")
    private String podMemory = "";

    @Option(
            names = "--pod-template",
            paramLabel = "FILE",
            description =
                    "For Kubernetes: YAML that is merged into each pod, such as labels, tolerations or pull secrets.")
    private @Nullable Path podTemplate;

    private PodTemplate template = PodTemplate.NONE;

    boolean isGiven() {
        return engine != null;
    }

    /**
     * Lets the cluster run what is missing.
     *
     * @param folder where the files of the parts are
     * @param header of the study, whose command the parts are given
     * @return whether all is there now; else the user went before
     */
    boolean run(Terminal terminal, RunOptions runOptions, SharedStudy study, StudyHeader header, Path folder) {
        Cluster cluster = cluster();
        StudyFiles.keep(folder, Path.of(""), study.files());
        int parts = Math.min(shards > 0 ? shards : Cluster.SHARDS, study.size());
        int cores = runOptions.threadsGiven() > 0 ? runOptions.threadsGiven() : cluster.cores();
        List<String> arguments = new ArrayList<>(header.command());
        arguments.addAll(List.of(
                "--out",
                runOptions.out().toAbsolutePath().toString(),
                "--threads",
                Integer.toString(cores),
                StudyOptions.OTHERS,
                StudyOptions.FOLDER,
                String.valueOf(folder.getFileName())));
        ClusterStudy shared = new ClusterStudy(
                study.name(),
                folder,
                Path.of("").toAbsolutePath(),
                engine == Engine.KUBERNETES ? List.of("omerta") : ThisProgram.words(),
                arguments,
                parts,
                cores);
        try (Interruption interruption = new Interruption(terminal);
                ProgressLine progress = new ProgressLine(terminal)) {
            return new Follower(cluster, shared, given(runOptions), new Waiting(interruption.token(), progress))
                    .follow(() -> {
                        for (int number = 1; number <= parts; number++) {
                            PartFile.reopenIfDamaged(folder.resolve(new Shard(number, parts).fileName()), header);
                        }
                    });
        }
    }

    /** What decides how the cluster runs the study. */
    private String given(RunOptions runOptions) {
        List<String> words =
                new ArrayList<>(List.of("--on", String.valueOf(engine).toLowerCase(Locale.ROOT)));
        if (shards > 0) {
            words.add("--shards " + shards);
        }
        if (runOptions.threadsGiven() > 0) {
            words.add("--threads " + runOptions.threadsGiven());
        }
        sbatch.forEach(option -> words.add("--sbatch=" + option));
        if (engine == Engine.KUBERNETES) {
            words.add("--image " + image + " --claim " + claim
                    + (podMemory.isEmpty() ? "" : " --pod-memory " + podMemory));
        }
        if (podTemplate != null) {
            words.add("--pod-template " + podTemplate + " (content " + template.fingerprint() + ")");
        }
        return String.join(" ", words).strip();
    }

    /** Refuses what would be passed over: a study that is meant for a cluster would run on its login node. */
    void requireEngine() {
        if (shards > 0 && engine == null) {
            throw new InvalidInputException(
                    "--shards is for a cluster: add --on slurm or --on kubernetes; to run one shard here, use --shard 1/"
                            + shards);
        }
        if (!sbatch.isEmpty() && engine != Engine.SLURM) {
            throw new InvalidInputException("--sbatch is for --on slurm; give both or neither");
        }
        if (!(image.isEmpty() && claim.isEmpty() && podMemory.isEmpty() && podTemplate == null)
                && engine != Engine.KUBERNETES) {
            throw new InvalidInputException(
                    "--image, --claim, --pod-memory and --pod-template are for --on kubernetes; add that, or omit them");
        }
    }

    private Cluster cluster() {
        if (engine == Engine.SLURM) {
            return new Slurm(sbatch);
        }
        int colon = claim.indexOf(':');
        if (image.isEmpty() || colon < 1 || colon == claim.length() - 1) {
            throw new InvalidInputException(
                    "Kubernetes needs the image of the program and the volume of the study, such as"
                            + " --image registry.example/omerta:1 --claim studies:/studies");
        }
        if (!podMemory.matches("([0-9]+(\\.[0-9]+)?[MGT]i?)?")) { // to Kubernetes "4" is bytes, and "512m" half of one
            throw new InvalidInputException("--pod-memory " + podMemory + " is not a size; write it as 4Gi or 512Mi");
        }
        if (podTemplate != null) {
            template = PodTemplate.read(podTemplate);
        }
        return new Kubernetes(
                image, claim.substring(0, colon), Path.of(claim.substring(colon + 1)), podMemory, template);
    }

    private record Waiting(CancellationToken token, ProgressLine line) implements Follower.User {
        @Override
        public boolean isGone() {
            return token.isCancelled();
        }

        @Override
        public void progress(String text) {
            line.update(() -> text);
        }

        @Override
        public void note(String text) {
            line.println(text);
        }
    }

    /** Reads the number of parts. */
    private static final class ShardCount implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            int count = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
            if (count < 1 || count > Shard.MOST) {
                throw new TypeConversionException("'" + text + "' is not a whole number from 1 to " + Shard.MOST);
            }
            return count;
        }
    }
}
