package io.omerta.node.transfer;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The messages for one peer that are of one kind and of similar length. They are sent one after the other: were all sent at once,
 * none would arrive before the last, and on a slow path none in time.
 */
final class Lane {
    /** The longest message of each class but the last: a signal, a message of a session, a stream's data. */
    private static final int[] CLASS_BYTES = {320, 5 << 10, 80 << 10};

    /** A lane may hold so much however full the others are. */
    private static final int OWN_BYTES = 128 << 10;

    private static final int OWN_MESSAGES = 64;

    private final int kind;
    private final int lengthClass;

    /** Each of the two has its oldest first, and all that are begun are older than those that wait. */
    private final Deque<Outgoing> begun = new ArrayDeque<>(1);

    private final Deque<Outgoing> waiting = new ArrayDeque<>(1);
    private int bytes;

    /** For messages of a kind that are about so long. */
    Lane(int kind, int length) {
        this.kind = kind;
        this.lengthClass = classOf(length);
    }

    private static int classOf(int length) {
        int found = 0;
        while (found < CLASS_BYTES.length && length > CLASS_BYTES[found]) {
            found++;
        }
        return found;
    }

    boolean isFor(int otherKind, int length) {
        return kind == otherKind && lengthClass == classOf(length);
    }

    boolean isForLongest() {
        return lengthClass == CLASS_BYTES.length;
    }

    boolean isEmpty() {
        return begun.isEmpty() && waiting.isEmpty();
    }

    boolean hasRoomOfItsOwn(int length) {
        return bytes + length <= OWN_BYTES && begun.size() + waiting.size() < OWN_MESSAGES;
    }

    void add(Outgoing message) {
        waiting.addLast(message);
        bytes += message.content.length;
    }

    @Nullable
    Outgoing oldest() {
        return begun.isEmpty() ? waiting.peekFirst() : begun.peekFirst();
    }

    /** The message of which some pieces were sent, and others never. */
    @Nullable
    Outgoing halfSent() {
        Outgoing last = begun.peekLast();
        return last == null || last.isWhollySent() ? null : last;
    }

    @Nullable
    Outgoing firstWaiting() {
        return waiting.peekFirst();
    }

    /** Begins {@link #firstWaiting}. */
    void begin(long number) {
        begun.addLast(waiting.removeFirst());
        begun.getLast().begin(number);
    }

    /** Lets {@link #halfSent} wait again. */
    void takeBack() {
        waiting.addFirst(begun.removeLast());
    }

    void remove(Outgoing message) {
        if (begun.remove(message) || waiting.remove(message)) {
            bytes -= message.content.length;
        }
    }
}
