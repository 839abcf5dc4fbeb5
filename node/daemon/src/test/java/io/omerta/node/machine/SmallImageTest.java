package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallImageTest {
    @TempDir
    private Path folder;

    private boolean isOfAnotherVersion(Path initramfs) throws IOException {
        ImageStore store = new ImageStore(folder.resolve("images"));
        Image.Part kernel = store.add(Image.Role.KERNEL, Files.write(folder.resolve("kernel"), new byte[1]));
        return SmallImage.isOfAnotherVersion(
                store, new Image(List.of(kernel, store.add(Image.Role.INITRAMFS, initramfs))));
    }

    private static String script(String name) throws IOException {
        try (InputStream in = SmallImage.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Path startingWith(String init) throws IOException {
        return startingWith(init, script("nohup"));
    }

    private Path startingWith(String init, String nohup) throws IOException {
        Path file = folder.resolve("initramfs");
        try (Initramfs archive = new Initramfs(new GZIPOutputStream(Files.newOutputStream(file)))) {
            archive.file("init", init.getBytes(StandardCharsets.UTF_8), true);
            archive.file("bin/nohup", nohup.getBytes(StandardCharsets.UTF_8), true);
            archive.file("bin/enter", script("enter").getBytes(StandardCharsets.UTF_8), true);
            archive.file("bin/inventory", script("inventory").getBytes(StandardCharsets.UTF_8), true);
            archive.file("usr/bin/wget", script("wget").getBytes(StandardCharsets.UTF_8), true);
        }
        return file;
    }

    @Test
    void onlyASmallImageThatStartsOtherwiseIsOfAnotherVersion() throws IOException {
        String init = script("init");

        assertTrue(isOfAnotherVersion(startingWith(init.replace("ln -s fd/1 /dev/stdout\n", ""))));
        assertTrue(isOfAnotherVersion(startingWith(init, "")));
        assertFalse(isOfAnotherVersion(startingWith(init)));
        assertFalse(isOfAnotherVersion(startingWith("#!/bin/sh\nexec /sbin/init\n")));
        assertFalse(isOfAnotherVersion(Files.writeString(folder.resolve("other"), "packed in another way")));
    }
}
