package io.omerta.protocol.session;

import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.envelope.ReplayWindow;
import io.omerta.protocol.host.RunningTimers;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.RunningMachine;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One machine of a node with what its host keeps for it: one object, since every input reads both. */
final class Session extends RunningMachine {
    private static final long[] NO_DEADLINES = {};

    /** Room for its timers, which is what a simulation finds when one fires. */
    final class Timers extends RunningTimers {
        Session session() {
            return Session.this;
        }
    }

    // What is its alone stands first: Java's collector moves objects in this order, and so keeps them near.
    final Timers timers = new Timers();
    final ReplayWindow window = new ReplayWindow();

    /** How many messages it has sent, by {@link Program#placeAtSender}. */
    private final int[] sent;

    final SessionKey key;
    final Hash id;

    /** See {@link Mail#route}. */
    final int route;

    final Program.Part part;

    final PeerId self;

    /** Who made the node begin it; the node itself for what its owner or another session began. */
    final PeerId opener;

    /** Whether that is the node itself. */
    final boolean isOwn;

    /** Sees its steps. */
    final SessionObserver.Steps observer;

    /** Whether the reference engine repeats what it does. */
    final boolean isCompared;

    /** Distinguishes it from all others of the node, for the names of timers; negative before its first step. */
    long number = -1;

    /** How often the machine drew random bytes. */
    long draws;

    /** See {@link IdleMessages}. */
    long idleBytes;

    /** A bit for each timer that runs. */
    private long armed;

    /** When they run out by the node's clock, by their numbers; kept only while a journal is taken again. */
    private long[] deadlinesNanos = NO_DEADLINES;

    /** What the table of sessions knows of it. */
    boolean isFiledAsBegun;

    /** How many were filed before it; negative while it is not in the table. */
    long filedAs = -1;

    /** The table that it is in, or null. */
    @Nullable
    SessionTable table;

    /** Whether that table was found to have no other machine in its session and transaction, and has got none since. */
    boolean isOnly;

    /** Whether it takes room that is kept for machines of locks, see {@link LockRoom}. */
    boolean isInLockRoom;

    /** Whether it has written a block, or called another one. */
    boolean hasActed;

    /** The state that the message which began it has led to; empty until then. */
    private String opening = "";

    /** The native function that it called last, and what its node has for that. */
    private @Nullable NativeModel called;

    private NativeLibrary.@Nullable Function function;

    Session(
            SessionKey key,
            Program.Part part,
            PeerId opener,
            PeerId self,
            SessionObserver observer,
            boolean isCompared) {
        super(part.machine());
        this.key = key;
        this.id = key.session();
        this.route = Mail.route(part.program().hashOfId, id);
        this.part = part;
        this.self = self;
        this.opener = opener;
        this.isOwn = opener.equals(self);
        this.observer = observer.stepsOf(key);
        this.isCompared = isCompared;
        this.sent = new int[part.sendable()];
    }

    /** Whether a message is of its session and transaction. */
    boolean isMeantBy(Mail mail) {
        return id.equals(mail.session()) && part.program().id.equals(mail.transaction());
    }

    /** Whether it was begun: until then it is only a place where early messages wait. */
    boolean hasBegun() {
        return !state().initial();
    }

    /** Whether anything of it is remembered: that it is under way, that it has ended, or messages that came too early. */
    boolean isKept() {
        return hasBegun() || hasEnded() || (!isInLockRoom && hasWaiting());
    }

    /** Whether it is filed as under way, and still is. */
    boolean goesOn() {
        return isFiledAsBegun && hasBegun() && !hasEnded();
    }

    void open() {
        opening = state().name();
    }

    /** Whether nothing has come of it since another peer began it, so that little is lost with it. */
    boolean isOnlyOpened() {
        return !isOwn && !isInLockRoom && !hasActed && state().name().equals(opening);
    }

    boolean hasEnded() {
        return state().terminal();
    }

    /** A number not used before for messages of a type. */
    long nextSequence(int message) {
        return Integer.toUnsignedLong(sent[part.program().placeAtSender[message]]++);
    }

    /** @param library that of its node */
    @SuppressWarnings("ReferenceEquality") // an equal one is merely looked up again
    NativeLibrary.Function function(NativeModel model, NativeLibrary library) {
        if (function == null || called != model) {
            function = library.of(model);
            called = model;
        }
        return function;
    }

    void arm(int timer) {
        armed |= 1L << timer;
    }

    /** Forgets a timer; false if it was not armed. */
    boolean disarm(int timer) {
        if (timer < 0 || timer >= Long.SIZE || (armed >>> timer & 1) == 0) {
            return false;
        }
        armed &= ~(1L << timer);
        return true;
    }

    /** In the order of their numbers. */
    void forEachArmed(IntConsumer timer) {
        for (long left = armed; left != 0; left &= left - 1) {
            timer.accept(Long.numberOfTrailingZeros(left));
        }
    }

    void keepDeadline(int timer, long nanos) {
        if (timer >= deadlinesNanos.length) {
            deadlinesNanos = Arrays.copyOf(deadlinesNanos, timer + 1);
        }
        deadlinesNanos[timer] = nanos;
    }

    long deadlineNanos(int timer) {
        return deadlinesNanos[timer];
    }
}
