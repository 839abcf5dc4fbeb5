package io.omerta.node.container;

import static io.omerta.node.container.TestImage.assertRefused;
import static io.omerta.node.container.TestImage.tar;
import static io.omerta.node.container.TestImage.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerImageTest {
    @TempDir
    private Path folder;

    private static String files(Path saved) throws IOException {
        try (ContainerArchive archive = new ContainerArchive(saved)) {
            return TestImage.files(archive.image());
        }
    }

    private String merged(String lower, String upper) throws IOException {
        return files(new TestImage(Map.of(), "", tar(lower.split(" ")), tar(upper.split(" "))).layout(folder));
    }

    @ParameterizedTest
    @CsvSource({
        "c/m=1 e&c/m, .wh.c=, e=1",
        "a=1 b&a c&b, a=2, a=2 b=1 c&b",
        "z=1, a&/z, a=1 z&a",
        "u/l/ l>u/l, l/x=1, l>u/l u/ u/l/ u/l/x=1",
        "d/l>/u, d/l/x=1, d/ d/l>/u u/ u/x=1",
        "l>../../.., l/x=1, l>../../.. x=1",
        "u/x=1 l>u, l/.wh.x=, l>u u/",
        "u/ l>u, l/ l/x=1, l/ l/x=1 u/",
        "d/s/old=1 d/x=1, d/s/new=2 d/.wh..wh..opq=, d/ d/s/ d/s/new=2",
        "a=1, a=2 .wh.a= none/.wh.x=, a=2",
        "d/x=1, d=2 d/.wh.x=, d=2",
        ".wh..wh.plnk/7=1 a&.wh..wh.plnk/7, ./ /b=2, a=1 b=2"
    })
    void layersMerge(String lower, String upper, String expected) throws IOException {
        assertEquals(expected, merged(lower, upper));
    }

    @ParameterizedTest
    @CsvSource({
        "d/../../x=1, leaves the image",
        "l&../a, leaves the image",
        "l&none, not a file of the image",
        "l>l l/x=1, 40 symbolic links",
        "a/x=1, is not a folder"
    })
    void impossiblePathsAreRefused(String upper, String reason) {
        assertRefused(reason, () -> merged("a=1", upper));
    }

    private static byte[] legacyArchive(String compression) throws IOException {
        TestImage image = new TestImage(Map.of(), "", tar("a=first"), tar("a=2", "b=2"), tar("a=first"), new byte[0]);
        return tar(
                "manifest.json=[{\"Config\": \"c\", \"Layers\": [\"1/l\", \"2/l\", \"3/l\", \"4/l\"]}]",
                "./c=" + text(image.config),
                "1/l=" + text(TestImage.compressed(compression, image.layers.get(0))),
                "x=" + text(image.layers.get(1)),
                "2/l&x",
                "3/l>../1/l",
                "4/l=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "gz", "zstd", "bzip2", "xz"})
    void archivesAndLayersMayBeCompressedLinkedOrEmpty(String compression) throws IOException {
        assertEquals(
                "a=first b=2",
                files(Files.write(
                        folder.resolve("saved"), TestImage.compressed(compression, legacyArchive(compression)))));
    }

    @Test
    void aLayerMayEndWithItsLastFile() throws IOException {
        assertEquals("a=1", files(new TestImage(Map.of(), "gz", Arrays.copyOf(tar("a=1"), 513)).layout(folder)));
    }

    @Test
    void theDirFormatOfSkopeoIsRead() throws IOException {
        TestImage image = new TestImage(Map.of(), "gz", tar("a=1"));
        Path blobs = image.layout(folder).resolve("blobs/sha256");
        Files.write(
                blobs.resolve("manifest.json"),
                image.blobs.get(image.manifest.get("digest").toString()));
        assertEquals("a=1", files(blobs));
    }

    @Test
    void aDamagedArchiveIsRefusedOrGivesTheSameFiles() throws IOException {
        byte[] sound = legacyArchive("gz");
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 300; i++) {
            byte[] damaged = Arrays.copyOf(sound, i % 5 == 0 ? 1 + random.nextInt(sound.length) : sound.length);
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertEquals("a=first b=2", files(Files.write(folder.resolve("saved"), damaged)));
            } catch (IOException e) {
                refused++;
            }
        }
        assertTrue(refused > 100, "refused " + refused);
    }

    @Test
    void thePlatformIsSelectedBySystemArchitectureAndVariant() throws IOException {
        TestImage image = new TestImage(Map.of(), "gz", tar("a=1"));
        Path index = image.layout(folder).resolve("index.json");
        Files.write(
                index, image.index("windows/amd64", "linux/arm64", "linux/amd64/v3", "linux/amd64", "unknown/unknown"));
        assertEquals("a=1", files(folder));
        Files.write(index, image.index("windows/amd64", "linux/arm64", "unknown/unknown"));
        assertRefused("it is for windows/amd64, linux/arm64, and", () -> files(folder));
    }

    @Test
    void aFolderCannotReferToFilesOutsideIt() throws IOException {
        Path index = new TestImage(Map.of(), "", tar("a=1"))
                .layout(folder.resolve("image"))
                .resolve("index.json");
        Files.createSymbolicLink(index, Files.move(index, folder.resolve("outside")));
        assertRefused("leaves the image", () -> files(folder.resolve("image")));
    }

    private static String settings(String user) throws IOException {
        return GuestSettings.script(
                Blob.JSON.valueToTree(Map.of("User", user)), "web:x:33:34::/srv:/bin/false\n", "staff:x:50:\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0, 0, /root",
        "web, 33, 34, /srv",
        "33, 33, 34, /srv",
        "web:staff, 33, 50, /srv",
        "77, 77, 0, /",
        "77:78, 77, 78, /"
    })
    void usersResolveByNameOrNumber(String user, int uid, int gid, String home) throws IOException {
        assertTrue(
                settings(user)
                        .lines()
                        .toList()
                        .containsAll(List.of("uid='" + uid + "'", "gid='" + gid + "'", "home='" + home + "'")),
                settings(user));
    }

    @Test
    void unknownUsersAndGroupsAreRefused() {
        assertRefused("/etc/passwd", () -> settings("nemo"));
        assertRefused("/etc/group", () -> settings("web:nemo"));
    }

    @ParameterizedTest
    @CsvSource({
        "'',,, e c",
        "'', x,, x",
        "r,,, e c",
        "r, x,, e x",
        "r, x, '', x",
        "r,, p, p",
        "'', x, p, p x",
        "r,, '', none"
    })
    void aCommandBypassesTheEntrypointOnlyOfAnArchive(
            String source, @Nullable String command, @Nullable String program, String line) {
        assertEquals(
                line,
                new ContainerStart(source, List.of("e"), List.of("c"))
                        .line(command, program)
                        .orElse("none")
                        .replace("'", ""));
    }
}
