package io.omerta.cli.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Kubernetes: an Indexed Job, whose pods see the folder of the study on a volume that is mounted where it is mounted here.
 */
public final class Kubernetes implements Cluster {
    private static final String ABSENT = "kubectl is not on the PATH; install it, or use --shard";
    private static final int CORES = 4;
    private static final int TRIES_OF_A_POD = 2;
    private static final int LONGEST_NAME = 40;
    private static final int KEPT_SECONDS = 24 * 3600;
    private static final Pattern PODS = Pattern.compile("active=([0-9]{0,9}) ready=([0-9]{0,9})");
    private static final YAMLMapper YAML = new YAMLMapper();

    private final String image;
    private final String claim;
    private final Path mount;
    private final String memory;
    private final PodTemplate template;

    /**
     * @param image that has this program as "omerta"
     * @param claim name of a PersistentVolumeClaim that all pods may write to
     * @param mount where its volume is mounted, here and in the pods
     * @param memory of a pod, as Kubernetes writes it; empty for what the namespace gives
     * @param template the user's changes to the pods
     */
    public Kubernetes(String image, String claim, Path mount, String memory, PodTemplate template) {
        this.template = template;
        this.memory = memory;
        this.image = image;
        this.claim = claim;
        this.mount = mount.toAbsolutePath().normalize();
    }

    @Override
    public int cores() {
        return CORES;
    }

    @Override
    public String submit(ClusterStudy study, TreeSet<Integer> parts) {
        for (Path needed : List.of(study.folder(), study.directory())) {
            if (!needed.toAbsolutePath().normalize().startsWith(mount)) {
                throw new InvalidInputException(needed.toAbsolutePath() + " is not on the volume " + claim
                        + ", which is mounted at " + mount + "; put the working directory and --out on it");
            }
        }
        TaskScript.logs(study);
        PodUser.grantAccess(study.folder());
        String name = name(study.name()) + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        Path file = TaskScript.write(study, "job.yaml", manifest(study, name, parts));
        // As an argument, a name would be cut at its commas.
        Tool.Answer answer = Tool.run(List.of("kubectl", "apply", "--filename=-"), file, ABSENT);
        if (!answer.good()) {
            throw new InvalidInputException("Kubernetes refuses " + file + ": " + answer.err());
        }
        return name;
    }

    private static String name(String study) {
        String plain =
                study.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
        return "omerta-"
                + plain.substring(0, Math.min(LONGEST_NAME, plain.length())).replaceAll("-+$", "");
    }

    /** The job as YAML; its indexes count the parts that are missing. */
    String manifest(ClusterStudy study, String name, TreeSet<Integer> parts) {
        String numbers = parts.stream().map(String::valueOf).collect(Collectors.joining(" "));
        String script = TaskScript.of(
                study,
                "set -- " + numbers + "\nshift \"$JOB_COMPLETION_INDEX\"\nnumber=$1\nexec >>"
                        + Shell.quoted(
                                study.folder().resolve("logs").toAbsolutePath().toString())
                        + "/$number.txt 2>&1");
        ObjectNode job = YAML.createObjectNode().put("apiVersion", "batch/v1").put("kind", "Job");
        job.putObject("metadata").put("name", name);
        ObjectNode spec = job.putObject("spec")
                .put("completionMode", "Indexed")
                .put("completions", parts.size())
                .put("parallelism", parts.size())
                .put("backoffLimitPerIndex", TRIES_OF_A_POD)
                .put("ttlSecondsAfterFinished", KEPT_SECONDS);
        ObjectNode rule = spec.putObject("podFailurePolicy").putArray("rules").addObject();
        ArrayNode codes = rule.put("action", "FailIndex")
                .putObject("onExitCodes")
                .put("operator", "In")
                .putArray("values");
        TaskScript.FINAL_CODES.forEach(codes::add);
        spec.set("template", pod(study, script));
        try {
            return YAML.writeValueAsString(job);
        } catch (JsonProcessingException impossible) {
            throw new AssertionError("texts and numbers have a YAML form", impossible);
        }
    }

    private ObjectNode pod(ClusterStudy study, String script) {
        ObjectNode whole = YAML.createObjectNode();
        ObjectNode pod = whole.putObject("spec").put("restartPolicy", "Never");
        ObjectNode container = pod.putArray("containers")
                .addObject()
                .put("name", PodTemplate.CONTAINER)
                .put("image", image)
                .put("workingDir", study.directory().toString());
        // Kubernetes takes "$(NAME)" for a variable of its own, and "$$" for "$".
        container.putArray("command").add("sh").add("-c").add(script.replace("$", "$$"));
        ObjectNode resources = container.putObject("resources");
        resources.putObject("requests").put("cpu", Integer.toString(study.cores()));
        ObjectNode limits = resources.putObject("limits").put("cpu", Integer.toString(study.cores()));
        if (!memory.isEmpty()) {
            limits.put("memory", memory); // the request too; and Java sizes its heap by it
        }
        container.putArray("volumeMounts").addObject().put("name", "study").put("mountPath", mount.toString());
        pod.putArray("volumes")
                .addObject()
                .put("name", "study")
                .putObject("persistentVolumeClaim")
                .put("claimName", claim);
        restrict(pod, container, PodUser.of(study.folder()));
        template.applyTo(whole);
        return whole;
    }

    /** Meets the Pod Security Standard "restricted". */
    private static void restrict(ObjectNode pod, ObjectNode container, PodUser user) {
        pod.put("automountServiceAccountToken", false);
        pod.putObject("securityContext")
                .put("runAsNonRoot", true)
                .put("runAsUser", user.uid())
                .put("runAsGroup", user.gid())
                .putObject("seccompProfile")
                .put("type", "RuntimeDefault");
        container
                .putObject("securityContext")
                .put("allowPrivilegeEscalation", false)
                .putObject("capabilities")
                .putArray("drop")
                .add("ALL");
        // The image has no account for this user.
        container.putArray("env").addObject().put("name", "HOME").put("value", "/tmp");
    }

    /** At least one part is active until the job says that it has ended: a new one counts no pods yet. */
    @Override
    public JobState state(String job) {
        Tool.Answer answer = Tool.run(
                List.of(
                        "kubectl",
                        "get",
                        "job",
                        job,
                        "--ignore-not-found",
                        "--output=jsonpath=active={.status.active} ready={.status.ready}"
                                + " {.status.conditions[?(@.status==\"True\")].type}"),
                ABSENT);
        if (!answer.good()) {
            throw new InvalidInputException("Kubernetes does not answer: " + answer.err());
        }
        Matcher pods = PODS.matcher(answer.out());
        if (!pods.find() || answer.out().matches(".* (Complete|Failed)\\b.*")) {
            return JobState.OVER;
        }
        int active = Math.max(1, Integer.parseInt("0" + pods.group(1)));
        return new JobState(active, Integer.parseInt("0" + pods.group(2)) > 0 ? List.of() : obstacles(job, warnings()));
    }

    /** Nothing if the user may not read them. */
    private static String warnings() {
        return Tool.run(
                        List.of(
                                "kubectl",
                                "get",
                                "events",
                                "--field-selector=type=Warning",
                                "--sort-by=.metadata.creationTimestamp",
                                "--output=jsonpath={range .items[*]}{.involvedObject.name} {.reason} {.message}{\"\\n\"}{end}"),
                        ABSENT)
                .out();
    }

    /**
     * The first warning for each reason: all pods have the same ones, with their names in them.
     *
     * @param warnings a line for each: what it is about, its reason and its text
     */
    static List<String> obstacles(String job, String warnings) {
        Map<String, String> first = new LinkedHashMap<>();
        for (String line : warnings.lines().toList()) {
            String[] words = line.split(" ", 3);
            if (words.length == 3 && (words[0].equals(job) || words[0].startsWith(job + "-"))) {
                first.putIfAbsent(words[1], words[2] + advice(words[2]));
            }
        }
        return List.copyOf(first.values());
    }

    private static String advice(String warning) {
        return (warning.contains("cpu") ? " (--threads sets the cores that a shard requests)" : "")
                + (warning.contains("memory") ? " (--pod-memory sets the memory that a shard requests)" : "")
                + (warning.contains("PodSecurity") ? " (check the --pod-template)" : "");
    }

    @Override
    public void cancel(String job) {
        Tool.run(List.of("kubectl", "delete", "job", job, "--wait=false"), ABSENT);
    }

    @Override
    public String cancelCommand(String job) {
        return "kubectl delete job " + job;
    }
}
