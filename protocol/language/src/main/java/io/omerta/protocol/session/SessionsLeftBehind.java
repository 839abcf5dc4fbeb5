package io.omerta.protocol.session;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The journal of a {@link SessionHost} that has lost its end, as that of a backup that was put back. The node may have said
 * more in its sessions than it remembers, and would say it otherwise the second time, so it takes up none of them. Its chain is
 * whole again: others have given what was missing.
 */
public final class SessionsLeftBehind {
    /** Beyond this length an entry is not added to, so that it stays far below the limit of an entry. */
    private static final int ENTRY_BYTES = 1 << 18;

    /** Sessions that one entry names, for the same reason: a node has had any number of them. */
    private static final int ENTRY_SESSIONS = 2_048;

    private final List<byte[]> entries = new ArrayList<>();
    private final List<Remainder.Appended> blocks = new ArrayList<>();
    private int bytes;

    private SessionsLeftBehind() {}

    /**
     * A journal from which the chain alone is restored, and which sessions are over.
     *
     * @param setup with which the host was made
     * @param later blocks of the node's chain that follow those of the journal
     * @param mayBeginAgain roles whose signatures are guarded outside their session
     * @throws IllegalArgumentException if the journal was written by another version of the program
     */
    public static List<byte[]> journal(
            SessionHost.Setup setup, List<byte[]> journal, List<Block> later, Predicate<SessionKey> mayBeginAgain) {
        SessionHost host = new SessionHost(setup, SessionObserver.none());
        SessionsLeftBehind rest = new SessionsLeftBehind();
        Set<SessionKey> over = new LinkedHashSet<>();
        for (byte[] entry : journal) {
            Turn turn = host.replay(entry);
            Remainder earlier = Remainder.parse(entry);
            if (HeldBlock.parse(entry) != null) {
                if (!rest.blocks.isEmpty()) {
                    rest.end(host, List.of());
                }
                rest.entries.add(entry);
            } else if (earlier == null) {
                turn.appended.forEach(body -> rest.add(host, turn.nowMillis(), body));
            } else {
                earlier.blocks().forEach(block -> rest.add(host, block.nowMillis(), block.body()));
                over.addAll(earlier.ended());
            }
            over.addAll(turn.touched);
        }
        later.forEach(block -> rest.add(host, block.timeMillis(), block.body()));
        List<SessionKey> left = over.stream().filter(mayBeginAgain.negate()).toList();
        while (left.size() > ENTRY_SESSIONS) {
            rest.end(host, left.subList(0, ENTRY_SESSIONS));
            left = left.subList(ENTRY_SESSIONS, left.size());
        }
        rest.end(host, left);
        return rest.entries;
    }

    private void add(SessionHost host, long nowMillis, Struct body) {
        blocks.add(new Remainder.Appended(nowMillis, body));
        bytes += body.encodedBytes();
        if (bytes > ENTRY_BYTES) {
            end(host, List.of());
        }
    }

    private void end(SessionHost host, List<SessionKey> over) {
        entries.add(new Remainder(host.numbers(), blocks, over).encode());
        blocks.clear();
        bytes = 0;
    }
}
