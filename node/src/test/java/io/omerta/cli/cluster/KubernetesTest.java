package io.omerta.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EnableKubernetesMockClient(crud = true, https = false)
class KubernetesTest {
    private static final TreeSet<Integer> MISSING = new TreeSet<>(List.of(2, 5, 7));

    @TempDir
    private Path volume;

    private KubernetesClient client;

    private ClusterStudy study(List<String> program) {
        return new ClusterStudy(
                "study-sweep", volume.resolve("parts"), volume, program, List.of("sweep", "it's$$.yaml"), 8, 3);
    }

    private Kubernetes kubernetes() {
        return new Kubernetes("registry.example/omerta:1", "studies", volume, "4Gi", PodTemplate.NONE);
    }

    /** As the server has it after the client has sent the manifest. */
    private Job job(List<String> program) {
        String manifest = kubernetes().manifest(study(program), "omerta-study-sweep-1", MISSING);
        client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8)))
                .inNamespace("test")
                .create();
        Job job = client.batch()
                .v1()
                .jobs()
                .inNamespace("test")
                .withName("omerta-study-sweep-1")
                .get();
        assertEquals(
                List.of(), List.copyOf(job.getSpec().getAdditionalProperties().keySet()), "fields nobody knows");
        return job;
    }

    @Test
    void theJobHasAnIndexForEachMissingPart() {
        Job job = job(List.of("omerta"));
        assertEquals("Indexed", job.getSpec().getCompletionMode());
        assertEquals(3, job.getSpec().getCompletions());
        assertEquals(2, job.getSpec().getBackoffLimitPerIndex());
        assertEquals("Never", job.getSpec().getTemplate().getSpec().getRestartPolicy());
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().get(0);
        assertEquals("3", container.getResources().getRequests().get("cpu").toString());
        assertEquals("4Gi", container.getResources().getLimits().get("memory").toString());
        assertEquals(volume.toString(), container.getVolumeMounts().get(0).getMountPath());
        assertEquals(
                "studies",
                job.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getVolumes()
                        .get(0)
                        .getPersistentVolumeClaim()
                        .getClaimName());
    }

    @Test
    void thePodOfAnIndexRunsThePartThatIsMissingThere() throws Exception {
        Files.createDirectories(volume.resolve("parts/logs"));
        Container container = job(List.of("echo"))
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0);
        ProcessBuilder pod = new ProcessBuilder(container.getCommand().stream()
                .map(word -> word.replace("$$", "$")) // as a node does
                .toList());
        pod.environment().put("JOB_COMPLETION_INDEX", "1");
        assertEquals(0, pod.start().waitFor());
        String log = Files.readString(volume.resolve("parts/logs/5.txt"));
        assertTrue(log.startsWith("sweep it's$$.yaml --shard 5/8\n"), log);
    }

    @Test
    void ofTheWarningsAboutAJobTheFirstOfEachReasonIsTold() {
        String warnings = """
                omerta-a-11-0-x7k2p FailedScheduling of another job
                omerta-a-1 FailedCreate pods "omerta-a-1-0-b2c4d" is forbidden: exceeded quota
                omerta-a-1 FailedCreate pods "omerta-a-1-0-f5g6h" is forbidden: exceeded quota
                omerta-a-1-1-j8k9l FailedScheduling persistentvolumeclaim "nope" not found
                """;
        assertEquals(
                List.of(
                        "pods \"omerta-a-1-0-b2c4d\" is forbidden: exceeded quota",
                        "persistentvolumeclaim \"nope\" not found"),
                Kubernetes.obstacles("omerta-a-1", warnings));
    }

    @Test
    void aStudyBesideTheVolumeIsRefused() {
        ClusterStudy elsewhere =
                new ClusterStudy("study", Path.of("/elsewhere/parts"), volume, List.of("omerta"), List.of("run"), 8, 1);
        String message = assertThrows(
                        InvalidInputException.class, () -> kubernetes().submit(elsewhere, MISSING))
                .getMessage();
        assertTrue(message.startsWith("/elsewhere/parts is not on the volume studies"), message);
    }
}
