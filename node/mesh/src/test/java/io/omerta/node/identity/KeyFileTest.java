package io.omerta.node.identity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.KeyFile.Kind;
import io.omerta.protocol.wire.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
    private static final byte[] SECRET = new byte[32];
    private static final char[] PASSPHRASE = "correct horse".toCharArray();
    private static final PassphraseSeal CHEAP = new PassphraseSeal(64, 1, ByteString.of(new byte[16]));

    @TempDir
    private Path folder;

    private Path file;

    static {
        Arrays.fill(SECRET, (byte) 0x5a);
    }

    @BeforeEach
    void name() {
        file = folder.resolve("a.key");
    }

    private void create(Kind kind) {
        KeyFile.create(file, kind, SECRET, null, new SecureRandom());
    }

    private String refusal(Kind kind, char[] passphrase) {
        String message = assertThrows(InvalidIdentityException.class, () -> KeyFile.read(file, kind, passphrase))
                .getMessage();
        assertEquals(1, message.lines().count(), message);
        assertTrue(message.startsWith(file.toString()), message);
        assertFalse(message.contains(Base64.getEncoder().encodeToString(SECRET).substring(0, 8)), message);
        return message;
    }

    @Test
    void aSecretIsReadAsItWasWritten() {
        create(Kind.IDENTITY);
        assertArrayEquals(SECRET, KeyFile.read(file, Kind.IDENTITY, null));
        assertFalse(KeyFile.isSealed(file));
    }

    @Test
    void onlyTheOwnerMayReadTheFile() throws IOException {
        create(Kind.IDENTITY);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aFileThatOthersMayReadIsRefused() throws IOException {
        create(Kind.IDENTITY);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        String message = refusal(Kind.IDENTITY, null);
        assertTrue(message.contains("rw-r--r--") && message.contains("chmod 600"), message);
    }

    @Test
    void aKeyIsNeverWrittenOverAnother() throws IOException {
        create(Kind.IDENTITY);
        byte[] before = Files.readAllBytes(file);
        assertThrows(InvalidIdentityException.class, () -> create(Kind.NETWORK));
        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @Test
    void everyTruncationAndEveryChangeOfTheKeyIsNoticed() throws IOException {
        create(Kind.MACHINE);
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length - 2; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            refusal(Kind.MACHINE, null);
        }
        String text = new String(whole, StandardCharsets.UTF_8);
        Files.writeString(file, text.replace("Wlpa", "Wlpb"));
        assertTrue(refusal(Kind.MACHINE, null).contains("damaged"));
    }

    @Test
    void aKeyOfAnotherKindIsRefused() {
        create(Kind.NETWORK);
        assertTrue(refusal(Kind.IDENTITY, null).contains("the key of a network, but that of an identity is needed"));
    }

    @Test
    void aMissingFileIsNamed() {
        assertTrue(refusal(Kind.IDENTITY, null).endsWith("there is no such file"));
    }

    @Test
    void aKeyThatWasSealedWithTheByteOrderMarkOfAFileOpensWithoutIt() {
        KeyFile.create(file, Kind.IDENTITY, SECRET, "\uFEFFcorrect horse".toCharArray(), CHEAP);
        assertArrayEquals(SECRET, KeyFile.read(file, Kind.IDENTITY, PASSPHRASE));
    }

    @Test
    void aSealedKeyOpensWithItsPassphraseAlone() throws IOException {
        KeyFile.create(file, Kind.IDENTITY, SECRET, PASSPHRASE, CHEAP);
        assertTrue(KeyFile.isSealed(file));
        assertFalse(Files.readString(file).contains(Base64.getEncoder().encodeToString(SECRET)));
        assertArrayEquals(SECRET, KeyFile.read(file, Kind.IDENTITY, PASSPHRASE));
        assertTrue(refusal(Kind.IDENTITY, "wrong".toCharArray()).contains("passphrase is wrong"));
        assertTrue(refusal(Kind.IDENTITY, null).contains("give the passphrase"));
    }

    @Test
    void aFileCannotDemandAnyAmountOfMemory() throws IOException {
        KeyFile.create(file, Kind.IDENTITY, SECRET, PASSPHRASE, CHEAP);
        Files.writeString(file, Files.readString(file).replace("\"memory_kib\" : 64", "\"memory_kib\" : 2000000000"));
        assertTrue(refusal(Kind.IDENTITY, PASSPHRASE).contains("how it is encrypted"));
    }

    @Test
    void anIdentityKeepsItsMachineKeyAndMakesANewOneIfItIsGone() throws IOException {
        SecureRandom random = new SecureRandom();
        var peer = IdentityFolder.create(folder, null, random);
        Identity first = IdentityFolder.open(folder, null, random);
        Identity again = IdentityFolder.open(folder, null, random);
        assertEquals(peer, first.peerId());
        assertArrayEquals(first.machineKey().publicKey(), again.machineKey().publicKey());
        Files.delete(folder.resolve("machine.key"));
        Identity moved = IdentityFolder.open(folder, null, random);
        assertEquals(peer, moved.peerId());
        assertFalse(
                Arrays.equals(first.machineKey().publicKey(), moved.machineKey().publicKey()));
    }
}
