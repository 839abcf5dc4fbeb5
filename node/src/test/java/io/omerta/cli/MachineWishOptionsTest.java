package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineWishOptionsTest {
    @Test
    void userDataComesAsLinuxReadsItHoweverItWasSaved(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("setup"), "\uFEFF#!/bin/sh\r\ntouch done\r\n");
        assertEquals("#!/bin/sh\ntouch done\n", MachineWishOptions.userData(file));
    }
}
