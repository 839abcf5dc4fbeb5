package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.rent.shell.MachineShell;
import io.omerta.node.swarm.JobFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedImagesTest {
    private static final byte[] CHANGES =
            ("omerta-changes 1 x86_64\n\n" + "x".repeat(5_000)).getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private ImageStore store;
    private SavedImages saved;
    private Image base;

    @BeforeEach
    void addBase() throws IOException {
        store = new ImageStore(folder.resolve("images"));
        saved = new SavedImages(store);
        Path file = Files.write(folder.resolve("part"), new byte[9]);
        base = new Image(List.of(
                store.add(Image.Role.KERNEL, file),
                store.add(Image.Role.INITRAMFS, file),
                store.add(Image.Role.ROOT, file)));
        store.name("base", base);
    }

    private void save(String name, long quotaBytes, SavedImages.Source source) throws IOException {
        saved.save(name, "base", 256L << 20, "", "", new ImageQuota(store, quotaBytes), source);
    }

    private void assertLeavesNothing(String reason, long quotaBytes, SavedImages.Source source) throws IOException {
        String message = assertThrows(IOException.class, () -> save("new", quotaBytes, source))
                .getMessage();

        assertTrue(message.contains(reason), message);
        assertEquals(Set.of("base"), saved.allNames());
        assertEquals(List.of(), JobFolder.content(store.saved()));
    }

    @Test
    void aSaveThatIsTooLargeCutOffOrNoneLeavesNothingAndSaysWhy() throws IOException {
        assertLeavesNothing("renting.image_quota", 5_000, (line, to) -> to.write(CHANGES));
        assertLeavesNothing("broke", 1 << 20, (line, to) -> {
            to.write(CHANGES);
            throw new IOException("the connection broke");
        });
        assertLeavesNothing("something else", 1 << 20, (line, to) -> to.write(new byte[100]));
    }

    @Test
    void savedImagesCountAgainstTheQuotaAndReplaceNoImage() throws IOException {
        save("first", 8_000, (line, to) -> to.write(CHANGES));

        assertThrows(IOException.class, () -> save("second", 8_000, (line, to) -> to.write(CHANGES)));
        for (String name : List.of("first", "base", "small", "../base")) {
            assertThrows(IllegalArgumentException.class, () -> save(name, 1 << 20, (line, to) -> to.write(CHANGES)));
        }
        assertEquals(Set.of("base", "first"), saved.allNames());
    }

    @Test
    void aSavedImageKeepsItsBase() throws IOException {
        save("new", 1 << 20, (line, to) -> to.write(CHANGES));

        assertEquals(0, store.remove("base"));
        assertEquals(Optional.of(base), store.find("new"));
        assertEquals(Optional.of(new SavedImages.Saved(1, "base", "amd64", 256L << 20, "", "")), saved.find("new"));
    }

    @Test
    void whatAKilledNodeHasLeftIsNoImageAndGoesAtItsStart() throws IOException {
        save("new", 1 << 20, (line, to) -> to.write(CHANGES));
        Files.delete(folder.resolve("images/new.json")); // which is written last
        Files.createFile(store.saved().resolve("changes1.draft"));

        assertEquals(Set.of("base"), saved.allNames());
        saved.forgetUnfinished();
        assertEquals(List.of(), JobFolder.content(store.saved()));
    }

    @Test
    void theScriptsReachTheInitramfsAsOneCommand() throws IOException {
        assertFalse(MachineShell.isTooLong(SavedImages.restoringLine()));
    }
}
