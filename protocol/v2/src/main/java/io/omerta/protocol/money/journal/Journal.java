package io.omerta.protocol.money.journal;

import io.omerta.protocol.money.MoneyEffects;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where the parts of a node record their changes. Nothing is recorded during a replay, which repeats recorded changes. */
public final class Journal {
    private @Nullable MoneyEffects sink;
    private boolean isReplaying;

    public void writeTo(MoneyEffects next) {
        sink = next;
    }

    public void append(JournalEntry entry) {
        if (!isReplaying && sink != null && sink.keepsEntries()) {
            sink.append(EntryCodec.encode(entry));
        }
    }

    /** Decodes entries and applies them in order. An unreadable one is reported and skipped. */
    public void replay(List<byte[]> entries, Consumer<JournalEntry> apply, Runnable onUnreadable) {
        isReplaying = true;
        try {
            for (byte[] entry : entries) {
                EntryCodec.decode(entry).ifPresentOrElse(apply, onUnreadable);
            }
        } finally {
            isReplaying = false;
        }
    }

    public boolean isReplaying() {
        return isReplaying;
    }
}
