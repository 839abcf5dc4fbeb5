package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SshKeyTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {0, 36, 200})
    void aKeyThatAPowerCutHasTruncatedIsReplacedOnce(int bytesLeft) throws IOException {
        SshKey lost = SshKey.in(folder);
        Files.write(lost.file(), Arrays.copyOf(Files.readAllBytes(lost.file()), bytesLeft));
        Files.writeString(folder.resolve("id_ed25519.pub"), "");

        SshKey next = SshKey.in(folder);

        assertNotEquals(lost.publicKey(), next.publicKey());
        assertEquals(lost.publicKey().length(), next.publicKey().length());
        assertEquals(next, SshKey.in(folder));
    }

    @Test
    void aCompleteKeyThatOnlyItsOwnerCanOpenStays() throws IOException {
        SshKey key = SshKey.in(folder);
        String encrypted = "-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n";
        Files.writeString(key.file(), encrypted);

        assertEquals(key, SshKey.in(folder));
        assertEquals(encrypted, Files.readString(key.file()));
    }

    @Test
    void aLostPublicKeyIsDerivedSoThatRunningVmsStayReachable() throws IOException {
        SshKey key = SshKey.in(folder);
        Path publicFile = Files.writeString(folder.resolve("id_ed25519.pub"), "");

        assertEquals(key, SshKey.in(folder));
        assertEquals("ssh-ed25519 " + key.publicKey() + "\n", Files.readString(publicFile));
    }
}
