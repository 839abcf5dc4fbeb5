package io.omerta.cli.soak;

import io.omerta.cli.soak.SoakPlan.Kill;
import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.cli.soak.SoakPlan.Rental;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.StepFailedException;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One soak: the nodes start, take the load and the kills, settle and stop. Then the disk of each is checked. */
public final class Soak {
    private static final Duration PROGRESS = Duration.ofSeconds(30);

    private final SoakSettings settings;
    private final Consumer<String> say;
    private final long beganNanos = System.nanoTime();
    private final Findings findings = new Findings();
    private final Tasks tasks = new Tasks();
    private final SoakNodes nodes;
    private final Agreement agreement;
    private final Payers payers;
    private final Renters renters;
    private final Killer killer;

    /** A bit for each pair that was seen connected. */
    private final BitSet links = new BitSet();

    private List<Integer> witnesses = List.of(0);
    private long loadSeconds;

    /** What a soak has come to. */
    public record Result(Outcome outcome, SoakReport report) {}

    /**
     * Makes the nodes' folders.
     *
     * @param say takes the lines of progress
     */
    public Soak(Path folder, SoakSettings settings, Consumer<String> say) {
        this.settings = settings;
        this.say = say;
        tell("founding " + settings.nodes() + " nodes in " + folder + "; seed " + settings.seed());
        Patience patience = patience(Duration.ofMillis(200));
        this.nodes = new SoakNodes(folder, settings.nodes(), settings.neighbours(), settings.seconds());
        this.agreement = new Agreement(nodes);
        this.payers = new Payers(nodes, patience, findings);
        this.renters = new Renters(nodes, patience, findings);
        this.killer = new Killer(nodes, payers, renters, tasks, patience);
    }

    private Patience patience(Duration pause) {
        return new Patience(Duration.ofSeconds(settings.patienceSeconds()), pause);
    }

    /** Leaves no node running, whatever happens. */
    public Result run() throws IOException, InterruptedException {
        boolean hasBegun = false;
        boolean isSettled = false;
        try (nodes;
                tasks) {
            nodes.start(node -> {
                if (node > 0 && node % 10 == 0) {
                    tell(node + " nodes have started");
                }
            });
            // A load that began sooner would meet hundreds of handshakes, and nodes whose only neighbour is the first
            // victim.
            settle("all have started", () -> agreement.missing().or(agreement::missingLink));
            witnesses = agreement.witnesses();
            hasBegun = true;
            load(new SoakPlan(settings, witnesses));
            settle("the load is over", agreement::missing);
            isSettled = true;
        } catch (StepFailedException e) {
            findings.doubt(String.valueOf(e.getMessage()));
        } catch (NodeFailedException e) {
            e.addTo(findings);
        }
        requireUninterrupted(); // an interruption makes steps fail, for which no node is to blame
        int histories = hasBegun ? settings.nodes() : 0;
        tell("the nodes have stopped; checking " + histories + " histories");
        checkHistories(histories, isSettled);
        return result(histories);
    }

    private void checkHistories(int histories, boolean isSettled) throws InterruptedException {
        SoakJudge judge = judge();
        Thread caller = Thread.currentThread();
        IntStream.range(0, histories)
                .parallel()
                .filter(node -> !caller.isInterrupted())
                .forEach(node -> judge.check(node, Books.read(nodes.folder(node)), isSettled));
        requireUninterrupted();
    }

    private static void requireUninterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void settle(String when, Supplier<Optional<String>> missing)
            throws InterruptedException, StepFailedException {
        tell(when + "; waiting for one firm ledger");
        if (!patience(Duration.ofSeconds(1)).suffices(() -> missing.get().isEmpty())) {
            throw new StepFailedException("the nodes have not settled in " + settings.patienceSeconds() + " s after "
                    + when + missing.get().map(why -> ": " + why).orElse(""));
        }
        lookAtLinks();
    }

    private void load(SoakPlan plan) throws IOException, InterruptedException, StepFailedException {
        tell("the load begins, for " + settings.seconds() + " s, with " + witnesses.size() + " witnesses");
        long loadNanos = System.nanoTime();
        Pace pace = new Pace(nodes::areCalm, patience(Duration.ofMillis(25)));
        tasks.beside(() -> {
            for (Order order : plan.orders) {
                pace.advanceTo(order.atMillis());
                tasks.beside(() -> {
                    var unused = payers.pay(order);
                });
            }
            pace.advanceTo(settings.seconds() * 1_000L);
        });
        tasks.beside(() -> {
            for (Rental rental : plan.rentals) {
                pace.awaitTurn(rental.atMillis());
                tasks.beside(() -> renters.use(
                        renters.begin(rental.node(), renters.partner(rental), rental.lockMicros()),
                        rental.usedMillis()));
            }
        });
        try (ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor()) {
            var unused = watch.scheduleWithFixedDelay(
                    () -> showProgress(plan), PROGRESS.toSeconds(), PROGRESS.toSeconds(), TimeUnit.SECONDS);
            for (Kill kill : plan.kills) {
                pace.awaitTurn(kill.atMillis());
                int victim = kill.victim();
                killer.carryOut(kill, () -> {
                    tell("kill " + killer.done() + ": " + Devnet.name(victim));
                    judge().checkOwnPayments(victim, Books.read(nodes.folder(victim)));
                });
            }
            tasks.awaitAll();
        } finally {
            loadSeconds = Duration.ofNanos(System.nanoTime() - loadNanos).toSeconds();
        }
    }

    private void showProgress(SoakPlan plan) {
        tell(payers.acknowledged().size() + " of " + plan.allOrders() + " payments, "
                + renters.billsMicros().size() + " of " + plan.allRentals() + " rentals, " + killer.done() + " of "
                + settings.kills() + " kills; violations: "
                + findings.violations().size());
        lookAtLinks();
    }

    private synchronized void lookAtLinks() {
        for (int node = 0; node < settings.nodes(); node++) {
            for (int other : nodes.neighbours(node)) {
                links.set(Math.min(node, other) * settings.nodes() + Math.max(node, other));
            }
        }
    }

    private SoakJudge judge() {
        return new SoakJudge(
                nodes.ids(), payers.asked(), payers.acknowledged(), renters.begun(), renters.billsMicros(), findings);
    }

    private synchronized Result result(int histories) {
        SoakPlan plan = new SoakPlan(settings, witnesses);
        int allPairs = settings.nodes() * (settings.nodes() - 1) / 2;
        var pairs = new SoakReport.Pairs(allPairs, allPairs - links.cardinality());
        var payments = payers.figures(plan.allOrders());
        var rentals = renters.figures(plan.allRentals());
        var kills = killer.figures(settings.kills(), witnesses);
        SoakReport.shortfalls(pairs, payments, rentals, kills).forEach(findings::doubt);
        Outcome outcome = findings.outcome();
        return new Result(
                outcome,
                new SoakReport(
                        outcome.name().toLowerCase(Locale.ROOT),
                        settings,
                        loadSeconds,
                        pairs,
                        payments,
                        rentals,
                        kills,
                        histories,
                        findings.violations(),
                        findings.doubts()));
    }

    private void tell(String what) {
        say.accept(String.format(Locale.ROOT, "%6.1f s  %s", (System.nanoTime() - beganNanos) / 1e9, what));
    }
}
