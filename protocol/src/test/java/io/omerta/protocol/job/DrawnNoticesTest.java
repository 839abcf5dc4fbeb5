package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobSettings.Option;
import io.omerta.protocol.rental.Occupancy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Random jobs of two to four members, who share providers that give notices and turns. Consumers crash between any two actions; some
 * providers crash, fail the setup or abuse notices. One provider is honest, and its owner takes the computer back now and then.
 */
class DrawnNoticesTest {
    private static final int DRAWS = Integer.getInteger("omerta.jobs", 300);
    private static final long FIRST_SEED = Long.getLong("omerta.jobs.seed", 0);
    private static final long MINUTE = 60_000;
    private static final long TASK_MILLIS_MAX = 3 * MINUTE;
    private static final long BOOT_MILLIS_MAX = MINUTE;

    private static final class Draw {
        final List<FakeHost> members = new ArrayList<>();
        final List<FakePlaces> places = new ArrayList<>();
        final long turnMillis;
        long longestWaitMillis;

        /** How often the honest provider's owner has taken the computer back so far. */
        int takenBack;

        Draw(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            turnMillis = random.nextLong(1_000, 5 * MINUTE);
            FakeHost first = new FakeHost(random.nextLong());
            first.name = "0.";
            members.add(first);
            for (int count = 2 + random.nextInt(3); members.size() < count; ) {
                members.add(first.member(members.size() + ".", random.nextLong(10 * MINUTE)));
            }
            members.forEach(member -> drawJob(member, random));
            first.tasks = random.nextInt(4) == 0 ? 100 : first.tasks;
            for (int provider = 0, count = 1 + random.nextInt(4); provider < count; provider++) {
                drawProvider(provider, random);
            }
        }

        private static void drawJob(FakeHost host, SplittableRandom random) {
            host.tasks = 1 + random.nextInt(10);
            host.tickMillis = random.nextLong(10_000, 30_000);
            host.vmsMax = 1 + random.nextInt(4);
            long[] work = random.longs(100, 1_000, TASK_MILLIS_MAX).toArray();
            host.workMillis = task -> work[task];
            host.vmSeconds = random.nextBoolean() ? 600 : 3_600;
            host.checkpointMillis = random.nextBoolean() ? 20_000 : 0;
            host.savingMillis = random.nextLong(1_000, 40_000);
            host.crashesLeft = random.nextInt(4);
            host.crashChance = random.nextDouble(0.05);
            Stream.of(Option.DETACH, Option.QUEUE, Option.REPEAT_SLOW)
                    .filter(option -> random.nextInt(4) == 0)
                    .forEach(host.options::add);
        }

        private void drawProvider(int number, SplittableRandom random) {
            FakePlaces shared = new FakePlaces(1 + random.nextInt(2), turnMillis);
            places.add(shared);
            int kind = number == 0 ? 0 : random.nextInt(4);
            // A job that knows only broken providers rightly fails, so among those the honest one keeps its offer.
            places.get(0).withdrawsOffer &= kind != 1 && kind != 2;
            long bootMillis = random.nextLong(1_000, BOOT_MILLIS_MAX);
            long lifeMillis = random.nextLong(1, TASK_MILLIS_MAX);
            for (FakeHost member : members) {
                FakeProvider provider = member.provider("p" + number);
                provider.places = shared;
                provider.bootMillis = bootMillis;
                provider.lifeMillis = kind == 1 ? lifeMillis : 0;
                provider.failsSetup = kind == 2;
                provider.idles = kind == 3;
                provider.noticeAfterMillis = kind == 3 ? lifeMillis : 0;
            }
            FakeHost clock = members.get(0);
            long atMillis = 0;
            for (int pauses = random.nextInt(5); pauses > 0; pauses--) {
                atMillis += random.nextLong(20 * MINUTE);
                long noticeMillis = random.nextLong(60_000);
                long pauseMillis = random.nextLong(10 * MINUTE);
                clock.after(atMillis, () -> {
                    takenBack += number == 0 ? 1 : 0;
                    shared.pause(clock, noticeMillis, pauseMillis);
                });
                atMillis += pauseMillis;
            }
        }

        /**
         * Each other member may have one turn, with a boot, a last task and a held place. Before that, a member may have to sit out
         * its own pause after refusals, the provider's bar, or its wait for a provider that has not lost its task.
         */
        long waitMillisMax() {
            return (members.size() - 1) * (turnMillis + BOOT_MILLIS_MAX + TASK_MILLIS_MAX + Occupancy.HOLD_MILLIS)
                    + Occupancy.BARRED_MILLIS
                    + 8 * MINUTE;
        }

        /** Only time counts in which the honest provider is open to the member, and no consumer that is down holds a VM. */
        private void watch(FakeHost member, long sinceMillis) {
            JobStatus status = member.status();
            boolean waits = status != null
                    && !status.isOver()
                    && member.vms() == 0
                    && !places.get(0).isPaused
                    && !member.provider("p0").record.isPaused(member.now)
                    && members.stream().allMatch(other -> other.status() != null || other.vms() == 0);
            long since = waits ? sinceMillis : member.now;
            longestWaitMillis = Math.max(longestWaitMillis, member.now - since);
            assertTrue(member.now - since <= waitMillisMax(), () -> "starved: " + member.name + " " + status);
            Waste waste = member.provider("p0").record.waste();
            assertTrue(waste.notices() <= takenBack, () -> "overcharged: " + waste + " for " + takenBack);
            member.after(10_000, () -> watch(member, since));
        }

        void check() {
            members.forEach(member -> watch(member, 0));
            FakeHost clock = members.get(0);
            members.forEach(member -> leavesNoVm(clock, member, 0));
            clock.run();
            for (FakeHost member : members) {
                assertEquals(
                        member.tasks,
                        member.right(),
                        () -> "unfinished: "
                                + member.saved.values().stream()
                                        .filter(state -> state.end() == null
                                                || !state.end().succeeded())
                                        .findFirst());
                assertEquals(0, member.provider("p0").record.failures(), "blamed");
            }
            assertTrue(places.stream().allMatch(FakePlaces::isEmpty), "left a VM");
        }

        /** VMs would also run out by themselves. One that was booting when the job ended may take so long. */
        private static void leavesNoVm(FakeHost clock, FakeHost member, int looksSinceEnd) {
            assertTrue(looksSinceEnd < 2 || member.vms() == 0, "left a VM");
            clock.after(BOOT_MILLIS_MAX, () -> leavesNoVm(clock, member, member.isOver() ? looksSinceEnd + 1 : 0));
        }
    }

    /** Gives a line for each draw that fails, until there are enough. */
    private static List<String> failures(
            int draws, Predicate<List<String>> enough, Consumer<Draw> before, Consumer<Draw> after) {
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + draws && !enough.test(failures); seed++) {
            Draw draw = new Draw(seed);
            before.accept(draw);
            try {
                draw.check();
                after.accept(draw);
            } catch (AssertionError | RuntimeException e) {
                failures.add("\nseed " + seed + ": " + e);
            }
        }
        return failures;
    }

    @Test
    void everyTaskFinishesNoMemberStarvesAndNoVmIsLeft() {
        long[] sums = new long[5];
        assertEquals(List.of(), failures(DRAWS, lines -> lines.size() == 5, draw -> {}, draw -> {
            sums[0] += draw.members.size();
            sums[1] += draw.places.stream().mapToInt(each -> each.notices).sum();
            sums[2] += draw.places.stream().mapToInt(each -> each.turns).sum();
            sums[3] += draw.members.stream().mapToInt(each -> each.crashes).sum();
            sums[4] = Math.max(sums[4], draw.longestWaitMillis);
        }));
        String seen = "%d jobs, %d notices, %d turns, %d crashes; longest wait %d s"
                .formatted(sums[0], sums[1], sums[2], sums[3], sums[4] / 1_000);
        System.out.println(seen);
        assertTrue(sums[1] > DRAWS && sums[2] > DRAWS && sums[3] > DRAWS, seen);
    }

    private static void assertSomeFail(String word, Consumer<Draw> change) {
        Predicate<List<String>> hasWord = lines -> lines.stream().anyMatch(line -> line.contains(word));
        List<String> failures = failures(300, hasWord, change, draw -> {});
        assertTrue(hasWord.test(failures), failures::toString);
    }

    @Test
    void withoutTurnsSomeMemberStarves() {
        assertSomeFail("starved", draw -> draw.places.forEach(each -> each.rules = Occupancy.Rules.DEFAULT));
    }

    @Test
    void ifNoticesAreTakenForCrashesSomeTaskIsGivenUp() {
        assertSomeFail(
                "unfinished",
                draw -> draw.members.forEach(member -> {
                    member.hearsNotices = false;
                    member.options.remove(Option.SPARE_TRIES);
                    member.tries = 1;
                    member.providers.keySet().retainAll(List.of("p0"));
                    member.crashesLeft = 0;
                }));
    }

    @Test
    void aHostThatReleasesNothingLeavesVms() {
        assertSomeFail(
                "left a VM",
                draw -> draw.members.forEach(member -> {
                    member.releasesVms = false;
                    member.vmsMax = 20;
                }));
    }
}
