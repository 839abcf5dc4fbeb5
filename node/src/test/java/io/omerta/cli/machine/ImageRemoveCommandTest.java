package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.LoneNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.api.VmRequests;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageRemoveCommandTest {
    @TempDir
    Path folder;

    private int run(String line) {
        return Omerta.run(Transcript.ofFiles().terminal(), (line + " --data " + folder.resolve("node")).split(" "));
    }

    @Test
    void partsGoWithTheLastImageThatUsesThem() throws IOException {
        assertEquals(0, run("node create"));
        ImageStore store = new ImageStore(new NodeFolder(folder.resolve("node")).images());
        List<Image.Part> parts = new ArrayList<>();
        for (Image.Role role : List.of(Image.Role.KERNEL, Image.Role.INITRAMFS, Image.Role.ROOT)) {
            parts.add(store.add(role, Files.writeString(folder.resolve("part"), role.name())));
        }
        store.name("base", new Image(parts.subList(0, 2), Architecture.AMD64));
        store.name("team/app:1", new Image(parts, Architecture.AMD64), ContainerStart.NONE);

        assertEquals(3, run("machine image remove base absent"));
        assertEquals(0, run("machine image remove team/app:1"));
        assertEquals(Set.of("base"), store.names());
        assertEquals(List.of(true, true, false), parts.stream().map(store::has).toList());
    }

    @Test
    @SuppressWarnings("try") // the node only has to run
    void anImageStaysUntilItsQueuedJobHasEndedWhetherTheNodeRunsOrNot() throws IOException {
        LoneNode node = LoneNode.create(folder.resolve("node"));
        node.addImage("base", false);
        node.addImage("other", false);
        Path socket = node.folder().machineSocket();
        String id;
        try (RunningNode running = node.start()) {
            ObjectNode job = (ObjectNode) new JsonMapper().readTree("""
                    {"command": "job_submit", "line": "true", "count": 2, "machines": 1, "tries": 3, "policy": {"queue": true},
                     "machine": {"image": "base", "cpus": 1, "memory_bytes": 268435456, "seconds": 600}}""");
            id = DeskClient.ask(socket, job).path("id").asText();

            String refusal = String.valueOf(
                    assertThrows(RentException.class, () -> DeskClient.ask(socket, new VmRequests.RemoveImage("base")))
                            .getMessage());
            assertTrue(refusal.contains("omerta swarm end " + id), refusal);
        }
        assertEquals(3, run("machine image remove base"));
        assertEquals(0, run("machine image remove other"));
        try (RunningNode running = node.start()) {
            assertEquals(0, run("swarm end " + id));
            assertEquals(0, run("machine image remove base"));
        }
    }
}
