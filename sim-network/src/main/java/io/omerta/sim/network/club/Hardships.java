package io.omerta.sim.network.club;

import static io.omerta.sim.network.club.Habit.DAY;
import static io.omerta.sim.network.club.Habit.HOUR;

import io.omerta.sim.network.club.ClubPlan.Event;
import io.omerta.sim.network.club.ClubPlan.Kind;
import io.omerta.sim.network.club.ClubPlan.Wish;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;

/** Draws the mishaps that only clubs of protocol v3 have. They use streams of their own, so a seed gives the same members without them. */
final class Hardships {
    /** Clocks that nobody sets, a wrong time zone, and a wrong date. */
    private static final List<Integer> CLOCK_ERRORS_SECONDS =
            List.of(20, 45, 90, 180, 600, 3_600, 7_200, 86_400, 30 * 86_400);

    /** Of a moment after the start or end of a rental: while its messages are under way, or just after. */
    private static final List<Integer> DELAYS_MAX_MILLIS = List.of(300, 1_500, 59_000);

    private final ClubSpec.Hardships chances;
    private final RandomStreams streams;
    private final RandomStream random;
    private final int separationMinutes;

    Hardships(ClubSpec.Hardships chances, RandomStreams streams) {
        this.chances = chances;
        this.streams = streams;
        this.random = streams.stream("club.separation");
        this.separationMinutes = random.nextBernoulli(chances.separation()) ? between(random, 15 * DAY, 60 * DAY) : 0;
    }

    /** 0 if the club stays together. */
    int separationMinutes() {
        return separationMinutes;
    }

    /** Up to half of the members, the steward as likely as any, are away or cut off from the others. */
    List<Event> separation(int members, int earliest, int calmMinute) {
        if (separationMinutes == 0) {
            return List.of();
        }
        int from = between(random, earliest, calmMinute - separationMinutes);
        Kind kind = random.nextBoolean() ? Kind.IS_CUT_OFF : Kind.HOLIDAY;
        List<Event> events = new ArrayList<>();
        int left = 1 + random.nextInt(members / 2);
        for (int member = 0; member < members; member++) {
            if (random.nextInt(members - member) < left) {
                left--;
                events.add(new Event(from, from + separationMinutes, member, kind, -1));
            }
        }
        return events;
    }

    /** When the first steward leaves, whoever has yet to be admitted; -1 if it does not. */
    int stewardDeparture(int calmMinute) {
        RandomStream draws = streams.stream("club.steward_departure");
        return draws.nextBernoulli(chances.stewardDeparture()) ? between(draws, HOUR, calmMinute) : -1;
    }

    List<Event> wrongClock(int member, int joinMinute, int calmMinute) {
        RandomStream draws = streams.stream("club.clock", member);
        if (!draws.nextBernoulli(chances.wrongClock())) {
            return List.of();
        }
        int from = between(draws, joinMinute, calmMinute);
        int seconds = CLOCK_ERRORS_SECONDS.get(draws.nextInt(CLOCK_ERRORS_SECONDS.size()));
        // People soon notice a wrong hour, but live with a few minutes for days.
        int length = between(draws, HOUR, seconds < 3_600 ? 5 * DAY : DAY);
        return List.of(new Event(
                from,
                Math.min(calmMinute, from + length),
                member,
                Kind.HAS_WRONG_CLOCK,
                draws.nextBoolean() ? seconds : -seconds));
    }

    /** A backup of the running node, and the moment at which its owner puts that back. */
    List<Event> rollback(int member, int joinMinute, int calmMinute, List<Wish> wishes) {
        RandomStream draws = streams.stream("club.rollback", member);
        if (!draws.nextBernoulli(chances.rollback())) {
            return List.of();
        }
        List<Wish> own = wishes.stream()
                .filter(wish -> wish.consumer() == member || wish.provider() == member)
                .toList();
        int one = moment(draws, own, joinMinute, calmMinute);
        int other = moment(draws, own, joinMinute, calmMinute);
        int backup = Math.min(one, other);
        int loss = Math.min(calmMinute - 1, Math.max(backup + 1, Math.max(one, other)));
        int until = Math.min(calmMinute, loss + between(draws, 2, 20));
        return List.of(
                new Event(backup, backup, member, Kind.BACKS_UP, -1, delayMillis(draws)),
                new Event(loss, until, member, Kind.RESTORES_BACKUP, backup, delayMillis(draws)));
    }

    /** Three in four fall on the start, the middle or the end of a rental, where most can go wrong. */
    private static int moment(RandomStream draws, List<Wish> wishes, int joinMinute, int calmMinute) {
        int part = draws.nextInt(4);
        if (part == 3 || wishes.isEmpty()) {
            return between(draws, joinMinute, calmMinute - 1);
        }
        Wish wish = wishes.get(draws.nextInt(wishes.size()));
        return Math.min(calmMinute - 2, wish.minute() + part * wish.length() / 2);
    }

    private static int delayMillis(RandomStream draws) {
        return between(draws, 1, DELAYS_MAX_MILLIS.get(draws.nextInt(DELAYS_MAX_MILLIS.size())));
    }

    private static int between(RandomStream draws, int least, int bound) {
        return least + draws.nextInt(bound - least);
    }
}
