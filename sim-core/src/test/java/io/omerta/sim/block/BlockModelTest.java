package io.omerta.sim.block;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.random.law.Constant;
import io.omerta.sim.random.law.Exponential;
import io.omerta.sim.record.Metric;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queues made of blocks behave as queueing theory says. */
class BlockModelTest {
    private static final long SECOND = VirtualTime.SECOND;

    private static Metric metric(Study study, String name) {
        return study.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Within three standard errors over replications: wrong by chance once in some hundred seeds. */
    private static void assertNear(double expected, Metric metric) {
        double[] values = metric.perReplication().stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
        double mean = Arrays.stream(values).average().orElseThrow();
        double variance =
                Arrays.stream(values).map(x -> (x - mean) * (x - mean)).sum() / (values.length - 1);
        double error = Math.sqrt(variance / values.length);
        assertTrue(
                Math.abs(mean - expected) <= 3 * error,
                () -> metric.name() + " is " + mean + " with a standard error of " + error + ", not " + expected);
        assertTrue(error < 0.1 * expected + 1e-3, () -> metric.name() + " is too uncertain to say anything: " + error);
    }

    @Test
    void arrivalsThatLetNoTimePassAreRefused() {
        PrimitiveKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        BlockModel model = new BlockModel(kernel, new RandomStreams(1));
        model.arrivals(new Exponential(0.01), model.steps("customers"));
        model.start();

        String message = assertThrows(SimulationFailure.class, () -> kernel.runUntil(SECOND))
                .getMessage();
        assertTrue(message.contains("over a million customers arrive without any time passing"), message);
    }

    @Test
    void aLineThatGrowsSaysHowManyItsWaitLeavesOut() {
        PrimitiveKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        BlockModel model = new BlockModel(kernel, new RandomStreams(1));
        Resource desk = model.resource("desk", 1);
        Steps customers = model.steps("customers")
                .take(desk)
                .delay(stream -> 4.0 * SECOND)
                .giveBack(desk);
        model.arrivals(stream -> 1.0 * SECOND, customers);
        model.start();
        kernel.runUntil(4000 * SECOND);

        Map<String, Double> unfinished =
                model.observations().stream().collect(Collectors.toMap(Observation::name, Observation::unfinished));
        assertEquals(0.75, unfinished.get("desk.wait"), 0.001);
        assertEquals(0.75, unfinished.get("customers.time"), 0.001);
        assertEquals(0, unfinished.get("desk.busy"));
    }

    /** Erlang C: the mean wait in a line for c servers, in service times. */
    private static double erlangWait(int servers, double load) {
        double offered = servers * load;
        double term = 1;
        double sum = 0;
        for (int k = 0; k < servers; k++) {
            sum += term;
            term *= offered / (k + 1);
        }
        double tail = term / (1 - load);
        return tail / (sum + tail) / (servers * (1 - load));
    }

    @ParameterizedTest
    @CsvSource({"1, 0.5", "3, 0.8", "10, 0.7"})
    void severalServersKeepPeopleWaitingAsLongAsErlangSays(int servers, double load) {
        double perSecond = servers * load;
        Study study = Experiment.of(model -> model.arrivals(
                        new Exponential(SECOND / perSecond),
                        model.steps("customers").serve(model.server("tellers", servers, new Exponential(SECOND)))))
                .warmUp(200 * SECOND)
                .length(6000 * SECOND)
                .replications(20)
                .run();

        double wait = erlangWait(servers, load);
        assertNear(wait, metric(study, "tellers.wait"));
        assertNear(wait * perSecond, metric(study, "tellers.line"));
        assertNear(load, metric(study, "tellers.busy"));
        assertNear(wait + 1, metric(study, "customers.time"));
    }

    /** Work goes through a store to somebody who never rests: an M/M/1 queue seen from the other side. */
    @Test
    void whoeverTakesFromAStoreIsAServer() {
        List<Double> waits = new ArrayList<>();
        Experiment.of(model -> {
                    Store work = model.store("work", 1_000_000);
                    model.arrivals(
                            new Exponential(2 * SECOND), model.steps("orders").put(work));
                    model.beginWith(
                            1,
                            model.steps("worker")
                                    .get(work)
                                    .run(worker ->
                                            waits.add((model.now() - ((Visitor) worker.item()).bornNanos()) / 1e9))
                                    .delay(new Exponential(SECOND))
                                    .repeatWhile(worker -> true));
                })
                .length(200_000 * SECOND)
                .replications(1)
                .run();

        assertEquals(
                1, waits.stream().mapToDouble(Double::doubleValue).average().orElseThrow(), 0.05);
    }

    @Test
    void aFullStoreLetsNobodyBringMore() {
        PrimitiveKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        BlockModel model = new BlockModel(kernel, new RandomStreams(1));
        Store shelf = model.store("shelf", 2);
        List<Object> taken = new ArrayList<>();
        model.beginWith(
                5, model.steps("bring").run(v -> v.carry("box " + v.number())).put(shelf));
        model.beginWith(
                1,
                model.steps("take")
                        .delay(new Constant(SECOND))
                        .get(shelf)
                        .run(visitor -> taken.add(visitor.item()))
                        .repeatWhile(visitor -> taken.size() < 4));
        model.start();

        kernel.runUntil(0);
        assertEquals(2, shelf.stock());
        kernel.runUntil(10 * SECOND);

        assertEquals(List.of("box 0", "box 1", "box 2", "box 3"), taken);
        assertEquals(1, shelf.stock());
    }

    /** Nobody overtakes who waits for several units, though fewer would be free. */
    @Test
    void whoeverNeedsMuchIsNotOvertaken() {
        PrimitiveKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        BlockModel model = new BlockModel(kernel, new RandomStreams(1));
        Resource beds = model.resource("beds", 2);
        List<String> order = new ArrayList<>();
        int[] needs = {1, 2, 1};
        for (int patient = 0; patient < needs.length; patient++) {
            int wanted = needs[patient];
            model.beginWith(
                    1,
                    model.steps("patient " + patient)
                            .take(beds, wanted)
                            .run(visitor -> order.add(visitor.number() + " at " + model.now() / SECOND))
                            .delay(new Constant(SECOND))
                            .giveBack(beds, wanted));
        }
        model.start();
        kernel.runUntil(10 * SECOND);

        assertEquals(List.of("0 at 0", "1 at 1", "2 at 2"), order);
    }

    @Test
    void stepsMayDependOnTheVisitor() {
        Study study = Experiment.of(model -> model.arrivals(
                        new Constant(SECOND),
                        model.steps("jobs")
                                .onlyIf(
                                        job -> job.number() % 2 == 0,
                                        steps -> steps.delay(new Constant(100 * VirtualTime.MILLISECOND)))
                                .delay(new Constant(100 * VirtualTime.MILLISECOND))))
                .length(1000 * SECOND)
                .replications(1)
                .run();

        assertEquals(0.15, metric(study, "jobs.time").estimate().value(), 0.001);
    }

    @Test
    void threadsChangeNothing() {
        Experiment bank = Experiment.of(model -> model.arrivals(
                        new Exponential(SECOND),
                        model.steps("customers").serve(model.server("tellers", 2, new Exponential(SECOND)))))
                .replications(4);

        assertEquals(bank.run().metrics(), bank.threads(3).run().metrics());
    }

    @Test
    void aStudyIsAResultOfItsOwn() {
        Study study = Experiment.of(model -> model.arrivals(
                        new Exponential(SECOND),
                        model.steps("customers").serve(model.server("tellers", 2, new Exponential(SECOND)))))
                .run();

        var result = study.result("bank", "Two tellers", 1);

        assertEquals(10, result.manifest().replicationTraces().size());
        assertEquals("lines", result.charts().get(0).id());
    }

    @Test
    void mistakesAreNamed() {
        BlockModel model = new BlockModel(new PrimitiveKernel(QueueKind.HEAP), new RandomStreams(1));
        Resource beds = model.resource("beds", 2);
        model.beginWith(1, model.steps("thief").giveBack(beds));

        assertEquals(
                "two blocks are named beds",
                assertThrows(IllegalArgumentException.class, () -> model.store("beds", 1))
                        .getMessage());
        assertEquals(
                "1 units of beds were released, but only 0 were acquired",
                assertThrows(IllegalStateException.class, model::start).getMessage());
    }

    /** Two Poisson streams are one of twice the rate: M/M/1 at a load of a half waits one service time. */
    @Test
    void twoArrivalsAtTheSameStepsAreIndependent() {
        Study study = Experiment.of(model -> {
                    Steps customers =
                            model.steps("customers").serve(model.server("teller", 1, new Exponential(SECOND)));
                    model.arrivals(new Exponential(4 * SECOND), customers);
                    model.arrivals(new Exponential(4 * SECOND), customers);
                })
                .run();

        assertNear(1, metric(study, "teller.wait"));
    }

    @Test
    void whoFindsAStoreFullWaitsAtIt() {
        BlockModel model = new BlockModel(new PrimitiveKernel(QueueKind.HEAP), new RandomStreams(1));
        Store shelf = model.store("shelf", 1);
        model.beginWith(3, model.steps("bringers").put(shelf));

        model.start();

        assertEquals(2, shelf.waiting());
    }
}
