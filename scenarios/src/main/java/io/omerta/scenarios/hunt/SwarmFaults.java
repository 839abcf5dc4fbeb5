package io.omerta.scenarios.hunt;

import static io.omerta.scenarios.hunt.FaultDraws.rounded;
import static io.omerta.scenarios.hunt.FaultDraws.text;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Draws all faults of a run, by swarm testing (Groce et al., ISSTA 2012): each run has a few kinds only, each with a rate of its own,
 * since one kind can mask another and too many stop all progress. Times are drawn by their logarithm, between the delay of a message
 * and the length of the run, so that one of the protocol's timeouts is as likely to be met as another.
 *
 * <p>If it is guided, it also confines a run's faults to a few types of message or one kind of step, at a rate that fits their
 * number, and prefers busy nodes and times. Unguided, it draws the same kinds for any message, step, server and time.
 */
final class SwarmFaults {
    private static final long OFFSET_NANOS_MAX = 25 * VirtualTime.SECOND;

    private static final int CRASHES_MAX = 1_000;

    private static final double ASYNCHRONOUS_SHARE = 0.25;

    private static final double COMMON_SHARE = 0.25;

    /** The faults of a run, each as YAML, and their kinds. */
    record Schedule(List<String> faults, List<FaultKind> kinds) {}

    private final Arena arena;
    private final FaultModel model;
    private final Census census;
    private final FaultPlaces places;
    private final boolean isGuided;
    private final boolean isReliable;
    private final long delay;
    private final long end;
    private final RandomStream stream;
    private final FaultDraws draws;

    /** Scales the probability of duplicates. */
    private double copyRate = 1;

    /**
     * @param delayNanos the mean delay of a message without faults
     * @param isReliable whether messages travel over the reliable transport
     */
    SwarmFaults(
            Arena arena,
            FaultModel model,
            Census census,
            Moments moments,
            long delayNanos,
            boolean isReliable,
            boolean isGuided,
            RandomStream stream) {
        this.arena = arena;
        this.model = model;
        this.census = census;
        this.isGuided = isGuided;
        this.isReliable = isReliable;
        this.end = arena.endNanos();
        this.delay = Math.max(1, Math.min(end / 20, Math.max(VirtualTime.MICROSECOND, delayNanos)));
        this.stream = stream;
        this.draws = new FaultDraws(stream);
        this.places = new FaultPlaces(arena, model, census, moments, delay, isGuided, stream);
    }

    /** The share of runs that have a kind. Kinds that others nearly cover, or that cannot act here, are rare. */
    private double share(FaultKind kind) {
        return switch (kind) {
            case CRASH, CRASH_STOP, DISK_LOSS -> 0.6;
            case DELAY_MESSAGE -> 0.55;
            case PARTITION -> 0.4;
            case DROP_MESSAGE -> isReliable ? 0 : 0.25;
            case DUPLICATE_MESSAGE -> isReliable ? 0 : 0.35;
            case PAUSE, CLOCK, DRIFT -> 0.25;
            case DISK -> census.has(Step.WRITE) ? 0.1 : 0;
            case LOSS -> isReliable ? 0.2 : 0.03;
            case CLOG, SLOW -> 0.07;
            case DUPLICATE, REORDER -> 0.03;
        };
    }

    /** The kinds that are worth a further fault in a run that has these. */
    List<FaultKind> kindsAfter(List<FaultKind> present) {
        List<FaultKind> allowed = model.after(present);
        List<FaultKind> useful =
                allowed.stream().filter(kind -> share(kind) > 0).toList();
        return useful.isEmpty() ? allowed : useful;
    }

    /** The kinds without which a search has not tried its model: the common ones, or if it has none, all that can act. */
    List<FaultKind> mainKinds() {
        List<FaultKind> useful = kindsAfter(List.of());
        List<FaultKind> common =
                useful.stream().filter(kind -> share(kind) >= COMMON_SHARE).toList();
        return common.isEmpty() ? useful : common;
    }

    /** One of some kinds, by their shares. */
    FaultKind oneOf(List<FaultKind> kinds) {
        double lot =
                stream.nextDouble() * kinds.stream().mapToDouble(this::share).sum();
        for (FaultKind kind : kinds) {
            lot -= share(kind);
            if (lot < 0) {
                return kind;
            }
        }
        return kinds.get(stream.nextInt(kinds.size()));
    }

    Schedule next() {
        Schedule schedule = new Schedule(new ArrayList<>(), new ArrayList<>());
        List<FaultKind> allowed = kindsAfter(List.of());
        if (allowed.isEmpty()) {
            return schedule;
        }
        if (model.isUnlimited() && draws.chance(ASYNCHRONOUS_SHARE)) {
            addAsynchrony(schedule);
            return schedule;
        }
        List<FaultKind> kinds = new ArrayList<>(allowed);
        kinds.removeIf(kind -> !draws.chance(share(kind)));
        if (kinds.isEmpty()) {
            kinds.add(oneOf(allowed));
        }
        places.drawFocus();
        if (model.isUnlimited()) {
            kinds.forEach(kind -> addMany(kind, schedule));
        } else {
            addCounted(kinds, schedule);
        }
        return schedule;
    }

    private static void add(FaultKind kind, String fault, Schedule schedule) {
        schedule.kinds().add(kind);
        schedule.faults().add(fault);
    }

    /** Many messages are very late, and nothing else fails. Ordering bugs need no more, and other faults only cost them operations. */
    private void addAsynchrony(Schedule schedule) {
        boolean isOfType = isGuided && draws.chance(0.4);
        long late = Math.max(lateness(), lateness());
        String servers = census.hasMessages() ? arena.allServers() : "all";
        add(
                FaultKind.DELAY_MESSAGE,
                "{type: delay-message, from: " + servers + ", to: " + servers
                        + (isOfType ? names("messages", Set.of(census.drawMessage().name)) : "") + ", probability: "
                        + text(isOfType ? draws.between(0.4, 0.7) : draws.between(0.2, 0.5)) + ", max_delay: "
                        + text(late)
                        + window(0, end, late) + "}",
                schedule);
    }

    private void addMany(FaultKind kind, Schedule schedule) {
        if (kind.isOfMessage()) {
            add(kind, manyMessages(kind), schedule);
            return;
        }
        if (kind == FaultKind.CRASH && census.has(Step.WRITE) && draws.chance(0.7)) {
            boolean isSlow = draws.chance(0.6);
            add(FaultKind.DISK, frailDisks(isSlow), schedule);
            if (isSlow && draws.chance(0.6)) {
                addPowerFailures(schedule);
                return;
            }
        }
        boolean atSteps = kind == FaultKind.CRASH && draws.chance(0.75);
        for (boolean more = atSteps; more; more = draws.chance(0.4)) {
            add(kind, manyCrashes(), schedule);
        }
        if (!atSteps || draws.chance(0.25)) {
            for (long count = kind == FaultKind.DISK ? 1 : (long) draws.between(1, 6); count > 0; count--) {
                add(kind, timed(kind), schedule);
            }
        }
    }

    /** With a slow flush, what depends on a write has time to spread before a crash takes the write back. */
    private String frailDisks(boolean isSlow) {
        long flush = isSlow ? rounded(draws.between(delay, 6.0 * delay)) : 0;
        return "{type: disk, nodes: " + arena.allServers() + (isSlow ? ", flush_time: " + text(flush) : "")
                + (!isSlow || stream.nextBoolean() ? ", unflushed: lose" : "") + window(0, end, flush) + "}";
    }

    /** All servers crash at once, so that no copy in another's memory makes up for a lost write. */
    private void addPowerFailures(Schedule schedule) {
        for (long count = (long) draws.between(2, 9); count > 0; count--) {
            long at = places.time();
            long downtime = Math.min(rounded(draws.between(delay / 100.0, 2.0 * delay)), end - at);
            add(
                    FaultKind.CRASH,
                    FaultKind.CRASH.head(text(at), text(downtime)) + ", nodes: " + arena.allServers() + inFlight()
                            + "}",
                    schedule);
        }
    }

    /** Within a model that counts faults, each strikes one node, message or step. */
    private void addCounted(List<FaultKind> kinds, Schedule schedule) {
        Census.Tally step = step();
        Census.Tally message = isGuided ? census.drawMessage() : census.allMessages();
        boolean atSteps = draws.chance(0.6);
        for (int count = 1 + Math.max(stream.nextInt(model.total()), stream.nextInt(model.total()));
                count > 0;
                count--) {
            kinds.retainAll(model.after(schedule.kinds()));
            if (kinds.isEmpty()) {
                return;
            }
            FaultKind kind = oneOf(kinds);
            String nth = ", nth: " + (long) draws.between(1, 4);
            if (kind.isOfMessage()) {
                long late = delayOf(kind);
                String how = kind == FaultKind.DROP_MESSAGE ? "" : ", delay: " + text(late);
                String from = kind == FaultKind.DUPLICATE_MESSAGE ? ", from: " + arena.allServers() : "";
                add(
                        kind,
                        "{type: " + kind.word() + from + names("messages", Set.of(message.name)) + nth + how
                                + window(places.time(), end, late) + "}",
                        schedule);
            } else if (atSteps && kind.isCrash() && kind != FaultKind.CRASH_STOP) {
                String disk = kind == FaultKind.DISK_LOSS ? ", lose_durable_state: true" : "";
                add(
                        kind,
                        crashAfter(step, places.one(places.server()), nth + disk, end / 4, places.time(), end),
                        schedule);
            } else {
                add(kind, timed(kind), schedule);
            }
        }
    }

    private String manyMessages(FaultKind kind) {
        boolean isCopy = kind == FaultKind.DUPLICATE_MESSAGE;
        double most = kind == FaultKind.DROP_MESSAGE ? 0.2 : 0.4;
        double count = census.allMessages().mean();
        double probability = draws.between(most / 8, most);
        Set<String> types = new TreeSet<>();
        String servers = arena.allServers();
        // Clients repeat no request, and a fault that names its type would.
        String from = !isCopy && (!census.hasMessages() || draws.chance(0.2)) ? "all" : servers;
        String to = servers;
        if (isGuided && draws.chance(isCopy ? 0.5 : 0.65)) {
            count = 0;
            do {
                Census.Tally type = census.drawMessage();
                count += types.add(type.name) ? type.mean() : 0;
            } while (draws.chance(0.35));
            // The other types keep the protocol going, so these can be struck on their way to most of a quorum.
            probability = draws.between(0.75 * most, 0.55 + most / 2);
        } else if (draws.chance(0.3)) {
            // One slow or lossy node, as a low priority is in PCT (Burckhardt et al., ASPLOS 2010).
            if (stream.nextBoolean()) {
                from = places.one(places.server());
                to = "all";
            } else {
                to = places.one(places.server());
            }
            probability = draws.between(most / 2, 2 * most);
        }
        probability = Math.max(probability, Math.min(0.5, 1 / count)) * (isCopy ? copyRate : 1);
        long late = delayOf(kind);
        long at = draws.chance(0.75) ? 0 : places.time();
        return "{type: " + kind.word() + ", from: " + from + ", to: " + to + names("messages", types)
                + ", probability: "
                + text(probability)
                + (kind == FaultKind.DROP_MESSAGE ? "" : ", max_delay: " + text(late))
                + window(at, at == 0 ? end : places.length(), late) + "}";
    }

    /** A copy that comes at once is counted twice, and a late one revives the past. */
    private long delayOf(FaultKind kind) {
        if (kind == FaultKind.DUPLICATE_MESSAGE && stream.nextBoolean()) {
            return rounded(draws.between(delay / 10.0, delay));
        }
        return kind == FaultKind.DROP_MESSAGE ? 0 : lateness();
    }

    /** A run with these kinds has grown too long. If each copy of a message is answered, their number grows exponentially. */
    void hadNoResult(List<FaultKind> kinds) {
        copyRate = kinds.contains(FaultKind.DUPLICATE_MESSAGE) ? Math.max(0.01, copyRate / 2) : copyRate;
    }

    private long lateness() {
        return rounded(2 * delay * StrictMath.pow(end / 6.0 / delay, StrictMath.sqrt(stream.nextDouble())));
    }

    private String manyCrashes() {
        Census.Tally step = step();
        // A fault that a quorum must suffer at once needs a high rate; a protocol that is slow to recover, a low one.
        double probability = draws.chance(0.5) && step.mean() < CRASHES_MAX
                ? draws.between(0.2, 0.7)
                : Math.min(0.5, draws.between(2, 40) / step.mean());
        long downtimeMax = (long) (end / Math.max(4, probability * step.mean()));
        String nodes = arena.allServers();
        if (arena.servers() <= FaultPlaces.NAMED_NODES_MAX) {
            int[] some = IntStream.range(0, arena.servers())
                    .filter(census::drawMayCrashOften)
                    .toArray();
            if (some.length < arena.servers() || draws.chance(0.15)) {
                nodes = some.length == 0 || some.length == arena.servers()
                        ? places.one(places.server())
                        : arena.ids(IntStream.of(some));
            }
        }
        return crashAfter(step, nodes, ", probability: " + text(probability), downtimeMax, 0, end);
    }

    private Census.Tally step() {
        if (!isGuided) {
            return census.all(census.has(Step.TIMER) && draws.chance(0.25) ? Step.TIMER : Step.RECEIVE);
        }
        if (census.has(Step.WRITE) && draws.chance(0.4)) {
            return stream.nextBoolean() ? census.all(Step.WRITE) : census.drawWrite();
        }
        return draws.chance(0.15) ? census.all(Step.RECEIVE) : census.drawStep();
    }

    /** Mostly so short that the node misses nothing, and has only lost its memory. */
    private String crashAfter(
            Census.Tally step, String nodes, String choice, long downtimeMax, long from, long length) {
        long downtime = rounded(
                draws.chance(0.7) ? draws.between(delay / 100.0, delay / 4.0) : draws.between(delay, downtimeMax));
        long lag = draws.chance(isReliable ? 0.4 : 0.75) ? 0 : rounded(draws.between(delay / 100.0, 2.0 * delay));
        return "{type: crash-after, nodes: " + nodes + ", step: " + ChoiceSchema.word(step.step)
                + names("names", Set.of(step.name)) + choice + (lag == 0 ? "" : ", lag: " + text(lag))
                + ", downtime: " + text(downtime) + (draws.chance(0.15) ? ", in_flight: drop" : "")
                + window(from, length, lag + downtime) + "}";
    }

    private String window(long from, long length, long aftermath) {
        long until = Math.max(1, Math.min(end, arena.healedNanos() - aftermath));
        long at = Math.min(from, until - 1);
        return ", at: " + text(at) + ", duration: " + text(Math.min(length, until - at));
    }

    private String timed(FaultKind kind) {
        boolean isLasting = (kind == FaultKind.DISK || kind == FaultKind.DRIFT) && stream.nextBoolean();
        long at = isLasting ? 0 : places.time();
        long room = Math.max(1, (arena.healedNanos() - at) / (kind.lingers() ? 2 : 1));
        long length =
                kind.isCrash() && draws.chance(0.25) ? rounded(draws.between(delay / 100.0, delay)) : places.length();
        String nodes = ", nodes: " + places.victims(kind);
        return kind.head(text(at), text(Math.min(isLasting ? end : length, Math.min(end - at, room))))
                + switch (kind) {
                    case PARTITION -> places.partition() + inFlight();
                    case CRASH, CRASH_STOP, DISK_LOSS -> nodes + inFlight();
                    case SLOW -> nodes + ", processing_delay: " + text(Math.min(room, lateness()));
                    case LOSS, DUPLICATE -> nodes + ", probability: " + text(draws.between(0.2, 1));
                    case REORDER -> nodes + ", probability: " + text(draws.between(0.2, 1)) + ", max_delay: "
                            + text(Math.min(room, lateness()));
                    case CLOCK -> nodes + ", offset: " + clockOffset(delay, end, stream);
                    case DRIFT -> nodes + ", drift_ppm: " + FaultKind.drawDriftPpm(stream);
                    case DISK -> nodes + ", flush_time: "
                            + text(Math.min(room, rounded(draws.between(delay, 8.0 * delay))));
                    case PAUSE, CLOG -> nodes;
                    case DELAY_MESSAGE, DROP_MESSAGE, DUPLICATE_MESSAGE -> throw new IllegalArgumentException(
                            kind.word() + " has no time of its own");
                }
                + "}";
    }

    /** A jump forwards or back, on the scale of the run. */
    static String clockOffset(long delayNanos, long endNanos, RandomStream stream) {
        double most = Math.min(OFFSET_NANOS_MAX, endNanos);
        double least = Math.min(delayNanos, most);
        return (stream.nextBoolean() ? "-" : "")
                + text(rounded(least * StrictMath.pow(most / least, StrictMath.sqrt(stream.nextDouble()))));
    }

    private String inFlight() {
        return draws.chance(0.3) ? ", in_flight: drop" : "";
    }

    private static String names(String key, Set<String> names) {
        return names.isEmpty() || names.contains("")
                ? ""
                : ", " + key + ": " + names.stream().map(Resolved::quote).toList();
    }
}
