package io.omerta.node.recording;

import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.transaction.ComputePort;
import org.jspecify.annotations.Nullable;

/** Puts a recording between a machine and the ports that tell it something. */
public final class RecordedPorts {
    private final @Nullable Heard heard;

    RecordedPorts(@Nullable Heard heard) {
        this.heard = heard;
    }

    /** Leaves the ports as they are. */
    public static RecordedPorts unrecorded() {
        return new RecordedPorts(null);
    }

    /**
     * An address book that is recorded.
     *
     * @param book is not asked in a replay
     */
    public AddressBook addresses(AddressBook book) {
        return heard == null ? book : new HeardAddresses(heard, book);
    }

    /**
     * Machines that are recorded.
     *
     * @param port is not asked in a replay
     */
    public ComputePort compute(ComputePort port) {
        return heard == null ? port : new HeardCompute(heard, port);
    }
}
