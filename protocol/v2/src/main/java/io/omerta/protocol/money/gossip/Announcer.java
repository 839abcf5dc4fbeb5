package io.omerta.protocol.money.gossip;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.gossip.Probe;
import io.omerta.protocol.gossip.SetComparison;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.gossip.RecentStatements.Recent;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.HeldStatements;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gossips statements. Every neighbour is told the mark of every statement, at once or with the next greeting (see {@link Urgency}), and
 * requests what it lacks. A conflict is sent to all at once. Set comparisons find what was lost.
 */
final class Announcer {
    /** With so few neighbours laziness saves little, and paths may be long: lines, rings and grids. */
    private static final int FEW_NEIGHBOURS = 4;

    /** While marks wait for greetings the sets differ, and a comparison takes several messages to find nothing new. */
    private static final int COMPARISON_TICKS = 10;

    /** After a sign of loss, sets are compared at so many ticks in a row. */
    private static final int REPAIR_TICKS = 3;

    /** A neighbour that still lacks a lock after so long has no faster source: the link is a bridge. */
    private static final long FLOODED_MILLIS = 10_000;

    private static final long DEPENDS_MILLIS = 1_000L * MoneyTerms.DAY;

    private final HeldStatements held;
    private final SetComparison comparison;
    private final NeighbourDraws draws;
    private final BiConsumer<PeerId, Parcel> out;
    private final Neighbours neighbours = new Neighbours();

    private final RecentStatements recent = new RecentStatements();
    private final Requests requests = new Requests();
    private boolean isAnyDue;
    private boolean hasNewLock;
    private int ticks;
    private int repairTicks;

    /** @param weightMicros see {@link Trust#weightMicros} */
    Announcer(
            HeldStatements held,
            SeededSampling sampling,
            ToLongFunction<PeerId> weightMicros,
            BiConsumer<PeerId, Parcel> out) {
        this.held = held;
        this.comparison = new SetComparison(held.marks(), sampling);
        this.draws = new NeighbourDraws(sampling, weightMicros);
        this.out = out;
    }

    void join(Neighbour neighbour) {
        Neighbour known = neighbours.get(neighbour.peer);
        if (known == null) {
            neighbours.add(neighbour);
        } else {
            // It may have restarted, with another program.
            known.isLazy = false;
            known.hasGap = true;
        }
    }

    void leave(PeerId neighbour) {
        Neighbour left = neighbours.get(neighbour);
        if (left != null) {
            neighbours.remove(neighbour);
            requests.leave(left);
        }
    }

    @Nullable
    Neighbour neighbour(PeerId peer) {
        return neighbours.get(peer);
    }

    /** Whether {@link #announce} has work to do, now or within seconds. */
    boolean hasAnnouncements() {
        isAnyDue = isAnyDue && neighbours.all().stream().anyMatch(neighbour -> neighbour.isDue);
        return isAnyDue || hasNewLock || requests.hasLazyOffer();
    }

    /** Queues the mark of a new statement. */
    void add(LedgerEvent.Addition added, Urgency urgency, long nowMillis) {
        Mark mark = added.statement().mark(added.lock());
        recent.add(mark, added, nowMillis);
        List<Neighbour> announcers = requests.arrived(mark);
        boolean isUrgent = urgency == Urgency.ALL || neighbours.size() <= FEW_NEIGHBOURS;
        for (Neighbour neighbour : neighbours.all()) {
            if (!neighbour.isLazy || !announcers.contains(neighbour)) {
                neighbour.queue(mark, isUrgent, nowMillis);
                isAnyDue |= neighbour.isDue;
                hasNewLock |= urgency == Urgency.SOME && !neighbour.isDue;
            }
        }
    }

    /** Sends statements to all neighbours without being asked. */
    void warn(List<ByteString> statements, long nowMillis) {
        sendToAll(new StatementMessage(nowMillis, List.of(), List.of(), List.of(), List.of(), statements));
    }

    /** Asks all neighbours for locks, however old. */
    void request(List<Hash> locks, long nowMillis) {
        sendToAll(StatementMessage.request(locks.stream().map(Mark::of).toList(), nowMillis));
    }

    private void sendToAll(StatementMessage message) {
        Parcel parcel = StatementMessage.CODEC.parcel(message);
        neighbours.all().forEach(neighbour -> out.accept(neighbour.peer, parcel));
    }

    /** Sends the marks that do not wait for the greeting, and asks for what is overdue. */
    void announce(long nowMillis) {
        if (hasNewLock) {
            List<Neighbour> candidates = new ArrayList<>(neighbours.all());
            candidates.removeIf(neighbour -> neighbour.isDue || neighbour.isSilent(nowMillis));
            draws.eager(candidates).forEach(neighbour -> neighbour.isDue = true);
        }
        hasNewLock = false;
        isAnyDue = false;
        Map<List<Mark>, Parcel> encoded = new LinkedHashMap<>();
        for (Neighbour neighbour : neighbours.all()) {
            List<Mark> marks = neighbour.isDue ? neighbour.takeAnnouncement() : List.of();
            if (!marks.isEmpty()) {
                out.accept(
                        neighbour.peer,
                        encoded.computeIfAbsent(marks, news -> announcement(news, List.of(), nowMillis)));
            }
        }
        askForOverdue(nowMillis, neighbour -> neighbour.isLazy);
    }

    /**
     * Greets all neighbours with the marks that have waited, and begins a comparison if one is due.
     *
     * @param mayLack whether this node has a reason of its own to think that it lacks statements
     */
    void greet(long nowMillis, boolean mayLack) {
        recent.expire(nowMillis);
        List<Neighbour> partners = partners(requests.dropFailed(nowMillis) || mayLack, nowMillis);
        Map<List<Mark>, Parcel> encoded = new LinkedHashMap<>();
        for (Neighbour neighbour : neighbours.all()) {
            List<Mark> marks = neighbour.takeGreeting();
            if (partners.contains(neighbour)) {
                neighbour.hasGap = false;
                out.accept(neighbour.peer, announcement(marks, List.of(comparison.begin()), nowMillis));
            } else {
                out.accept(
                        neighbour.peer,
                        encoded.computeIfAbsent(marks, news -> announcement(news, List.of(), nowMillis)));
            }
        }
        askForOverdue(nowMillis, neighbour -> true);
    }

    /** With whom to compare at this tick. Links with a gap take turns: all at once would each send what a returning node has missed. */
    private List<Neighbour> partners(boolean mayLack, long nowMillis) {
        List<Neighbour> withGap = new ArrayList<>(0);
        boolean areAllLazy = neighbours.size() > FEW_NEIGHBOURS;
        for (Neighbour neighbour : neighbours.all()) {
            areAllLazy &= neighbour.isLazy;
            if (neighbour.hasGap && neighbour.isLazy && !neighbour.isSilent(nowMillis)) {
                withGap.add(neighbour);
            }
        }
        ticks = (ticks + 1) % COMPARISON_TICKS;
        repairTicks = mayLack || !withGap.isEmpty() ? REPAIR_TICKS : Math.max(0, repairTicks - 1);
        if (neighbours.size() == 0 || (areAllLazy && ticks != 0 && repairTicks == 0)) {
            return List.of();
        }
        List<Neighbour> partners = new ArrayList<>(draws.partners(neighbours.all()));
        if (!withGap.isEmpty() && Collections.disjoint(partners, withGap)) {
            partners.addAll(draws.partners(withGap));
        }
        return partners;
    }

    private static Parcel announcement(List<Mark> marks, List<Probe> probes, long nowMillis) {
        return StatementMessage.CODEC.parcel(StatementMessage.announcement(marks, probes, nowMillis));
    }

    private void askForOverdue(long nowMillis, Predicate<Neighbour> of) {
        requests.takeOverdue(
                nowMillis,
                of,
                (neighbour, marks) -> out.accept(
                        neighbour.peer, StatementMessage.CODEC.parcel(StatementMessage.request(marks, nowMillis))));
    }

    /** The first step of a comparison. */
    StatementMessage comparison(long nowMillis) {
        return StatementMessage.announcement(List.of(), List.of(comparison.begin()), nowMillis);
    }

    /** What to answer to a message, whose statements were offered to the ledger. */
    StatementMessage answer(Neighbour from, StatementMessage message, long nowMillis) {
        List<Mark> wanted = new ArrayList<>();
        for (Mark mark : message.news()) {
            if (recent.contains(mark)) {
                from.knows(mark);
            } else if (requests.announced(from, mark, nowMillis)) {
                wanted.add(mark);
            }
        }
        List<ByteString> statements = new ArrayList<>();
        int room = StatementMessage.STATEMENT_BYTES;
        for (Mark mark : message.wanted()) {
            ByteString statement = room > 0 ? requested(from, mark, nowMillis) : null;
            if (statement != null) {
                statements.add(statement);
                room -= statement.length();
            }
        }
        if (message.probes().isEmpty() && message.missing().isEmpty()) {
            return new StatementMessage(nowMillis, List.of(), wanted, List.of(), List.of(), statements);
        }
        SetComparison.Step step = comparison.answer(
                message.probes(),
                message.missing(),
                StatementMessage.PROBES_MAX,
                StatementMessage.MARKS_MAX,
                StatementMessage.MARKS_MAX);
        for (Mark mark : step.surplus()) {
            Held about = held.get(mark);
            if (about != null && room > 0) {
                int first = statements.size();
                statements.add(about.bytes());
                about.claims().forEach(claim -> statements.add(claim.bytes()));
                for (ByteString added : statements.subList(first, statements.size())) {
                    room -= added.length();
                }
            }
        }
        return new StatementMessage(nowMillis, List.of(), wanted, step.probes(), step.wanted(), statements);
    }

    private @Nullable ByteString requested(Neighbour from, Mark mark, long nowMillis) {
        Recent statement = recent.get(mark);
        if (statement == null) {
            Held lock = held.named(mark);
            return lock == null ? null : lock.bytes();
        }
        if (from.isLazy) {
            from.knows(mark);
        }
        if (statement.isLock() && nowMillis - statement.sinceMillis() > FLOODED_MILLIS) {
            from.dependsUntilMillis = nowMillis + DEPENDS_MILLIS;
        }
        return statement.bytes();
    }
}
