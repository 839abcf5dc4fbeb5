package io.omerta.node.migration;

import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** How a base travels between neighbours. Its id is its hash, so it may come from anybody. */
final class BasePages {
    /** The start of a request; the offset of a page follows in 4 bytes. */
    private static final String TOPIC = "omerta base";

    private static final int PAGE_BYTES = 32 << 10;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private BasePages() {}

    static void serve(UdpMesh mesh, BaseDocument base) {
        byte[] bytes = base.bytes().toByteArray();
        mesh.onRequest(TOPIC, (from, content, answer) -> {
            int offset =
                    content.length == Integer.BYTES ? ByteBuffer.wrap(content).getInt() : -1;
            if (offset >= 0 && offset <= bytes.length) {
                answer.accept(Arrays.copyOfRange(bytes, offset, Math.min(bytes.length, offset + PAGE_BYTES)));
            }
        });
    }

    /** Empty if the neighbour does not answer, or has another base or none. */
    static Optional<BaseDocument> fetch(UdpMesh mesh, PeerId neighbour, Hash id) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            byte[] page;
            do {
                byte[] offset =
                        ByteBuffer.allocate(Integer.BYTES).putInt(bytes.size()).array();
                page = mesh.request(neighbour, TOPIC, offset, PATIENCE).join();
                bytes.writeBytes(page);
            } while (page.length == PAGE_BYTES && bytes.size() < BaseDocument.BYTES_MAX);
        } catch (CompletionException silence) {
            return Optional.empty();
        }
        return MigrationFiles.parse(bytes.toByteArray(), id);
    }
}
