package io.omerta.protocol.session;

import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Shortens the journal of a {@link SessionHost} without changing what is restored from it: of the inputs of sessions that
 * have ended, the blocks alone are left, at their place, because the sessions that go on may have read the chain there.
 *
 * <p>An input that several sessions took is kept whole while one of them goes on; then all inputs of the others are kept
 * too, so that none is restored from a part of them.
 */
public final class JournalCompaction {
    /** Beyond this length a remainder is not added to, so that it stays far below the limit of an entry. */
    private static final int REMAINDER_BYTES = 1 << 18;

    private record Step(byte[] entry, List<SessionKey> touched, Remainder remainder) {}

    private JournalCompaction() {}

    /**
     * A journal from which the same is restored.
     *
     * @param setup with which the host was made
     * @throws IllegalArgumentException if the journal was written by another version of the program
     */
    public static List<byte[]> compacted(SessionHost.Setup setup, List<byte[]> journal) {
        SessionHost host = new SessionHost(setup, SessionObserver.none());
        List<Step> steps = new ArrayList<>();
        for (byte[] entry : journal) {
            Turn turn = host.replay(entry);
            Remainder earlier = Remainder.parse(entry);
            steps.add(new Step(entry, turn.touched, earlier == null ? remainder(turn, host.numbers()) : earlier));
        }
        Set<SessionKey> kept = kept(steps, host.liveSessions());
        dropForgottenSessions(steps, kept, setup.limits().finishedMax());
        return rewritten(steps, kept);
    }

    /** Whether any entry depends on the rules of the transactions. What is left of ended sessions does not. */
    public static boolean hasInputs(List<byte[]> journal) {
        return journal.stream().anyMatch(entry -> HeldBlock.parse(entry) == null && Remainder.parse(entry) == null);
    }

    /** A host remembers only the last ended sessions. Those before the end of the journal and before each kept input suffice. */
    private static void dropForgottenSessions(List<Step> steps, Set<SessionKey> kept, int rememberedMax) {
        int room = rememberedMax;
        for (int i = steps.size() - 1; i >= 0; i--) {
            Step step = steps.get(i);
            Remainder all = step.remainder();
            int ended = all.ended().size();
            if (step.touched().stream().anyMatch(kept::contains)) {
                room = rememberedMax;
            } else if (ended <= room) {
                room -= ended;
            } else {
                Remainder last =
                        new Remainder(all.numbers(), all.blocks(), all.ended().subList(ended - room, ended));
                steps.set(i, new Step(step.entry(), step.touched(), last));
                room = 0;
            }
        }
    }

    private static Remainder remainder(Turn turn, long numbers) {
        List<Remainder.Appended> blocks = new ArrayList<>();
        for (Struct body : turn.appended) {
            blocks.add(new Remainder.Appended(turn.nowMillis(), body));
        }
        return new Remainder(numbers, blocks, turn.ended);
    }

    /** The live sessions, and those that took an input together with one of these. */
    private static Set<SessionKey> kept(List<Step> steps, Set<SessionKey> live) {
        Set<SessionKey> kept = live;
        int before;
        do {
            before = kept.size();
            for (Step step : steps) {
                if (step.touched().stream().anyMatch(kept::contains)) {
                    kept.addAll(step.touched());
                }
            }
        } while (kept.size() > before);
        return kept;
    }

    private static List<byte[]> rewritten(List<Step> steps, Set<SessionKey> kept) {
        List<byte[]> entries = new ArrayList<>();
        List<Remainder> waiting = new ArrayList<>();
        long waitingBytes = 0;
        for (Step step : steps) {
            boolean isKept = step.touched().stream().anyMatch(kept::contains) || HeldBlock.parse(step.entry()) != null;
            int bytes = isKept ? 0 : step.remainder().contentBytes();
            if (!waiting.isEmpty() && (isKept || waitingBytes + bytes > REMAINDER_BYTES)) {
                entries.add(Remainder.of(waiting).encode());
                waiting.clear();
                waitingBytes = 0;
            }
            if (isKept) {
                entries.add(step.entry());
            } else {
                waiting.add(step.remainder());
                waitingBytes += bytes;
            }
        }
        if (!waiting.isEmpty()) {
            entries.add(Remainder.of(waiting).encode());
        }
        return entries;
    }
}
