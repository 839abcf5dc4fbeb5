package io.omerta.node.recording;

import io.omerta.node.store.FileJournal;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.wire.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Writes what a machine takes in to a file, up to a length. The file is not synced: after a power failure its end may be
 * missing. If it cannot be written the machine goes on unrecorded.
 */
public final class Recorder implements Closeable {
    /** Marks an entry that is one of the journal which the next step starts with. */
    static final byte JOURNAL_ENTRY = 0;

    private final FileJournal file;
    private final long bytesMax;
    private final Heard heard = Heard.live();
    private boolean full;

    private Recorder(FileJournal file, long bytesMax) {
        this.file = file;
        this.bytesMax = bytesMax;
    }

    /**
     * Begins a recording.
     *
     * @param file new
     * @param bytesMax length after which nothing more is written
     * @throws io.omerta.node.store.JournalException if it cannot be written
     */
    public static Recorder begin(Path file, long bytesMax) {
        return new Recorder(FileJournal.open(file), bytesMax);
    }

    /** Where the machine's ports are to be heard. */
    public RecordedPorts ports() {
        return new RecordedPorts(heard);
    }

    /**
     * A machine that is recorded.
     *
     * @param state of the machine; asked after each input
     */
    public Machine recorded(Machine machine, Supplier<Fingerprint> state) {
        return (nowNanos, input, effects) -> on(machine, state, nowNanos, input, effects);
    }

    private void on(Machine machine, Supplier<Fingerprint> state, long nowNanos, Input input, Effects effects) {
        EffectsDigest digest = new EffectsDigest(effects);
        machine.on(nowNanos, input, digest);
        if (input instanceof Input.Start start) {
            start.journal().forEach(this::writeJournalEntry);
        }
        write(new Step(nowNanos, input, heard.take(), digest.value(), state.get()).encode());
    }

    private void writeJournalEntry(byte[] entry) {
        byte[] marked = new byte[1 + entry.length];
        marked[0] = JOURNAL_ENTRY;
        System.arraycopy(entry, 0, marked, 1, entry.length);
        write(marked);
    }

    private void write(byte[] entry) {
        if (!full) {
            try {
                full = file.bytes() + entry.length > bytesMax;
                if (!full) {
                    file.append(entry);
                }
            } catch (RuntimeException e) {
                full = true;
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
