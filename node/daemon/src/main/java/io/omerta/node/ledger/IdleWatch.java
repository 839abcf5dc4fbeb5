package io.omerta.node.ledger;

import io.omerta.node.database.DiskStore;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.Recurring;
import io.omerta.node.ops.NodeRefusedException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Does what follows a change of journal or history, and nothing while neither changes, so that the disk of an idle node can sleep. */
public final class IdleWatch {
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final NodeFolder folder;
    private final Runnable freeMemory;
    private List<Long> writtenMillis = List.of();
    private boolean wasBusy;

    /** @param freeMemory is run once, when the node has come to rest */
    public IdleWatch(NodeFolder folder, Runnable freeMemory) {
        this.folder = folder;
        this.freeMemory = freeMemory;
    }

    /** A folder that is a copy must be {@linkplain io.omerta.node.folder.FolderOrigin#doubt doubted} first. */
    public Recurring start() {
        return new Recurring("idle", PERIOD, PERIOD, this::step);
    }

    void step() {
        List<Long> now = Stream.of(folder.journal(), DiskStore.markIn(folder.root()))
                .map(file -> file.toFile().lastModified())
                .toList();
        if (!now.equals(writtenMillis)) {
            wasBusy = true;
            try {
                folder.origin().renew();
                writtenMillis = now;
            } catch (NodeRefusedException e) {
                // The old mark stays valid, and the journal reports a failing disk.
            }
        } else if (wasBusy) {
            wasBusy = false;
            freeMemory.run();
        }
    }
}
