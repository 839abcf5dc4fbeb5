package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.platform.Architecture;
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
}
