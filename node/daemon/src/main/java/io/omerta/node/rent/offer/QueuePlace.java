package io.omerta.node.rent.offer;

import io.omerta.protocol.wire.Value;
import java.util.Optional;

/**
 * A provider's answer to a consumer that waits for a VM.
 *
 * @param position 1 for the next one
 * @param isOwnUse whether another member's VM ends, or has ended, because the provider's owner waits
 * @param turnSeconds how long a VM runs before it is asked to make room
 * @param noticeSeconds how long it may then go on
 */
public record QueuePlace(long position, boolean isOwnUse, long turnSeconds, long noticeSeconds) {
    public static final String QUESTION = "wait";

    /** In the question: the consumer waits only if it comes first as the owner. */
    public static final String ONLY_FIRST = "only_first";

    private static final String ANSWER = "waiting";

    public Note toNote() {
        return Note.about(ANSWER)
                .with("position", position)
                .with("own_use", new Value.Bool(isOwnUse))
                .with("turn_seconds", turnSeconds)
                .with("notice_seconds", noticeSeconds);
    }

    /** Empty for a refusal. */
    public static Optional<QueuePlace> of(Note answer) {
        return answer.about().equals(ANSWER)
                ? Optional.of(new QueuePlace(
                        answer.number("position"),
                        answer.truth("own_use"),
                        answer.number("turn_seconds"),
                        answer.number("notice_seconds")))
                : Optional.empty();
    }

    /** Why the consumer waits, for how long, and who can end that. It changes only with the position. */
    public String text() {
        return isOwnUse
                ? "waiting up to " + span(noticeSeconds)
                        + " for another member's VM to end, since this computer's owner comes first (machines.owner_first)"
                : "waiting for a turn, as number " + position + " in the provider's queue: a VM there runs for "
                        + span(turnSeconds) + ", then ends with its task or within " + span(noticeSeconds)
                        + ". The provider's owner can end one sooner, with \"omerta node pause --now\" and \"resume\"";
    }

    /** A length of time for people, in the largest unit that leaves a number of 2 or more. */
    public static String span(long seconds) {
        return seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }
}
