package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

public class BaseLimitTest {
    @Test
    void membersReadTheLargestBaseAndALargerOneIsRefused() {
        int most = accountsMax();

        BaseDocument largest = base(most);
        String message = assertThrows(
                        IllegalArgumentException.class, () -> base(most + 1).network(new Sha256Hasher()))
                .getMessage();

        assertEquals(
                Optional.of(largest),
                MigrationFiles.parse(largest.bytes().toByteArray(), largest.id(new Sha256Hasher())));
        assertTrue(message.contains("at most 1048576"), message);
    }

    public static int accountsMax() {
        int rowBytes = (base(2_000).bytes().length() - base(1_000).bytes().length()) / 1_000;
        return 1_000 + (BaseDocument.BYTES_MAX - base(1_000).bytes().length()) / rowBytes;
    }

    public static BaseDocument base(int accounts) {
        List<BaseDocument.Row> rows = IntStream.range(0, accounts)
                .mapToObj(i -> ByteBuffer.allocate(PeerId.BYTES).putInt(i).array())
                .map(bytes -> new BaseDocument.Row(PeerId.of(bytes), Hash.of(bytes), 1, 0, 0, 0))
                .toList();
        return new BaseDocument(rows.get(0).account(), 0, 14, rows, List.of());
    }
}
