package io.omerta.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramIdentityTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "io/omerta/Some.class, false",
        "io/omerta/protocol/transaction/v2/00_escrow_lock.omt, false",
        "io/omerta/scenarios/run/dependencies.properties, false",
        "META-INF/services/io.omerta.Kinds, false",
        "META-INF/maven/io.omerta/node/pom.properties, true",
        "io/omerta/cli/build.properties, true"
    })
    void aProgramIsAnotherIfAnyFileIsThatDecidesWhatItDoes(String name, boolean isSame) throws IOException {
        assertEquals(isSame, ofJar(name, "before") == ofJar(name, "after"));
        assertEquals(ofJar(name, "before"), ofFolder(name, "before"));
        assertEquals(ofJar(name, "after"), ofFolder(name, "after"));
    }

    private long ofJar(String name, String content) throws IOException {
        Path jar = folder.resolve("module.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("io/"));
            out.putNextEntry(new ZipEntry(name));
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return ProgramIdentity.checksum(List.of(jar));
    }

    private long ofFolder(String name, String content) throws IOException {
        Path file = folder.resolve("classes").resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
        return ProgramIdentity.checksum(List.of(folder.resolve("classes")));
    }
}
