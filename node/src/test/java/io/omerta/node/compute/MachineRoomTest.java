package io.omerta.node.compute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineRoomTest {
    @Test
    void machinesAreMadeAgainWhenAFullDiskHasRoomAgain(@TempDir Path disk) throws IOException {
        List<Hash> made = new ArrayList<>();
        Machines machines = new Machines() {
            @Override
            public Running create(Hash session, Path folder) throws IOException {
                made.add(session);
                throw new IOException("it does not boot");
            }

            @Override
            public void remove(Hash session, Path folder) {}
        };
        Hash session = Hash.of(new byte[Hash.BYTES]);
        Guests.require(
                Guests.succeeds("mount", "-t", "tmpfs", "-o", "size=8k", "omerta-test", disk),
                "a small disk needs the right to mount one");
        try (MachineRoom room = new MachineRoom(machines, disk, line -> {})) {
            Path filler = Files.write(disk.resolve("filler"), new byte[4_096]);
            String said;
            do {
                made.clear();
                said = String.valueOf(assertThrows(IOException.class, () -> room.create(session))
                        .getMessage());
            } while (!made.isEmpty());
            assertTrue(said.contains("No space left on device"), said);
            assertThrows(IOException.class, () -> room.remove(session));
            assertEquals(List.of(session), room.present());
            Files.delete(filler);
            room.remove(session);
            assertEquals(List.of(), room.present());
            assertEquals(
                    "it does not boot",
                    assertThrows(IOException.class, () -> room.create(session)).getMessage());
        } finally {
            assertTrue(Guests.succeeds("umount", "-l", disk));
        }
    }
}
