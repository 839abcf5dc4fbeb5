package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderOriginTest {
    @TempDir
    Path folder;

    private Path key;
    private FolderOrigin origin;

    @BeforeEach
    void settle() throws IOException {
        key = Files.writeString(folder.resolve("machine.key"), "key");
        origin = new FolderOrigin(folder, key);
        origin.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changingOwnerModeTimesOrLinksMakesNoCopy(boolean hasOldMark) throws Exception {
        if (hasOldMark) {
            Files.writeString(
                    folder.resolve(FolderOrigin.FILE),
                    Files.getAttribute(key, "unix:ino") + " " + Files.getAttribute(key, "unix:ctime") + "\n");
        }
        Thread.sleep(20); // file times are coarse

        Files.setOwner(key, Files.getOwner(key));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        Files.setLastModifiedTime(key, FileTime.fromMillis(System.currentTimeMillis()));
        Files.createLink(folder.resolve("link"), key);

        assertFalse(origin.isCopy());
    }

    @Test
    void aCopyWithAllAttributesIsOne() throws IOException {
        Files.copy(Files.move(key, folder.resolve("original")), key, StandardCopyOption.COPY_ATTRIBUTES);

        assertTrue(origin.isCopy());
    }

    @Test
    void anOlderBackupThatIsCopiedOverTheFolderIsOne() throws IOException {
        Assumptions.assumeTrue(FileEntry.of(key).born() != null, "the file system has no birth times");
        Path mark = folder.resolve(FolderOrigin.FILE);

        Files.write(mark, Files.readAllBytes(mark));
        Files.setLastModifiedTime(mark, FileTime.from(Instant.now().minusSeconds(3_600)));

        assertTrue(origin.isCopy());
    }

    @Test
    void aReusedInodeIsToldByItsBirthTimeIfThereIsOne() {
        Instant then = Instant.parse("2026-03-01T10:00:00Z");
        String mark = new FileEntry("12", then).text();
        FileEntry later = new FileEntry("12", then.plusSeconds(1));

        assertFalse(later.matches(mark));
        assertFalse(later.matches("12 " + then));
        assertTrue(new FileEntry("12", null).matches(mark));
        assertFalse(new FileEntry("13", null).matches(mark));
    }
}
