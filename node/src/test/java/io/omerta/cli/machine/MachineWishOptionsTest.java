package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.node.folder.NodeFolder;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class MachineWishOptionsTest {
    @TempDir
    private Path folder;

    private long seconds(String... arguments) {
        return CommandLine.populateCommand(new MachineWishOptions(), arguments)
                .command(new NodeFolder(folder), warning -> {})
                .seconds();
    }

    @Test
    void aMachineIsRentedForAnHourOrAsOneOfTwoOptionsSays() {
        assertEquals(3600, seconds());
        assertEquals(1800, seconds("--time", "30min"));
        assertEquals(7200, seconds("--hours", "2"));
        assertThrows(InvalidInputException.class, () -> seconds("--hours", "2", "--time", "1h"));
        assertThrows(InvalidInputException.class, () -> seconds("--hours", "0"));
    }

    @Test
    void userDataComesAsLinuxReadsItHoweverItWasSaved() throws IOException {
        Path file = Files.writeString(folder.resolve("setup"), "\uFEFF#!/bin/sh\r\ntouch done\r\n");
        assertEquals("#!/bin/sh\ntouch done\n", MachineWishOptions.userData(file));
    }
}
