package io.omerta.node.neighbours;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.service.StoredFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TermsSummaryTest {
    @Test
    void aDamagedSummaryOfTermsNeverThrows(@TempDir Path root) throws IOException {
        StoredFolders.unpack("release-0.5", root);
        NodeFolder folder = new NodeFolder(root.resolve("v2/cat"));
        TermsSummary own = TermsSummary.of(folder.networkTerms());
        assertEquals(Optional.of(own), TermsSummary.decode(own.encode()));
        Random random = new Random(74);
        for (int trial = 0; trial < 2_000; trial++) {
            byte[] bytes = own.encode();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertDoesNotThrow(() -> TermsDifference.between(own, TermsSummary.decode(bytes), "lab"));
        }
    }
}
