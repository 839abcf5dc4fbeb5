package io.omerta.reports.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happened in one replication: messages, steps of machines, and times worth looking at. Mutable, filled in the order of
 * events, and bounded: it holds one stretch of time, which ends when there is no room for a message or a step.
 * Times are nanoseconds from the start of the run, up to 2^51.
 */
public final class Recording {
    /** Messages and steps, each. A page of so many still opens and plays. */
    public static final int EVENTS_MAX = 1_000_000;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final int LOW_BITS = 20;
    private static final int LOW_MASK = (1 << LOW_BITS) - 1;

    /**
     * What is seen of a run before it begins.
     *
     * @param title for people
     * @param subtitle which replication of which run this is
     * @param regions names of regions
     * @param regionKeys their machine names, by which known ones are found on the map
     * @param regionOf the region of each node
     * @param nodes name of each node
     */
    public record Stage(
            String title,
            String subtitle,
            List<String> regions,
            List<String> regionKeys,
            int[] regionOf,
            List<String> nodes) {}

    /**
     * A time, or a stretch of time, that a reader may want to jump to.
     *
     * @param kind "fault" or "violation"
     * @param untilNanos as {@code fromNanos} for a moment
     */
    public record Mark(String kind, String text, long fromNanos, long untilNanos) {}

    /** Whether a node runs. */
    public enum Status {
        UP,
        CRASHED,
        PAUSED
    }

    record StatusChange(long nanos, int node, Status status, String text) {}

    private final List<StatusChange> statusChanges = new ArrayList<>();

    /** The last change of each node before the stretch. */
    private final Map<Integer, StatusChange> earlierStatus = new LinkedHashMap<>();

    private final Stage stage;
    private final List<Mark> marks = new ArrayList<>();
    private final Map<String, Integer> texts = new LinkedHashMap<>();
    private final Stretch stretch;
    private final Contents contents = new Contents();
    private final Milestones allMessages = new Milestones();
    private final Milestones allSteps = new Milestones();
    private long endNanos;

    /** Of the last message or step, kept or not. */
    private long lastNanos;

    /** When something first had no room, be it only what a message said. */
    private long shortFromNanos = Long.MAX_VALUE;

    private boolean isCutOff;

    // Messages in the order in which they arrived or were dropped. Times in microseconds, as two halves.
    private final IntColumn sentHigh = new IntColumn();
    private final IntColumn sentLow = new IntColumn();
    private final IntColumn tookHigh = new IntColumn();
    private final IntColumn tookLow = new IntColumn();
    private final IntColumn from = new IntColumn();
    private final IntColumn to = new IntColumn();
    private final IntColumn kind = new IntColumn();
    private final IntColumn size = new IntColumn();
    private final IntColumn dropped = new IntColumn();

    // Steps of machines.
    private final IntColumn stepHigh = new IntColumn();
    private final IntColumn stepLow = new IntColumn();
    private final IntColumn stepNode = new IntColumn();
    private final IntColumn session = new IntColumn();
    private final IntColumn machine = new IntColumn();
    private final IntColumn cause = new IntColumn();
    private final IntColumn sender = new IntColumn();
    private final IntColumn received = new IntColumn();
    private final IntColumn state = new IntColumn();
    private final IntColumn what = new IntColumn();

    // What steps sent to other machines.
    private final IntColumn sendStep = new IntColumn();
    private final IntColumn sendTo = new IntColumn();
    private final IntColumn sendName = new IntColumn();
    private final IntColumn sendContent = new IntColumn();

    private String warning = "";
    private @Nullable Conflict conflict;

    public Recording(Stage stage) {
        this(stage, Stretch.from(0));
    }

    public Recording(Stage stage, Stretch stretch) {
        this.stage = stage;
        this.stretch = stretch;
    }

    /** Whether a message or step of that time would be kept: texts need be made for no other. */
    public boolean keeps(long nanos) {
        return nanos >= stretch.fromNanos() && messages() < EVENTS_MAX && steps() < EVENTS_MAX;
    }

    /** Whether what one more message says would be kept. */
    public boolean keepsContents() {
        return !contents.isFull();
    }

    /** Counts a step that is not {@link #keeps kept}. */
    public void leaveStepOut(long nanos) {
        admit(allSteps, nanos);
    }

    private boolean admit(Milestones ofItsKind, long nanos) {
        ofItsKind.count(nanos);
        lastNanos = Math.max(lastNanos, nanos);
        boolean isKept = keeps(nanos);
        if (isKept) {
            endNanos = lastNanos;
        }
        isCutOff |= !isKept && nanos >= stretch.fromNanos();
        if (nanos <= stretch.focusNanos()) {
            contents.makeRoom();
        }
        if (isCutOff || contents.isFull()) {
            shortFromNanos = Math.min(shortFromNanos, nanos);
        }
        return isKept;
    }

    /** Whether all that happens up to a time has had room. */
    public boolean reaches(long nanos) {
        return nanos < shortFromNanos;
    }

    /** The stretch by which another recording of the same run holds a time, and three quarters of its room before it. */
    public Stretch around(long nanos) {
        int before = EVENTS_MAX / 4 * 3;
        return new Stretch(Math.max(allMessages.before(nanos, before), allSteps.before(nanos, before)), nanos);
    }

    /**
     * A message came to its end.
     *
     * @param reason why it was dropped, or "" if it arrived
     */
    public void message(long sentNanos, long endNanos, int from, int to, String kind, int sizeBytes, String reason) {
        if (!admit(allMessages, endNanos)) {
            return;
        }
        time(sentNanos, sentHigh, sentLow);
        time(endNanos - sentNanos, tookHigh, tookLow);
        this.from.add(from);
        this.to.add(to);
        this.kind.add(text(kind));
        size.add(sizeBytes);
        dropped.add(reason.isEmpty() ? -1 : text(reason));
    }

    /**
     * A machine took an input.
     *
     * @param session names the session
     * @param machine transaction and role
     * @param cause the input, such as a message's name
     * @param sender node that sent the message, or -1
     * @param content what the message said, or ""
     * @param state in which the machine is then
     * @param what transitions that it took and whatever else came of it, a line each
     * @return number of the step for {@link #sent}; -1 if it is not kept
     */
    public int step(
            long timeNanos,
            int node,
            String session,
            String machine,
            String cause,
            int sender,
            String content,
            String state,
            String what) {
        if (!admit(allSteps, timeNanos)) {
            return -1;
        }
        time(timeNanos, stepHigh, stepLow);
        stepNode.add(node);
        this.session.add(text(session));
        this.machine.add(text(machine));
        this.cause.add(text(cause));
        this.sender.add(sender);
        received.add(contents.add(content));
        this.state.add(text(state));
        this.what.add(text(what));
        return stepNode.size() - 1;
    }

    /** What a step sent to the machine of another node, or of its own. */
    public void sent(int step, int to, String name, String content) {
        if (step >= 0) {
            sendStep.add(step);
            sendTo.add(to);
            sendName.add(text(name));
            sendContent.add(contents.add(content));
        }
    }

    /** @param sentence what a reader has to know before all else */
    public void warn(String sentence) {
        warning = warning.isEmpty() ? sentence : warning + "\n" + sentence;
    }

    /** "" if there is none. */
    public String warning() {
        return warning;
    }

    /**
     * A node has crashed, restarted, paused or resumed.
     *
     * @param text the event, such as "restarts"
     */
    public void status(long nanos, int node, Status status, String text) {
        StatusChange change = new StatusChange(nanos, node, status, text);
        if (nanos < stretch.fromNanos()) {
            earlierStatus.put(node, change);
        } else if (keeps(nanos) && statusChanges.size() < EVENTS_MAX) {
            statusChanges.add(change);
            lastNanos = Math.max(lastNanos, nanos);
            endNanos = lastNanos;
        }
    }

    List<StatusChange> statusChanges() {
        return Stream.concat(earlierStatus.values().stream(), statusChanges.stream())
                .toList();
    }

    /** The page opens on it. */
    public void explain(Conflict found) {
        conflict = found;
    }

    /** Null unless a checker of a history has named operations. */
    public @Nullable Conflict conflict() {
        return conflict;
    }

    public void mark(Mark mark) {
        marks.add(mark);
    }

    private static void time(long nanos, IntColumn high, IntColumn low) {
        long micros = nanos / NANOS_PER_MICRO;
        high.add((int) (micros >>> LOW_BITS));
        low.add((int) (micros & LOW_MASK));
    }

    private int text(String text) {
        return texts.computeIfAbsent(text, any -> texts.size());
    }

    Stage stage() {
        return stage;
    }

    /** A message as it is kept; kind and reason are numbers of {@link #texts}. */
    record Message(long sentMicros, long tookMicros, int from, int to, int kind, int size, int dropped) {}

    int messages() {
        return from.size();
    }

    Message message(int i) {
        return new Message(
                time(sentHigh, sentLow, i),
                time(tookHigh, tookLow, i),
                from.get(i),
                to.get(i),
                kind.get(i),
                size.get(i),
                dropped.get(i));
    }

    /** A step as it is kept; all but its time and node are numbers of {@link #texts}. */
    record Step(long atMicros, int node, int session, int machine, int cause, int state, int what) {}

    int steps() {
        return stepNode.size();
    }

    Step step(int i) {
        return new Step(
                time(stepHigh, stepLow, i),
                stepNode.get(i),
                session.get(i),
                machine.get(i),
                cause.get(i),
                state.get(i),
                what.get(i));
    }

    private static long time(IntColumn high, IntColumn low, int i) {
        return (long) high.get(i) << LOW_BITS | low.get(i);
    }

    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    List<String> texts() {
        return List.copyOf(texts.keySet());
    }

    List<@Nullable String> contents() {
        return contents.texts();
    }

    /** Messages and steps before and after the stretch that it holds. */
    public long leftOut() {
        return allMessages.events() + allSteps.events() - messages() - steps();
    }

    /** Whether the run goes on after {@link #endNanos}. */
    boolean isCutOff() {
        return isCutOff;
    }

    public long fromNanos() {
        return stretch.fromNanos();
    }

    /** Of the last message or step that it holds. */
    public long endNanos() {
        return endNanos;
    }

    /** Of the last message or step of the run. */
    public long lastNanos() {
        return lastNanos;
    }

    /** Every column by its name in the page. */
    Map<String, IntColumn> columns() {
        Map<String, IntColumn> columns = new LinkedHashMap<>();
        columns.put("sentHigh", sentHigh);
        columns.put("sentLow", sentLow);
        columns.put("tookHigh", tookHigh);
        columns.put("tookLow", tookLow);
        columns.put("from", from);
        columns.put("to", to);
        columns.put("kind", kind);
        columns.put("size", size);
        columns.put("dropped", dropped);
        columns.put("stepHigh", stepHigh);
        columns.put("stepLow", stepLow);
        columns.put("stepNode", stepNode);
        columns.put("session", session);
        columns.put("machine", machine);
        columns.put("cause", cause);
        columns.put("sender", sender);
        columns.put("received", received);
        columns.put("state", state);
        columns.put("what", what);
        columns.put("sendStep", sendStep);
        columns.put("sendTo", sendTo);
        columns.put("sendName", sendName);
        columns.put("sendContent", sendContent);
        return columns;
    }
}
