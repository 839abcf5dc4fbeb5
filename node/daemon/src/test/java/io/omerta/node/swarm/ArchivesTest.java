package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchivesTest {
    @TempDir
    Path folder;

    private Path archive(String name, char kind, String target) throws IOException {
        Path file = folder.resolve("a.tar");
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            TarArchiveEntry entry = new TarArchiveEntry(name, (byte) kind, true);
            entry.setLinkName(target);
            // A long name is written by hand: the library takes minutes to write one of this size.
            byte[] content = "x".repeat(kind == 'L' ? 200_000 : 0).getBytes(StandardCharsets.UTF_8);
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "../x,0,'',leaves",
        "HERE/x,0,'',leaves",
        "x,1,../a.tar,leaves",
        "x,2,..,not a plain",
        "x,6,'',not a plain",
        ".,0,'',not a plain",
        "x,L,'',too long"
    })
    void nothingLeavesATasksFolder(String name, char kind, String target, String why) throws IOException {
        Path archive = archive(name.replace("HERE", folder.toString()), kind, target);
        Path out = folder.resolve("out");
        String said = assertThrows(IOException.class, () -> OutputArchive.unpack(archive, out, 1 << 20))
                .getMessage();
        assertTrue(said.contains(why), said);
        assertEquals(List.of(archive, out), JobFolder.content(folder));
        assertEquals(List.of(), JobFolder.content(out));
    }

    @Test
    void theSameInputsGiveTheSameBytesWheneverTheyArePacked() throws IOException {
        Path data = Files.createDirectories(folder.resolve("data"));
        FileTime written = FileTime.fromMillis(1_700_000_000_000L);
        Files.setLastModifiedTime(Files.writeString(data.resolve("n".repeat(120)), "1"), written);
        Files.createSymbolicLink(data.resolve("link"), Path.of("n".repeat(120)));
        InputArchive.write(folder.resolve("1.tar"), folder, List.of("data"), List.of("*.log"), List.of());
        Files.writeString(data.resolve("a.log"), "");
        InputArchive.write(folder.resolve("2.tar"), folder, List.of("data"), List.of("*.log"), List.of());

        assertEquals(-1, Files.mismatch(folder.resolve("1.tar"), folder.resolve("2.tar")));
        try (var tar = InputArchive.open(folder.resolve("2.tar"))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                assertEquals(written, entry.getLastModifiedTime(), entry.getName());
            }
        }
    }

    @Test
    void inputsKeepTheirPathsWithoutWhatIsExcluded() throws IOException {
        String deep = "d".repeat(120) + "/kept";
        for (String name : List.of(deep, "src/a.log", "src/raw/b", "node/key")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
        Path archive = folder.resolve("a.tar");
        InputArchive.write(
                archive, folder, List.of(".", deep), List.of("*.log", "src/raw/"), List.of(folder.resolve("node")));
        OutputArchive.unpack(archive, folder.resolve("out"), 1_000);
        try (Stream<Path> files = Files.walk(folder.resolve("out/files"))) {
            assertEquals(
                    List.of(folder.resolve("out/files/" + deep)),
                    files.filter(Files::isRegularFile).toList());
        }
        assertThrows(IOException.class, () -> OutputArchive.unpack(archive, folder.resolve("small"), 100));
    }

    @Test
    void archivesInARowGiveOnlyWholeFilesWhereverTheyAreCut() throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int blockBytes : new int[] {512, 10_240, 1024}) {
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(stream, blockBytes)) {
                TarArchiveEntry entry = new TarArchiveEntry("f" + blockBytes);
                entry.setSize(3_000);
                tar.putArchiveEntry(entry);
                tar.write(new byte[3_000]);
                tar.closeArchiveEntry();
            }
        }
        Random random = new Random(1);
        for (int i = 0; i < 30; i++) {
            Path out = folder.resolve("out" + i);
            new OutputArchive(out, 9_000, 9_000)
                    .read(new ByteArrayInputStream(
                            stream.toByteArray(), 0, i == 0 ? stream.size() : random.nextInt(stream.size())));
            for (Path file : JobFolder.content(out)) {
                assertEquals(3_000, Files.size(file));
            }
        }
        assertEquals(3, JobFolder.content(folder.resolve("out0")).size());
        assertThrows(TaskScript.KeepingException.class, () -> new OutputArchive(folder.resolve("full"), 9_000, 8_999)
                .read(new ByteArrayInputStream(stream.toByteArray())));
    }
}
