package io.omerta.scenarios.hunt;

import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.disk.Unflushed;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.random.RandomStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Draws the rules of runs within a fault model. One kind of fault can mask another, and too many stop all progress, so a run has few
 * rules or a few kinds only (swarm testing: Groce et al., ISSTA 2012). Chances follow from how often earlier runs had each step.
 *
 * <p>A run has one to four rules, or each kind with a chance of its own. A rule is meant to fire 2 to 40 times, at once or up to ten
 * message delays after its step, mostly at the acting server. An outage lasts from a hundredth of a message's delay to half of the
 * run; faults of messages and disks may last throughout. Ready-made clients are never the victim, and the reliable transport holds no
 * links.
 */
final class RuleDraws {
    private static final double COMMON_SHARE = 0.25;
    private static final MathContext FOUR_DIGITS = new MathContext(4, RoundingMode.DOWN);

    private final Arena arena;
    private final FaultModel model;
    private final boolean isCounted;
    private final boolean isReliable;
    private final boolean reacts;
    private final boolean isPlan;
    private final RandomStream stream;
    private final FaultDraws draws;
    private final long delay;
    private final List<Long> moments;
    private final Frequencies<Mark> marks = new Frequencies<>();
    private final Frequencies<Long> behaviours = new Frequencies<>();
    private final Frequencies<String> messages = new Frequencies<>();

    /** Scales the chance of duplicates. If each copy of a message is answered, their number grows exponentially. */
    private double copyRate = 1;

    /**
     * @param first the steps of the undisturbed run
     * @param reacts false for faults at random times only
     * @param isPlan whether each fault must be of the very type that the model names
     */
    RuleDraws(Arena arena, FaultModel model, RunSteps first, boolean reacts, boolean isPlan, RandomStream stream) {
        this.arena = arena;
        this.model = model;
        this.isCounted = !model.isUnlimited();
        this.isReliable = first.isReliable();
        this.reacts = reacts;
        this.isPlan = isPlan;
        this.stream = stream;
        this.draws = new FaultDraws(stream);
        this.delay = arena.delayNanos();
        this.moments = first.moments;
        learn(first);
    }

    void learn(RunSteps steps) {
        marks.add(steps.marks());
        behaviours.add(steps.behaviours);
        messages.add(steps.messages);
    }

    /** A run with these rules has grown too long. */
    void flooded(List<Rule> rules) {
        if (rules.stream().anyMatch(rule -> rule.kind() == FaultKind.DUPLICATE_MESSAGE)) {
            copyRate = Math.max(0.01, copyRate / 2);
        }
    }

    /** Distinct behaviours in all runs so far. */
    int behaviours() {
        return behaviours.keys().size();
    }

    private boolean writes() {
        return marks.keys().stream().anyMatch(mark -> mark.kind() == Mark.Kind.WRITE);
    }

    /** The share of runs that have a kind. Kinds that others nearly cover, or that cannot act here, are rare. */
    private double share(FaultKind kind) {
        return switch (kind) {
            case CRASH, CRASH_STOP, DISK_LOSS, DELAY_MESSAGE -> 0.55;
            case PARTITION -> 0.5;
            case DROP_MESSAGE -> isReliable ? 0 : 0.25;
            case DUPLICATE_MESSAGE -> isReliable ? 0 : 0.3;
            case PAUSE, CLOCK, DRIFT -> 0.25;
            case DISK -> writes() ? 0.05 : 0;
            case LOSS -> isReliable ? 0.2 : 0.03;
            case CLOG, SLOW -> 0.05;
            case DUPLICATE, REORDER -> 0.03;
        };
    }

    /** A kind that the user has named is never rare. */
    private double weight(FaultKind kind) {
        return model.namesKinds() ? Math.max(COMMON_SHARE, share(kind)) : share(kind);
    }

    private static List<FaultKind> kinds(List<Rule> rules) {
        return rules.stream()
                .flatMap(rule -> Collections.nCopies(Math.min(FaultModel.MOST, rule.most()), rule.kind()).stream())
                .toList();
    }

    /** The kinds that are worth a further rule in a run that has these. */
    List<FaultKind> kindsAfter(List<Rule> rules) {
        List<FaultKind> allowed = model.after(isCounted ? kinds(rules) : List.of());
        List<FaultKind> useful =
                allowed.stream().filter(kind -> share(kind) > 0).toList();
        return useful.isEmpty() ? allowed : useful;
    }

    /** The kinds without which a search has not tried its model: the common ones, or if it has none, all that can act. */
    List<FaultKind> mainKinds() {
        List<FaultKind> useful = kindsAfter(List.of());
        List<FaultKind> common =
                useful.stream().filter(kind -> weight(kind) >= COMMON_SHARE).toList();
        return common.isEmpty() ? useful : common;
    }

    /** Adds the rules of one run. */
    void fill(List<Rule> rules) {
        if (isCounted) {
            int count = 1 + Math.max(stream.nextInt(model.total()), stream.nextInt(model.total()));
            while (kinds(rules).size() < count && !kindsAfter(rules).isEmpty()) {
                addAny(rules);
            }
            return;
        }
        if (stream.nextBoolean()) {
            for (int count = (int) draws.between(1, 5); count > 0; count--) {
                addAny(rules);
            }
        } else {
            kindsAfter(rules).stream().filter(kind -> draws.chance(share(kind))).forEach(kind -> add(kind, rules));
        }
        if (rules.isEmpty()) {
            addAny(rules);
        }
    }

    /** Adds a rule, if the model has room for one. */
    void addAny(List<Rule> rules) {
        List<FaultKind> kinds = kindsAfter(rules);
        double lot =
                stream.nextDouble() * kinds.stream().mapToDouble(this::weight).sum();
        for (FaultKind kind : kinds) {
            lot -= weight(kind);
            if (lot <= 0 || kind == kinds.getLast()) {
                add(kind, rules);
                return;
            }
        }
    }

    private void add(FaultKind kind, List<Rule> rules) {
        boolean mayHold = reacts && !isReliable && !messages.keys().isEmpty();
        boolean holds = kind == FaultKind.DELAY_MESSAGE && mayHold && draws.chance(0.5);
        if (holds && !isCounted && stream.nextBoolean()) {
            rules.add(atStep(kind, rules));
        } else if (holds || (kind == FaultKind.DUPLICATE_MESSAGE && mayHold && draws.chance(0.35))) {
            rules.add(atArrival(kind, rules));
        } else if (kind.isOfMessage()
                || kind == FaultKind.DISK
                || !reacts
                || marks.keys().isEmpty()
                || draws.chance(0.15)) {
            rules.add(planned(kind));
        } else if (kind.isCrash() && kind != FaultKind.CRASH_STOP && !isPlan && draws.chance(0.5)) {
            rules.add(new Rule.Planned(kind, List.of(crashAfter(kind))));
        } else {
            rules.add(atStep(kind, rules));
        }
        boolean hasDisks = rules.stream().anyMatch(rule -> rule.kind() == FaultKind.DISK);
        if (kind == FaultKind.CRASH
                && !isCounted
                && !hasDisks
                && kindsAfter(rules).contains(FaultKind.DISK)
                && draws.chance(0.6)) {
            rules.add(planned(FaultKind.DISK));
        }
    }

    /** A rule of a kind that certainly adds a fault to its run. */
    Rule.Planned planned(FaultKind kind) {
        if (kind.isOfMessage()) {
            return new Rule.Planned(kind, List.of(ofMessages(kind)));
        }
        if (kind == FaultKind.DISK && !isCounted) {
            return new Rule.Planned(kind, List.of(frailDisks()));
        }
        Effect effect = Effect.draw(kind, isCounted, arena, draws);
        List<Fault> faults = new ArrayList<>();
        boolean isLasting = (kind == FaultKind.DRIFT || kind == FaultKind.DISK) && stream.nextBoolean();
        int count = isCounted || isLasting || arena.isBounded() ? 1 : (int) draws.between(1, 9);
        while (faults.size() < count) {
            long at = isLasting ? 0 : time(effect.lingerNanos());
            long room = Math.max(1, arena.deadline(kind, at, effect.lingerNanos()) - at);
            int node = draws.oneOf(arena.busiest());
            faults.add(effect.fault(
                    effect.aim(node, node, arena, stream), at, isLasting ? room : Math.min(room, length(kind)), arena));
        }
        return new Rule.Planned(kind, faults);
    }

    /** Mostly while work begins, or while servers are busy. It leaves time for what lingers. */
    private long time(long lingerNanos) {
        long end = Math.max(1, Math.min(arena.endNanos(), arena.healedNanos() - lingerNanos));
        double nanos = arena.busyNanos() > 0 && draws.chance(0.6)
                ? stream.nextDouble() * arena.busyNanos()
                : !moments.isEmpty() && draws.chance(0.8)
                        ? draws.oneOf(moments) + stream.nextDouble() * delay
                        : stream.nextDouble() * end;
        long time = (long) nanos % end;
        return BigDecimal.valueOf(time).round(FOUR_DIGITS).longValue();
    }

    /** A restart is mostly so short that the node misses nothing, and has only lost its memory. */
    private long length(FaultKind kind) {
        return kind.isCrash() && draws.chance(0.55)
                ? draws.nanos(delay / 100.0, delay)
                : draws.longer(delay, arena.longestNanos());
    }

    /** The faults that a rule may cause: in a model that counts them, one or a few. */
    private int most(FaultKind kind, List<Rule> rules) {
        List<FaultKind> present = new ArrayList<>(kinds(rules));
        int most = 0;
        do {
            present.add(kind);
            most++;
        } while (isCounted && model.after(present).contains(kind) && stream.nextBoolean());
        return isCounted ? most : Integer.MAX_VALUE;
    }

    /** How often a rule should fire in a run. */
    private double expected(int most) {
        return isCounted ? most * draws.between(1, 2.5) : draws.between(2, 40);
    }

    private Rule atStep(FaultKind kind, List<Rule> rules) {
        int most = most(kind, rules);
        Mark until = draws.chance(0.4) ? mark(any -> true) : null;
        return new Rule.AtStep(
                when(expected(most)),
                // Without a lag, a cut or crash also takes what the step has sent and has not left yet.
                draws.chance(0.3) ? 0 : draws.nanos(delay / 50.0, draws.chance(0.5) ? delay : 10.0 * delay),
                Effect.draw(kind, isCounted, arena, draws),
                until == null ? length(kind) : draws.longer(arena.longestNanos() / 4.0, arena.longestNanos()),
                until,
                stream.nextBoolean(),
                arena.servers() < arena.nodes().count() && stream.nextBoolean(),
                most);
    }

    /** A kind of step, one behaviour, or any behaviour: then a rare one is as likely a target as a heartbeat. */
    private ToDoubleFunction<Handler> when(double expected) {
        // With few faults, a high chance would spend them all on the first steps.
        double most = isCounted ? 0.6 : 0.9;
        double lot = stream.nextDouble();
        if (lot < 0.45) {
            Mark mark = mark(any -> true);
            double chance = expected / marks.mean(mark::covers);
            return handler -> handler.has(mark) ? Math.min(most, chance) : 0;
        }
        if (lot < 0.7) {
            long behaviour = behaviours.draw(any -> true, stream).orElse(0L);
            double chance = expected / behaviours.meanOf(behaviour);
            return handler -> handler.behaviour() == behaviour ? Math.min(most, chance) : 0;
        }
        double each = expected / behaviours();
        Map<Long, Double> chances = new HashMap<>();
        behaviours.keys().forEach(behaviour -> chances.put(behaviour, each / behaviours.meanOf(behaviour)));
        return handler -> Math.min(most, chances.getOrDefault(handler.behaviour(), each));
    }

    /** States count most: they are few, and a model reports what matters to it. */
    private Mark mark(Predicate<Mark> test) {
        Predicate<Mark> preferred = draws.chance(0.3) ? test.and(mark -> mark.kind() == Mark.Kind.STATE) : test;
        return marks.draw(preferred, stream).or(() -> marks.draw(test, stream)).orElse(new Mark(Mark.Kind.RECEIVE, ""));
    }

    private Rule atArrival(FaultKind kind, List<Rule> rules) {
        int most = most(kind, rules);
        String type = messages.draw(any -> true, stream).orElseThrow();
        double chance = Math.min(0.7, expected(most) / messages.meanOf(type));
        boolean mayCrash = rules.stream().anyMatch(rule -> rule.kind().isCrash());
        return new Rule.AtArrival(
                kind,
                type,
                kind == FaultKind.DUPLICATE_MESSAGE ? chance * copyRate : chance,
                draws.longer(arena.longestNanos() / 4.0, arena.longestNanos()),
                mayCrash && draws.chance(0.4) ? new Mark(Mark.Kind.RESTART, "") : mark(any -> true),
                most);
    }

    /** With a slow flush, what depends on a write has time to spread before a crash takes the write back. */
    private Fault frailDisks() {
        boolean isSlow = draws.chance(0.6);
        long flush = isSlow ? draws.nanos(delay, Math.min(6 * delay, arena.latestNanos())) : DiskFault.USUAL_TIME;
        Unflushed unflushed =
                isSlow && stream.nextBoolean() ? Unflushed.ANY : draws.chance(0.7) ? Unflushed.LOSE : Unflushed.TEAR;
        return new DiskFault(
                0, Math.max(1, arena.deadline(FaultKind.DISK, 0, flush)), arena.allServers(), unflushed, flush);
    }

    /** Unlike a crash at a time, this one lets all leave that the step has sent. */
    private Fault crashAfter(FaultKind kind) {
        boolean isWrite = writes() && draws.chance(0.4);
        Mark mark = mark(each -> isWrite ? each.kind() == Mark.Kind.WRITE : each.step() != null);
        double count = marks.mean(mark::covers);
        // A fault that a quorum must suffer at once needs a high rate; a protocol that is slow to recover, a low one.
        double chance = stream.nextBoolean() && count < 1_000 && !arena.isBounded()
                ? draws.between(0.2, 0.7)
                : Math.min(0.5, draws.between(2, 40) / count);
        long downtime = draws.chance(0.7)
                ? draws.nanos(delay / 100.0, delay / 4.0)
                : draws.nanos(delay, arena.endNanos() / Math.max(4, isCounted ? 1 : chance * count));
        long lag = draws.chance(isReliable ? 0.4 : 0.75) ? 0 : draws.nanos(delay / 100.0, 2.0 * delay);
        long at = isCounted && stream.nextBoolean() ? time(lag + downtime) : 0;
        return new ChosenFault.CrashAfter(
                at,
                Math.max(1, arena.deadline(kind, at, lag + downtime) - at),
                isCounted || draws.chance(0.15) ? arena.one(draws.oneOf(arena.busiest())) : arena.allServers(),
                Objects.requireNonNull(mark.step()),
                mark.name().isEmpty() ? List.of() : List.of(mark.name()),
                choice(chance),
                lag,
                downtime,
                kind == FaultKind.DISK_LOSS,
                draws.chance(0.15) ? Fault.InFlight.DROP : Fault.InFlight.DELIVER);
    }

    private ChosenFault.Choice choice(double chance) {
        return isCounted
                ? ChosenFault.Choice.nth((long) draws.between(1, 4))
                : ChosenFault.Choice.each(FaultDraws.roundedShare(chance));
    }

    private Fault ofMessages(FaultKind kind) {
        boolean isCopy = kind == FaultKind.DUPLICATE_MESSAGE;
        double most = kind == FaultKind.DROP_MESSAGE ? 0.2 : 0.5;
        Set<String> types = new TreeSet<>();
        // Clients repeat no request, and a fault that names its type would.
        NodeSelector from = !isCopy && messages.keys().isEmpty() ? new NodeSelector.All() : arena.allServers();
        NodeSelector to = arena.allServers();
        double chance = draws.between(most / (kind == FaultKind.DELAY_MESSAGE ? 3 : 8), most);
        if (isCounted || draws.chance(0.5)) {
            do {
                messages.draw(any -> true, stream).ifPresent(types::add);
            } while (!isCounted && draws.chance(0.35));
            // The other types keep the protocol going, so these can be struck on their way to most of a quorum.
            chance = draws.between(0.75 * most, 0.5 + most / 2);
        } else if (draws.chance(0.2)) {
            // One slow or lossy node, as a low priority is in PCT (Burckhardt et al., ASPLOS 2010).
            to = arena.one(draws.oneOf(arena.busiest()));
            chance = draws.between(most / 2, 1.6 * most);
        }
        chance = Math.max(chance, Math.min(0.5, 1 / messages.mean(type -> types.isEmpty() || types.contains(type))));
        // A copy that comes at once is counted twice, and a late one revives the past.
        long late = kind == FaultKind.DROP_MESSAGE
                ? 0
                : isCopy && stream.nextBoolean()
                        ? draws.nanos(delay / 10.0, delay)
                        : Math.max(
                                draws.longer(2 * delay, arena.latestNanos()),
                                draws.longer(2 * delay, arena.latestNanos()));
        long at = !isCounted && !arena.isBounded() && draws.chance(0.85) ? 0 : time(late);
        return kind.ofMessages(
                at,
                Math.max(1, arena.deadline(kind, at, late) - at),
                from,
                to,
                List.copyOf(types),
                choice(isCopy ? chance * copyRate : chance),
                new ChosenFault.Delay(late, !isCounted));
    }
}
