package io.omerta.node.swarm;

import static io.omerta.node.swarm.ChecksumWork.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.api.Binding;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.StandInServer;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The built-in job file from "swarm run" to "merge", with shells of this computer as VMs. */
@Timeout(600)
class SweepJobIT {
    @TempDir
    Path folder;

    private void omerta(String line) {
        Transcript said = Transcript.ofFiles();
        assertEquals(
                0,
                Omerta.run(said.terminal(), line.replace("~", folder.toString()).split(" ")),
                said::err);
    }

    /** Answers for a node, once the job is done. */
    private static JsonNode answer(Jobs jobs, JsonNode request) {
        if (request.has("line")) {
            assertDoesNotThrow(() -> {
                KeptJob job = jobs.begin(
                        new JobOrder(
                                "abc",
                                request.get("count").asInt(),
                                request.get("line").asText(),
                                "",
                                2,
                                1,
                                request.get("micros_max").asLong(),
                                false,
                                Binding.read(request.get("machine"), Rent.class),
                                0,
                                Binding.read(request.get("plan"), TaskPlan.class)),
                        Path.of(request.get("inputs").asText()));
                await(() -> job.state() == Job.State.DONE && job.isIdle());
            });
        }
        KeptJob job = jobs.all().get(0);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode ends = answer.putObject("done")
                .put("id", "abc")
                .put("state", "done")
                .put("tasks", job.order().count())
                .put("has_outputs", true)
                .put("results", job.results().toString())
                .putArray("ends");
        job.view(0, 0)
                .ends()
                .forEach(end -> ends.addObject()
                        .put("task", end.task())
                        .put("exit_code", end.exitCode())
                        .put("problem", end.problem()));
        return answer;
    }

    private List<String> find(String glob) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(folder.getFileSystem().getPathMatcher("glob:" + folder + "/" + glob)::matches)
                    .map(Path::toString)
                    .toList();
        }
    }

    @Test
    void theMergedShardsEqualALocalSweep() throws Exception {
        Path job = Files.copy(Path.of("examples/sweep-job.yaml"), folder.resolve("job.yaml"));
        Files.writeString(
                folder.resolve("study.yaml"),
                SmallScenario.GOSSIP + "sweep: {axes: [{key: network.nodes, values: [20, 30]}]}\n");
        List<String> program = new ArrayList<>(ThisProgram.words());
        program.add(1, "-XX:TieredStopAtLevel=1");
        Files.writeString(
                        Files.createDirectory(folder.resolve("omerta")).resolve("omerta"),
                        "#!/bin/sh\nexec " + RentedMachines.line(program) + " \"$@\"\n")
                .toFile()
                .setExecutable(true);
        omerta("node create --data ~/node");
        ShellFleet fleet = new ShellFleet(folder.resolve("vms"));
        fleet.add(1, 2);
        try (Jobs jobs = Jobs.open(folder.resolve("jobs"), order -> fleet, System.err::println);
                OwnerServer unused = StandInServer.ofLines(
                        new NodeFolder(folder.resolve("node")).machineSocket(), request -> answer(jobs, request))) {
            omerta("swarm run --data ~/node --file ~/job.yaml --image small --count 2");
        }
        List<String> shards = find(Files.readString(job).replaceFirst("(?s).*omerta merge (\\S+).*", "$1"));
        assertEquals(2, shards.size());
        omerta("merge --out ~/merged " + String.join(" ", shards));
        omerta("sweep ~/study.yaml --out ~/local");
        assertEquals(
                Files.readString(Path.of(find("local/*/*/metrics.csv").get(0))),
                Files.readString(Path.of(find("merged/*/*/metrics.csv").get(0))));
    }
}
