package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTitleTest {
    @TempDir
    private Path folder;

    @Test
    void theTitleIsReadWithoutTheFilesThatAreNamed() throws IOException {
        assertEquals(Optional.of(new FileTitle("a: b", false)), of("title: 'a: b'\nplugins: [missing.jar]\n"));
        assertEquals(Optional.of(new FileTitle("all", true)), of("title: all\nsuite: [missing.yaml]\n"));
    }

    @Test
    void otherFilesHaveNone() throws IOException {
        assertEquals(Optional.empty(), of("name: untitled\n"));
        assertEquals(Optional.empty(), of("title: [unclosed\n"));
    }

    private Optional<FileTitle> of(String text) throws IOException {
        return FileTitle.of(Files.writeString(folder.resolve("file.yaml"), text));
    }
}
