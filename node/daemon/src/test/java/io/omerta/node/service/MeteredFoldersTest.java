package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A start takes the inputs of its journal again, by the rules of today. If a change of a transaction makes other blocks of them, the
 * neighbours know another history, and the node cannot run.
 */
class MeteredFoldersTest {

    @ParameterizedTest
    @CsvSource({
        "consumer, 11, 807f0a8506be7f9fd08aad7bf02591d8de63e2d3ab0ec4d6c53afbbbe4eb8ffa",
        "provider, 10, 9a73d5ba29a286e6e62d4034ece9a16adfe076e1f2d130958a201bace6319fbd",
        "meter, 9, efa0dd3c779202ba68b5dddae089e160b089813c146b399d2cf91313af90a042"
    })
    void theChainIsTheOneThatTheEarlierProgramHad(String name, long height, String head, @TempDir Path temporary)
            throws IOException {
        StoredFolders.unpack("metered", temporary);

        try (RunningNode node = StoredFolders.start(new NodeFolder(temporary.resolve(name)))) {
            assertEquals(
                    head,
                    Objects.requireNonNull(node.look(Peer::chain).hashAt(height))
                            .toHex());
        }
    }
}
