package io.omerta.sim.network.club;

import static io.omerta.sim.network.club.Habit.DAY;
import static io.omerta.sim.network.club.Habit.HOUR;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What the members of one club do, in minutes from the start of the run. It is drawn before the run and knows nothing of the protocol,
 * so a seed gives the same club under any rules. It assumes only that daily overlaps link the members that have not left, and
 * that the steward admits them.
 *
 * <p>Days of trade and mishaps are followed by three working days of ordinary hours, the audit, and some days to spend all money.
 */
final class ClubPlan {
    /** The first founder, who is the first steward. */
    static final int STEWARD = 0;

    private static final int ORDINARY_DAYS = 3;
    private static final int SPENDING_DAYS = 6;

    /** The audit of a v3 club waits so long for its ledgers to settle. */
    private static final int SETTLING_DAYS = 14;

    private static final int FOUNDERS_MAX = 3;
    private static final int JITTER = 20;
    private static final double SKIPPED_DAYS = 0.1;

    enum Kind {
        JOINS,
        BACKS_UP,
        HOLIDAY,
        LEAVES,
        POWER_CUT,
        RESTORES_BACKUP,
        RESTORES_KEYS,
        IS_EXPELLED,
        BECOMES_STEWARD,
        IS_CUT_OFF,
        HAS_WRONG_CLOCK,
        IS_APPOINTED,
        IS_REPLACED_AS_WITNESS
    }

    /**
     * A restore starts with the loss of the disk.
     *
     * @param until when the member is back, or its meeting ends
     * @param other whose invite it uses, the time of the restored backup, or the seconds by which its clock is fast; otherwise -1
     * @param delayMillis after the start of the minute
     */
    record Event(int minute, int until, int member, Kind kind, int other, int delayMillis) {
        Event(int minute, int until, int member, Kind kind, int other) {
            this(minute, until, member, kind, other, 0);
        }
    }

    /** A rental that a member wants, if it has the money. */
    record Wish(int minute, int consumer, int provider, int length) {}

    private final ClubSpec spec;
    private final RandomStream random;
    private final int founders;
    private final int firstWeekday;
    private final List<Habit> habits = new ArrayList<>();
    private final List<BitSet> online = new ArrayList<>();
    private final BitSet staying = new BitSet();
    private final List<Event> events = new ArrayList<>();
    private final List<Wish> wishes = new ArrayList<>();
    private final List<Event> intentions = new ArrayList<>();
    private final List<Event> cutOff = new ArrayList<>();
    private final int[] joined;
    private final int calmMinute;
    private final int auditMinute;
    private final int endMinute;

    /** @param healedMinute when the scenario's faults have ended. The ordinary days begin no sooner; nothing else changes */
    ClubPlan(ClubSpec spec, int nodes, RandomStreams streams, int healedMinute) {

        this.spec = spec;
        this.random = streams.stream("club.plan");
        this.joined = new int[between(spec.membersMin(), nodes + 1)];
        this.founders = between(1, Math.min(FOUNDERS_MAX, size()) + 1);
        this.firstWeekday = random.nextInt(Habit.WEEK_DAYS);
        staying.set(0, size());
        members().forEach(member -> habits.add(linkedHabit()));
        int[] holidays = members().map(member -> holidayLength()).toArray();
        Hardships hardships = new Hardships(spec.hardships(), streams);
        int longestAbsence = Arrays.stream(holidays).reduce(hardships.separationMinutes(), Math::max);
        this.calmMinute = Math.max(spec.days() * DAY, longestAbsence + 4 * DAY);
        this.auditMinute = afterOrdinaryDays(Math.max(calmMinute, healedMinute));
        this.endMinute = afterOrdinaryDays(calmMinute) + SPENDING_DAYS * DAY;
        habits.forEach(habit -> online.add(calendar(habit)));
        members().forEach(this::join);
        members().forEach(member -> takeHoliday(member, holidays[member]));
        hardships.separation(size(), completeMinute(), calmMinute).forEach(this::add);
        members().forEach(this::mayLeave);
        stewardLeaves(hardships.stewardDeparture(calmMinute));
        members().forEach(this::mayLoseDisk);
        mayCutPower();
        members().forEach(this::wish);
        for (int member = 0; member < size(); member++) {
            hardships.wrongClock(member, joined[member], calmMinute).forEach(this::add);
            if (staying.get(member)) {
                hardships.rollback(member, joined[member], calmMinute, wishes).forEach(this::add);
            }
        }
        members().forEach(member -> intend(member, streams.stream("club.steward", member)));
        events.sort(Comparator.comparingInt(Event::minute));
        wishes.sort(Comparator.comparingInt(Wish::minute));
    }

    private Habit linkedHabit() {
        while (true) {
            Habit habit = Habit.drawn(random);
            if (habits.isEmpty() || habits.stream().anyMatch(other -> other.overlap(habit) >= spec.overlapMinutes())) {
                return habit;
            }
        }
    }

    private int holidayLength() {
        if (random.nextBernoulli(spec.mishaps().longHoliday())) {
            return between(14 * DAY, 22 * DAY);
        }
        return random.nextBernoulli(spec.mishaps().holiday()) ? between(2 * DAY, 7 * DAY) : 0;
    }

    private int afterOrdinaryDays(int from) {
        int minute = from;
        for (int left = ORDINARY_DAYS * DAY; left > 0; minute += HOUR) {
            left -= isWorkingDay(minute) ? HOUR : 0;
        }
        return minute;
    }

    private boolean isWorkingDay(int minute) {
        return habits.stream().allMatch(habit -> habit.isUsedOn(firstWeekday + habit.localDay(minute)));
    }

    private BitSet calendar(Habit habit) {
        BitSet on = new BitSet();
        if (habit.computer() == Habit.Computer.SERVER) {
            on.set(0, lastMinute());
            return on;
        }
        for (int day = 0; habit.start(day) < lastMinute(); day++) {
            // The days after the end take no draws, so that their number changes nothing else in the club.
            boolean varies = habit.start(day) < endMinute();
            int from = habit.start(day) + (varies ? between(-JITTER, JITTER) : 0);
            int until = habit.start(day) + habit.length() + (varies ? between(-JITTER, JITTER) : 0);
            boolean isSkipped = until < calmMinute && random.nextBernoulli(SKIPPED_DAYS);
            if (habit.isUsedOn(firstWeekday + day) && !isSkipped) {
                on.set(Math.max(0, from), until);
            }
        }
        return on;
    }

    /** Founders meet at the start. A newcomer meets its inviter, whatever their hours. */
    private void join(int member) {
        int inviter = member < founders ? 0 : random.nextInt(member);
        int minute = member < founders ? 0 : joined[member - 1] + random.nextInt(3 * DAY / size());
        int until = minute + between(10, 40);
        joined[member] = minute;
        online.get(member).clear(0, minute);
        online.get(member).set(minute, until);
        online.get(inviter).set(minute, until);
        events.add(new Event(minute, until, member, Kind.JOINS, member < founders ? -1 : inviter));
    }

    /** Mishaps start when the last meeting is over. */
    private int completeMinute() {
        return joined[size() - 1] + HOUR;
    }

    private void takeHoliday(int member, int length) {
        if (length > 0) {
            int from = between(completeMinute(), calmMinute - length);
            absent(new Event(from, from + length, member, Kind.HOLIDAY, -1));
        }
    }

    private void mayLeave(int member) {
        if (random.nextBernoulli(spec.mishaps().departure())) {
            staying.clear(member);
            if (staying.cardinality() >= 2 && areLinked(staying)) {
                int minute = between(completeMinute() + DAY / 2, calmMinute);
                absent(new Event(
                        member == STEWARD ? Math.max(minute, admittedMinute()) : minute,
                        lastMinute() + DAY,
                        member,
                        Kind.LEAVES,
                        -1));
            } else {
                staying.set(member);
            }
        }
    }

    private void stewardLeaves(int minute) {
        BitSet rest = staying();
        rest.clear(STEWARD);
        if (minute >= 0 && staying.get(STEWARD) && rest.cardinality() >= 2 && areLinked(rest)) {
            staying.clear(STEWARD);
            absent(new Event(minute, lastMinute() + DAY, STEWARD, Kind.LEAVES, -1));
        }
    }

    /** The steward does not leave before it has been online with somebody, to admit the last newcomer. */
    private int admittedMinute() {
        return IntStream.range(completeMinute(), calmMinute)
                .filter(minute -> staying.stream().anyMatch(other -> areOnline(STEWARD, other, minute - 15, minute)))
                .findFirst()
                .orElse(calmMinute);
    }

    private void mayLoseDisk(int member) {
        int minute = online.get(member).nextSetBit(between(completeMinute(), calmMinute));
        if (!random.nextBernoulli(spec.mishaps().lostDisk()) || minute < 0 || minute >= calmMinute) {
            return;
        }
        minute = between(minute, Math.min(calmMinute, online.get(member).nextClearBit(minute)));
        int until = Math.min(calmMinute, minute + between(HOUR, 36 * HOUR));
        if (random.nextBernoulli(0.6)) {
            int backup = between(joined[member] + 5, minute);
            events.add(new Event(backup, backup, member, Kind.BACKS_UP, -1));
            absent(new Event(minute, until, member, Kind.RESTORES_BACKUP, backup));
        } else {
            int[] others = staying.stream().filter(other -> other != member).toArray();
            absent(new Event(minute, until, member, Kind.RESTORES_KEYS, others[random.nextInt(others.length)]));
        }
    }

    /** Half of the power cuts in a club that loses a disk are the cause of that loss. */
    private void mayCutPower() {
        if (random.nextBernoulli(spec.mishaps().powerCut())) {
            int minute = events.stream()
                    .filter(event -> event.kind == Kind.RESTORES_BACKUP || event.kind == Kind.RESTORES_KEYS)
                    .map(Event::minute)
                    .findFirst()
                    .filter(loss -> random.nextBoolean())
                    .orElseGet(() -> between(completeMinute(), calmMinute));
            members().forEach(member -> absent(new Event(minute, minute + between(1, 20), member, Kind.POWER_CUT, -1)));
        }
    }

    private void absent(Event event) {
        events.add(event);
        online.get(event.member).clear(event.minute + (event.delayMillis > 0 ? 1 : 0), event.until);
    }

    private void add(Event hardship) {
        switch (hardship.kind) {
            case HOLIDAY, RESTORES_BACKUP -> absent(hardship);
            case IS_CUT_OFF -> {
                cutOff.add(hardship);
                events.add(hardship);
            }
            default -> events.add(hardship);
        }
    }

    /** People rent from whoever is online, and do not know when that one will go. */
    private void wish(int consumer) {
        double gap = habits.get(consumer).length() / spec.rentalsPerDay();
        for (double at = gap * random.nextExponential(); at < calmMinute - HOUR; at += gap * random.nextExponential()) {
            int minute = (int) at;
            int[] providers = members()
                    .filter(other -> other != consumer && areOnline(consumer, other, minute - 5, minute + 5))
                    .toArray();
            if (providers.length > 0) {
                int length = random.nextBernoulli(0.05) ? between(2 * HOUR, 6 * HOUR) : between(5, 40);
                wishes.add(new Wish(
                        minute,
                        consumer,
                        providers[random.nextInt(providers.length)],
                        Math.min(length, calmMinute - minute)));
            }
        }
    }

    /** Has its own stream, so that a seed gives the same club with and without these. Half of the expulsions aim at a running rental. */
    private void intend(int member, RandomStream draws) {
        int[] renting = wishes.stream()
                .filter(wish -> wish.consumer == member || wish.provider == member)
                .mapToInt(wish -> wish.minute + wish.length / 2)
                .toArray();
        int span = calmMinute - joined[member];
        if (draws.nextBernoulli(spec.mishaps().handover())) {
            intentions.add(
                    new Event(joined[member] + draws.nextInt(span), calmMinute, member, Kind.BECOMES_STEWARD, -1));
        }
        if (draws.nextBernoulli(spec.mishaps().expulsion())) {
            int minute = renting.length > 0 && draws.nextBoolean()
                    ? renting[draws.nextInt(renting.length)]
                    : joined[member] + draws.nextInt(span);
            intentions.add(new Event(minute, calmMinute, member, Kind.IS_EXPELLED, -1));
        }
    }

    /** Attackers leave when trade ends. If only they have linked the others, those meet for the first hour of each further day. */
    void dismiss(Set<Integer> attackers) {
        for (int attacker : attackers) {
            if (staying.get(attacker)) {
                staying.clear(attacker);
                absent(new Event(calmMinute, lastMinute() + DAY, attacker, Kind.LEAVES, -1));
            }
        }
        events.sort(Comparator.comparingInt(Event::minute));
        if (!areLinked(staying)) {
            for (int minute = calmMinute + HOUR; minute < lastMinute(); minute += DAY) {
                for (int member : staying.stream().toArray()) {
                    online.get(member).set(minute, minute + HOUR);
                }
            }
        }
    }

    private int between(int least, int bound) {
        return least + random.nextInt(bound - least);
    }

    /** Whether daily overlaps connect these members. */
    boolean areLinked(BitSet members) {
        BitSet reached = new BitSet();
        members.stream().limit(1).forEach(reached::set);
        for (int round = 1; round < members.cardinality(); round++) {
            members.stream()
                    .filter(member -> reached.stream()
                            .anyMatch(other -> habit(member).overlap(habit(other)) >= spec.overlapMinutes()))
                    .forEach(reached::set);
        }
        return reached.equals(members);
    }

    boolean isOnline(int member, int minute) {
        return online.get(member).get(minute);
    }

    /** The next minute at which a member's computer goes on or off. */
    int nextSwitch(int member, int minute) {
        BitSet hours = online.get(member);
        int next = hours.get(minute) ? hours.nextClearBit(minute) : hours.nextSetBit(minute);
        return next < 0 ? Integer.MAX_VALUE : next;
    }

    /** Whether both are online, and not cut off from each other, for all of a period. */
    boolean areOnline(int one, int other, int from, int until) {
        return from >= 0
                && online.get(one).nextClearBit(from) >= until
                && online.get(other).nextClearBit(from) >= until
                && isCutOff(one, from, until) == isCutOff(other, from, until);
    }

    private boolean isCutOff(int member, int from, int until) {
        return cutOff.stream().anyMatch(event -> event.member == member && event.minute < until && from < event.until);
    }

    int size() {
        return joined.length;
    }

    IntStream members() {
        return IntStream.range(0, size());
    }

    /** The founders are the members below this number. */
    int founders() {
        return founders;
    }

    Habit habit(int member) {
        return habits.get(member);
    }

    int joinMinute(int member) {
        return joined[member];
    }

    /** Whether a member has been gone for some minutes, by an event of a kind. */
    boolean hasBeenAway(int member, Kind kind, int minutes, int minute) {
        return events.stream()
                .anyMatch(event -> event.member == member
                        && event.kind == kind
                        && event.minute + minutes <= minute
                        && minute < event.until);
    }

    /** The members that never leave. */
    BitSet staying() {
        return (BitSet) staying.clone();
    }

    List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** The smaller side of the partition, if there is one. */
    List<Event> cutOff() {
        return Collections.unmodifiableList(cutOff);
    }

    /** What the steward does at its first chance between an event's two times. */
    List<Event> intentions() {
        return Collections.unmodifiableList(intentions);
    }

    List<Wish> wishes() {
        return Collections.unmodifiableList(wishes);
    }

    /** When trade and mishaps end. */
    int calmMinute() {
        return calmMinute;
    }

    int auditMinute() {
        return auditMinute;
    }

    int endMinute() {
        return endMinute;
    }

    /** Until when a v3 club's ledgers may settle. */
    int settledMinute() {
        return auditMinute + SETTLING_DAYS * DAY;
    }

    /** No club runs longer. */
    int lastMinute() {
        return settledMinute() + SPENDING_DAYS * DAY;
    }
}
