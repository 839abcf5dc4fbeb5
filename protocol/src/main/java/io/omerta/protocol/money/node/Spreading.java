package io.omerta.protocol.money.node;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.gossip.SetComparison;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.node.HeldStatements.Held;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Passes statements on. News is announced to all neighbours by marks, and whoever lacks it asks one of them, and the others if
 * nothing comes; a pair that proves somebody a liar goes to all at once. What was missed is found by comparing with neighbours.
 */
final class Spreading {
    /** Statements that were heard of late, for those who ask. */
    private static final int NEWS_MAX = 16_384;

    /** After so long another neighbour is asked. */
    private static final long ANSWER_MILLIS = 5_000;

    /** Of each of up to a thousand neighbours; what has no place is left to comparisons. */
    private static final int OFFERED_MAX = 128;

    private final HeldStatements held;
    private final SetComparison comparison;
    private final SeededSampling draws;
    private final TreeMap<PeerId, Set<Mark>> neighbours = new TreeMap<>();
    private final Map<Mark, byte[]> news = bounded();
    private final Map<Mark, Long> asked = bounded();

    /** What each neighbour has announced while another one was asked for it, and when. That one may never answer. */
    private final Map<PeerId, Map<Mark, Long>> offered = new TreeMap<>();

    private boolean mayHaveNews;

    Spreading(HeldStatements held, SeededSampling draws) {
        this.held = held;
        this.draws = draws;
        this.comparison = new SetComparison(held.marks(), draws);
    }

    private static <T> Map<Mark, T> bounded() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Mark, T> eldest) {
                return size() > NEWS_MAX;
            }
        };
    }

    void join(PeerId neighbour) {
        neighbours.putIfAbsent(neighbour, new LinkedHashSet<>());
    }

    void leave(PeerId neighbour) {
        neighbours.remove(neighbour);
        offered.remove(neighbour);
    }

    boolean isNeighbour(PeerId peer) {
        return neighbours.containsKey(peer);
    }

    /** Whether something waits to be announced. */
    boolean hasNews() {
        mayHaveNews = mayHaveNews && neighbours.values().stream().anyMatch(waiting -> !waiting.isEmpty());
        return mayHaveNews;
    }

    /** A statement is new here. */
    void add(Mark mark, byte[] statement) {
        news.put(mark, statement);
        asked.remove(mark);
        offered.values().forEach(marks -> marks.remove(mark));
        for (Set<Mark> waiting : neighbours.values()) {
            if (waiting.size() < StatementMessage.MARKS_MAX) {
                waiting.add(mark);
                mayHaveNews = true;
            }
        }
    }

    /** Sends statements to all neighbours without being asked. */
    void warn(List<byte[]> statements, long nowMillis, BiConsumer<PeerId, StatementMessage> send) {
        List<ByteString> encoded = statements.stream().map(ByteString::of).toList();
        StatementMessage warning = new StatementMessage(nowMillis, List.of(), List.of(), List.of(), List.of(), encoded);
        neighbours.keySet().forEach(neighbour -> send.accept(neighbour, warning));
    }

    void announce(long nowMillis, BiConsumer<PeerId, StatementMessage> send) {
        neighbours.forEach((neighbour, waiting) -> {
            if (!waiting.isEmpty()) {
                send.accept(
                        neighbour,
                        new StatementMessage(
                                nowMillis, List.copyOf(waiting), List.of(), List.of(), List.of(), List.of()));
                waiting.clear();
            }
        });
    }

    /**
     * Says to all neighbours that this peer is there, compares with one or two of them, and asks for what is overdue.
     *
     * @param weightMicros see {@link MoneyNode#weightMicros}
     */
    void greet(long nowMillis, ToLongFunction<PeerId> weightMicros, BiConsumer<PeerId, Parcel> send) {
        if (neighbours.isEmpty()) {
            return;
        }
        List<PeerId> all = List.copyOf(neighbours.keySet());
        PeerId any = all.get((int) draws.nextBelow(all.size()));
        PeerId believed = believedBeside(any, all, weightMicros);
        Parcel greeting = StatementMessages.greeting(nowMillis);
        for (PeerId peer : all) {
            boolean compares = peer.equals(any) || peer.equals(believed);
            send.accept(peer, compares ? StatementMessage.CODEC.parcel(comparison(nowMillis)) : greeting);
        }
        askForOverdue(nowMillis, send);
    }

    /** Any number of neighbours may be free names. Unless the one that was drawn weighs most, another one is drawn by weight. */
    private PeerId believedBeside(PeerId drawn, List<PeerId> all, ToLongFunction<PeerId> weightMicros) {
        long weight = weightMicros.applyAsLong(drawn);
        if (weight >= MoneySetup.INTRODUCED_MICROS) {
            return drawn;
        }
        long[] weights = all.stream().mapToLong(weightMicros).toArray();
        LongSummaryStatistics together = Arrays.stream(weights).summaryStatistics();
        if (weight == together.getMax()) {
            return drawn;
        }
        int place = 0;
        for (long left = draws.nextBelow(together.getSum()); left >= weights[place]; place++) {
            left -= weights[place];
        }
        return all.get(place);
    }

    private void askForOverdue(long nowMillis, BiConsumer<PeerId, Parcel> send) {
        offered.forEach((peer, marks) -> {
            List<Mark> overdue = marks.entrySet().stream()
                    .filter(offer -> nowMillis - offer.getValue() > ANSWER_MILLIS)
                    .map(Map.Entry::getKey)
                    .toList();
            if (!overdue.isEmpty()) {
                overdue.forEach(marks::remove);
                send.accept(peer, StatementMessage.CODEC.parcel(wish(overdue, nowMillis)));
            }
        });
        offered.values().removeIf(Map::isEmpty);
    }

    static StatementMessage wish(List<Mark> wanted, long nowMillis) {
        return new StatementMessage(nowMillis, List.of(), wanted, List.of(), List.of(), List.of());
    }

    /** Asks all neighbours for locks, however old. */
    void want(List<Hash> locks, long nowMillis, BiConsumer<PeerId, StatementMessage> send) {
        StatementMessage wish = wish(locks.stream().map(Mark::of).toList(), nowMillis);
        neighbours.keySet().forEach(neighbour -> send.accept(neighbour, wish));
    }

    /** The first step of a comparison. */
    StatementMessage comparison(long nowMillis) {
        return new StatementMessage(nowMillis, List.of(), List.of(), List.of(comparison.begin()), List.of(), List.of());
    }

    /** What to answer to a message, whose statements have been heard. */
    StatementMessage answer(PeerId from, StatementMessage message, long nowMillis) {
        List<Mark> wanted = new ArrayList<>();
        for (Mark mark : message.news()) {
            neighbours.getOrDefault(from, new LinkedHashSet<>()).remove(mark);
            if (!news.containsKey(mark) && asks(from, mark, nowMillis)) {
                wanted.add(mark);
            }
        }
        List<ByteString> statements = new ArrayList<>();
        int room = StatementMessage.STATEMENT_BYTES;
        for (Mark mark : message.wanted()) {
            Held lock = held.named(mark);
            byte[] statement = lock == null ? news.get(mark) : lock.statement;
            if (statement != null && room > 0) {
                statements.add(ByteString.of(statement));
                room -= statement.length;
            }
        }
        SetComparison.Step step =
                message.probes().isEmpty() && message.missing().isEmpty()
                        ? new SetComparison.Step(List.of(), List.of(), List.of())
                        : comparison.answer(
                                message.probes(),
                                message.missing(),
                                StatementMessage.PROBES_MAX,
                                StatementMessage.MARKS_MAX,
                                StatementMessage.MARKS_MAX);
        for (Mark mark : step.surplus()) {
            Held about = held.get(mark);
            if (about != null && room > 0) {
                statements.add(ByteString.of(about.statement));
                about.claims.forEach(claim -> statements.add(ByteString.of(claim.statement())));
                room -= about.statement.length * (1 + about.claims.size());
            }
        }
        return new StatementMessage(nowMillis, List.of(), wanted, step.probes(), step.wanted(), statements);
    }

    /** Whether a neighbour is asked at once for what it announces; else it is remembered. */
    private boolean asks(PeerId from, Mark mark, long nowMillis) {
        Long since = asked.get(mark);
        if (since == null || nowMillis - since > ANSWER_MILLIS) {
            asked.put(mark, nowMillis);
            return true;
        }
        Map<Mark, Long> marks = offered.computeIfAbsent(from, first -> new LinkedHashMap<>());
        if (marks.size() < OFFERED_MAX) {
            marks.putIfAbsent(mark, nowMillis);
        }
        return false;
    }
}
