package io.omerta.protocol.money.gossip;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.gossip.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Announced statements that have not arrived. The first announcer is asked at once, all others if it does not answer in time. */
final class Requests {
    private static final long ANSWER_MILLIS = 5_000;
    private static final int ASKED_MAX = 16_384;

    private record Request(Neighbour to, long sinceMillis) {}

    private final Map<Mark, Request> asked = new RecentlyUsed<>(ASKED_MAX);

    /** What each neighbour has announced while another one was being asked, and when. */
    private final Map<Neighbour, Map<Mark, Long>> offered =
            new TreeMap<>(Comparator.comparing(neighbour -> neighbour.peer));

    /** Notes an announcement; true if its sender is to be asked now. So it is if there is no room to remember it. */
    boolean announced(Neighbour from, Mark mark, long nowMillis) {
        Request request = asked.get(mark);
        if (request == null || nowMillis - request.sinceMillis > ANSWER_MILLIS) {
            asked.put(mark, new Request(from, nowMillis));
            return true;
        }
        Map<Mark, Long> marks = offered.computeIfAbsent(from, first -> new LinkedHashMap<>());
        if (marks.size() == Neighbour.BATCH_MARKS) {
            return true;
        }
        marks.putIfAbsent(mark, nowMillis);
        return false;
    }

    /** Ends the request for a statement, and returns those who have announced it. */
    List<Neighbour> arrived(Mark mark) {
        List<Neighbour> announcers = new ArrayList<>();
        Request request = asked.remove(mark);
        if (request != null) {
            announcers.add(request.to);
        }
        offered.forEach((neighbour, marks) -> {
            if (marks.remove(mark) != null) {
                announcers.add(neighbour);
            }
        });
        offered.values().removeIf(Map::isEmpty);
        return announcers;
    }

    void leave(Neighbour neighbour) {
        offered.remove(neighbour);
    }

    /** Whether a lazy announcer may still have to be asked. Its mark has waited for a greeting, and must not wait for another. */
    boolean hasLazyOffer() {
        if (offered.isEmpty()) {
            return false;
        }
        for (Neighbour neighbour : offered.keySet()) {
            if (neighbour.isLazy) {
                return true;
            }
        }
        return false;
    }

    /** Hands over the overdue announcements of some neighbours, and forgets them. */
    void takeOverdue(long nowMillis, Predicate<Neighbour> of, BiConsumer<Neighbour, List<Mark>> ask) {
        offered.forEach((neighbour, marks) -> {
            if (of.test(neighbour)) {
                List<Mark> overdue = marks.entrySet().stream()
                        .takeWhile(offer -> isOverdue(offer.getValue(), nowMillis))
                        .map(Map.Entry::getKey)
                        .toList();
                if (!overdue.isEmpty()) {
                    overdue.forEach(marks::remove);
                    ask.accept(neighbour, overdue);
                }
            }
        });
        offered.values().removeIf(Map::isEmpty);
    }

    /** Forgets the requests that have brought nothing; true if there were any. */
    boolean dropFailed(long nowMillis) {
        return asked.values().removeIf(request -> isOverdue(request.sinceMillis, nowMillis));
    }

    /** Also if the clock was set back. */
    private static boolean isOverdue(long sinceMillis, long nowMillis) {
        return Math.abs(nowMillis - sinceMillis) > ANSWER_MILLIS;
    }
}
