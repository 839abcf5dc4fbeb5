package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobSettings.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random jobs and fleets, with crashes of the consumer between any two actions. {@link FakeHost} checks the limit and that no VM is left. */
class DrawnJobsTest {
    private static final int JOBS = Integer.getInteger("omerta.jobs", 10_000);
    private static final long FIRST_SEED = Long.getLong("omerta.jobs.seed", 0);

    private static FakeHost draw(SplittableRandom random) {
        FakeHost host = new FakeHost(random.nextLong());
        host.tasks = 1 + random.nextInt(random.nextInt(10) == 0 ? 60 : 10);
        host.tickMillis = random.nextLong(20_000, 120_000);
        host.vmsMax = 1 + random.nextInt(10);
        long[] work = random.longs(host.tasks, 1_000, random.nextInt(10) == 0 ? 900_000 : 90_000)
                .toArray();
        host.workMillis = task -> work[task];
        host.vmSeconds = random.nextBoolean() ? 300 : 3_600;
        host.checkpointMillis = random.nextInt(3) == 0 ? 20_000 : 0;
        host.crashesLeft = random.nextInt(5);
        host.crashChance = random.nextDouble(0.05);
        Stream.of(Option.DETACH, Option.QUEUE, Option.REPEAT_FAILED, Option.REPEAT_SLOW)
                .filter(option -> random.nextInt(4) == 0)
                .forEach(host.options::add);
        for (int bad = random.nextInt(7); bad > 0; bad--) {
            FakeProvider provider = add(host, "bad" + bad, random);
            provider.failsBoot = random.nextInt(8) == 0;
            provider.failsSetup = random.nextBoolean();
            provider.lifeMillis = !provider.failsSetup || random.nextInt(4) == 0 ? random.nextLong(1, 100_000) : 0;
            provider.offersFromMillis = random.nextInt(4) == 0 ? random.nextLong(300_000) : 0;
        }
        add(host, "good", random).fullUntilMillis = random.nextInt(5) == 0 ? random.nextLong(1_800_000) : 0;
        return host;
    }

    private static FakeProvider add(FakeHost host, String id, SplittableRandom random) {
        FakeProvider provider = host.provider(id);
        provider.slots = 1 + random.nextInt(3);
        provider.microsPerSecond = random.nextInt(20);
        provider.bootMillis = random.nextLong(1_000, 120_000);
        provider.slowdown = random.nextDouble(0.5, 3);
        return provider;
    }

    /** Gives a line for each job that fails the check. */
    private static List<String> failures(int jobs, BiConsumer<FakeHost, SplittableRandom> check) {
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + jobs && failures.size() < 5; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            FakeHost host = draw(random);
            try {
                check.accept(host, random);
            } catch (AssertionError | RuntimeException e) {
                failures.add("\nseed " + seed + " " + host.options + ": " + e + "; "
                        + host.saved.values().stream()
                                .filter(state -> state.end() == null
                                        || !state.end().succeeded()
                                        || !state.end().digest().isEmpty())
                                .findFirst());
            }
        }
        return failures;
    }

    private static void assertAllRight(FakeHost host) {
        host.run();
        assertEquals(host.tasks, host.right());
    }

    @Test
    void withOneGoodProviderEveryTaskFinishes() {
        int[] crashes = {0};
        assertEquals(List.of(), failures(JOBS, (host, random) -> {
            if (random.nextInt(4) == 0) {
                host.microsMax = Long.MAX_VALUE;
                host.providers.values().forEach(provider -> provider.microsPerSecond = 0);
            }
            assertAllRight(host);
            crashes[0] += host.crashes;
        }));
        assertTrue(crashes[0] >= JOBS / 2, crashes[0] + " crashes");
    }

    @Test
    void withoutReroutingOrSpareTriesSomeDoNot() {
        for (Option rule : List.of(Option.REROUTE, Option.SPARE_TRIES)) {
            assertFalse(
                    failures(1_000, (host, random) -> {
                                host.options.remove(rule);
                                assertAllRight(host);
                            })
                            .isEmpty(),
                    rule.name());
        }
    }

    @Test
    void aTightLimitIsKeptAndTheJobEnds() {
        int[] shortOfMoney = {0};
        assertEquals(List.of(), failures(JOBS / 10, (host, random) -> {
            host.vmSeconds = 300;
            host.microsMax = random.nextLong(6_000, 15_000);
            host.run();
            assertTrue(host.isOutOfMoney || host.results().size() == host.tasks);
            shortOfMoney[0] += host.isOutOfMoney ? 1 : 0;
        }));
        assertTrue(shortOfMoney[0] >= JOBS / 200, shortOfMoney[0] + " ran out of money");
    }

    @Test
    void twoGoodProvidersOutvoteALiarAndAreNeverBlamed() {
        assertEquals(List.of(), failures(JOBS / 10, (host, random) -> {
            host.verify = random.nextDouble(0.01, 1);
            add(host, "second", random);
            add(host, "liar", random).lies = task -> true;
            assertAllRight(host);
            host.providers
                    .values()
                    .forEach(provider ->
                            assertTrue(provider.id.equals("liar") || provider.record.wrongResults() == 0, provider.id));
        }));
    }

    @Test
    void jobsOfCoinTossesEndAndSeldomBlameAnybody() {
        int[] blaming = {0};
        assertEquals(List.of(), failures(JOBS / 20, (host, random) -> {
            host.verify = random.nextDouble(0.01, 1);
            host.output = task -> "" + random.nextBoolean();
            add(host, "second", random);
            add(host, "third", random);
            host.run();
            assertEquals(host.tasks, host.results().size());
            blaming[0] += host.providers.values().stream().anyMatch(each -> each.record.wrongResults() > 0) ? 1 : 0;
        }));
        assertTrue(blaming[0] <= JOBS / 200, blaming[0] + " blamed a provider");
    }

    @Test
    void onLastingVmsNoCommandRunsTwiceUnasked() {
        assertEquals(List.of(), failures(JOBS / 10, (host, random) -> {
            host.options.removeAll(List.of(Option.REPEAT_FAILED, Option.REPEAT_SLOW));
            host.vmSeconds = 86_400;
            for (FakeProvider provider : host.providers.values()) {
                int period = 1 + random.nextInt(5);
                provider.lifeMillis = 0;
                provider.fails = task -> task % period == 0;
            }
            host.run();
            assertEquals(List.of(host.tasks, host.tasks), List.of(host.begunAt.size(), host.runs()));
        }));
    }
}
