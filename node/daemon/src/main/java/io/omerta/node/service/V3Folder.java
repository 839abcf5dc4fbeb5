package io.omerta.node.service;

import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.peer.v3.V3Setup;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import java.io.IOException;

/** Opens what a node of protocol v3 keeps besides its journal. */
final class V3Folder {
    private final RunningNode.Start start;

    V3Folder(RunningNode.Start start) {
        this.start = start;
    }

    /** The ports of the acting peer, with its store. */
    LivePeer.Ports open(LedgerServices.Launch launch) throws IOException {
        NodeFolder folder = start.folder();
        Store store = new HeapStore();
        if (folder.origin().isCopy()) {
            start.log().warn("this folder was copied or restored: the node fetches what it has missed");
            V3Setup.markRestored(store, launch.self().believedMicros().keySet());
            Journal journal = launch.ports().journal();
            journal.replace(launch.self().restored(journal.readAll()));
        }
        folder.origin().settle();
        return launch.ports().with(store);
    }
}
