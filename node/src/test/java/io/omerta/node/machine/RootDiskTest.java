package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootDiskTest {
    @TempDir
    private Path folder;

    private Path system() throws IOException {
        Path system = folder.resolve("system");
        Files.createDirectories(system.resolve("bin"));
        Files.createDirectories(system.resolve("proc"));
        Files.writeString(system.resolve("bin/sh"), "a shell");
        return system;
    }

    @Test
    void theSameFilesGiveTheSameDiskWithoutWhatARunningSystemHas() throws IOException {
        Guests.program("mksquashfs", "-version", "squashfs-tools");
        Path system = system();
        RootDisk.pack(system, folder.resolve("one"));
        Files.writeString(system.resolve("proc/uptime"), "1 1");
        Files.setLastModifiedTime(system.resolve("proc"), Files.getLastModifiedTime(system.resolve("bin")));
        RootDisk.pack(system, folder.resolve("two"));
        RootDisk.pack(system, folder.resolve("three"));
        assertArrayEquals(Files.readAllBytes(folder.resolve("two")), Files.readAllBytes(folder.resolve("three")));
        assertEquals(Files.size(folder.resolve("one")), Files.size(folder.resolve("two")));
    }

    @Test
    void aLinkToASystemGivesTheDiskOfThatSystem() throws IOException {
        Guests.program("mksquashfs", "-version", "squashfs-tools");
        Path system = system();
        RootDisk.pack(system, folder.resolve("one"));
        RootDisk.pack(Files.createSymbolicLink(folder.resolve("current"), system), folder.resolve("two"));
        assertArrayEquals(Files.readAllBytes(folder.resolve("one")), Files.readAllBytes(folder.resolve("two")));
        assertTrue(RootDisk.isPacked(folder.resolve("one")));
        assertFalse(RootDisk.isPacked(system.resolve("bin/sh")));
    }

    @Test
    void aFolderWithoutAShellIsNoSystem() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        IOException refused = assertThrows(IOException.class, () -> RootDisk.pack(empty, folder.resolve("disk")));
        assertEquals(empty + " is not the root of a Linux system: it has no bin/sh", refused.getMessage());
        assertFalse(Files.exists(folder.resolve("disk")));
    }
}
