package io.omerta.node.rent.offer;

import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/** The wire form of a provider's notice. It names the time that is left, since two nodes' clocks differ. */
public final class NoticeNotes {
    public static final String QUESTION = "notice";

    /** What the answer is about. */
    public static final String HEARD = "noticed";

    private static final long SECONDS_MAX = 366 * 86_400L;

    private NoticeNotes() {}

    /** @param notice empty to withdraw one */
    public static Note question(Hash machine, Optional<Notice> notice, long nowMillis) {
        return write(Note.about(QUESTION).with("machine", machine), notice, nowMillis);
    }

    /** Rounds down, so that the consumer never reckons with time that it does not have. */
    public static Note write(Note note, Optional<Notice> notice, long nowMillis) {
        return notice.map(given -> note.with("reason", given.reason().word())
                        .with("ends_in_seconds", Math.max(0, given.endMillis() - nowMillis) / 1_000))
                .orElse(note);
    }

    /** A notice for people. */
    public static String text(String id, Notice notice, long nowMillis) {
        return "the VM " + id + " ends in " + QueuePlace.span(notice.secondsLeft(nowMillis)) + ", because "
                + notice.reason().meaning() + (notice.isUrgent() ? "" : "; release it sooner if you can");
    }

    public static Optional<Notice> read(Note note, long nowMillis) {
        long seconds = Math.max(0, Math.min(SECONDS_MAX, note.number("ends_in_seconds")));
        return Optional.of(note.text("reason"))
                .filter(word -> !word.isEmpty())
                .map(word -> new Notice(Notice.Reason.of(word), nowMillis + seconds * 1_000));
    }
}
