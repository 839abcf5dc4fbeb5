package io.omerta.scenarios.hunt;

import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.disk.Unflushed;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What a rule does to nodes, and to which. {@link FaultKind#DELAY_MESSAGE} stands for links that hold their messages, and lose none.
 *
 * @param whom if it is {@link Whom#MINORITY}, a partition cuts those nodes off together
 * @param rest the other end of the links that are cut or held
 * @param amountNanos a delay, the time of a flush, or the jump of a clock
 * @param share of the messages that are struck, or of its rate that a clock gains
 */
record Effect(
        FaultKind kind,
        Whom whom,
        Rest rest,
        Direction direction,
        Fault.InFlight inFlight,
        long amountNanos,
        double share) {
    private static final int MINORITY_MAX = 50;

    enum Whom {
        ACTOR,
        /** The server that the actor has last received a message from. */
        PEER,
        ANOTHER,
        /** The actor and others. */
        MINORITY,
        ALL
    }

    enum Rest {
        /** Clients reach both sides, as one does that still talks to a deposed leader. */
        SERVERS,
        EVERYONE,
        ONE_SERVER
    }

    enum Direction {
        BOTH,
        IN,
        OUT
    }

    /** The nodes of one firing. An empty {@code rest} stands for all others. */
    record Victims(Set<Integer> side, Set<Integer> rest) {
        boolean separates(int one, int other) {
            return side.contains(one) && (rest.isEmpty() ? !side.contains(other) : rest.contains(other));
        }
    }

    /** Draws the effect of a rule. In a model that counts faults, each but a partition strikes one node. */
    static Effect draw(FaultKind kind, boolean isCounted, Arena arena, FaultDraws draws) {
        boolean isOfLinks = kind == FaultKind.PARTITION || kind == FaultKind.DELAY_MESSAGE;
        Whom whom = draws.chance(0.75) ? Whom.ACTOR : draws.chance(0.5) ? Whom.PEER : Whom.ANOTHER;
        if ((kind == FaultKind.PARTITION || !isCounted) && draws.chance(0.15)) {
            whom = Whom.MINORITY;
        } else if (!isCounted && kind.isCrash() && draws.chance(0.2)) {
            whom = Whom.ALL; // then no copy in another's memory makes up for a lost write
        }
        double sign = draws.chance(0.5) ? 1 : -1;
        long amount = switch (kind) {
            case CLOCK ->
                (long) sign
                        * draws.longer(arena.delayNanos(), Math.min(FaultLimits.OFFSET_NANOS_MAX, arena.endNanos()));
            case DISK -> draws.nanos(arena.delayNanos(), Math.min(8 * arena.delayNanos(), arena.latestNanos()));
            case SLOW, REORDER -> draws.longer(2 * arena.delayNanos(), arena.latestNanos());
            default -> 0;
        };
        return new Effect(
                kind,
                whom,
                draws.chance(0.6)
                        ? Rest.SERVERS
                        : kind == FaultKind.PARTITION && draws.chance(0.5) ? Rest.EVERYONE : Rest.ONE_SERVER,
                !isOfLinks || draws.chance(0.5) ? Direction.BOTH : draws.chance(0.5) ? Direction.IN : Direction.OUT,
                draws.chance(kind.isCrash() ? 0.2 : 0.5) ? Fault.InFlight.DROP : Fault.InFlight.DELIVER,
                amount,
                kind == FaultKind.DRIFT ? sign * draws.share(0.01, 0.5) : draws.share(0.2, 1));
    }

    /** How long what it has delayed can be under way after its end. */
    long lingerNanos() {
        return kind == FaultKind.CLOCK ? 0 : amountNanos;
    }

    Victims aim(int actor, int peer, Arena arena, RandomStream stream) {
        int servers = arena.servers();
        int another = (actor + 1 + stream.nextInt(Math.max(1, servers - 1))) % servers;
        int victim =
                whom == Whom.PEER && peer != actor ? peer : whom == Whom.PEER || whom == Whom.ANOTHER ? another : actor;
        Set<Integer> side = new TreeSet<>(List.of(victim));
        if (whom == Whom.ALL) {
            IntStream.range(0, servers).forEach(side::add);
        } else if (whom == Whom.MINORITY) {
            for (int more = Math.min(MINORITY_MAX, (servers - 1) / 2) - 1; more > 0; more--) {
                side.add(stream.nextInt(servers));
            }
        }
        if (kind != FaultKind.PARTITION && kind != FaultKind.DELAY_MESSAGE) {
            return new Victims(side, Set.of());
        }
        int one = victim != actor ? actor : peer != actor && stream.nextBoolean() ? peer : another;
        if (rest == Rest.ONE_SERVER && !side.contains(one)) {
            return new Victims(side, Set.of(one));
        }
        int count = rest == Rest.EVERYONE || side.size() == servers ? arena.cuttable() : servers;
        Set<Integer> others = new TreeSet<>();
        if (count <= Arena.FEW_NODES || count < arena.nodes().count()) {
            IntStream.range(0, count).filter(node -> !side.contains(node)).forEach(others::add);
        }
        return new Victims(side, others);
    }

    /** Whether held links keep a message. */
    boolean holds(Victims victims, int from, int to) {
        return (direction != Direction.IN && victims.separates(from, to))
                || (direction != Direction.OUT && victims.separates(to, from));
    }

    /** One firing as a fault of a scenario. Held links have none: each message is a fault of its own. */
    Fault fault(Victims victims, long at, long length, Arena arena) {
        NodeSelector nodes = arena.select(victims.side());
        return switch (kind) {
            case PARTITION -> partition(victims, at, length, arena);
            case CRASH, DISK_LOSS -> new Fault.Crash(at, length, nodes, kind == FaultKind.DISK_LOSS, inFlight);
            case CRASH_STOP -> new Fault.Crash(at, Fault.FOREVER, nodes, false, inFlight);
            case PAUSE -> new Fault.Pause(at, length, nodes);
            case CLOG -> new Fault.Clog(at, length, nodes);
            case SLOW -> new Fault.Slow(at, length, nodes, amountNanos);
            case LOSS -> new Fault.Loss(at, length, nodes, share, null);
            case DUPLICATE -> new Fault.Duplicate(at, length, nodes, share);
            case REORDER -> new Fault.Reorder(at, length, nodes, share, amountNanos);
            case CLOCK -> new Fault.Clock(at, length, nodes, amountNanos, 0);
            case DRIFT -> new Fault.Clock(at, length, nodes, 0, Math.rint(share * 1e6));
            case DISK -> new DiskFault(at, length, nodes, Unflushed.ANY, amountNanos);
            case DELAY_MESSAGE, DROP_MESSAGE, DUPLICATE_MESSAGE ->
                throw new IllegalStateException(kind.word() + " strikes messages, not nodes");
        };
    }

    private Fault partition(Victims victims, long at, long length, Arena arena) {
        boolean isNamed = !victims.rest().isEmpty();
        List<NodeSelector> groups = List.of(
                arena.select(victims.side()), isNamed ? arena.select(victims.rest()) : new NodeSelector.Others());
        // "The others" can only be the last group.
        boolean isOneWay = direction == Direction.OUT || (direction == Direction.IN && isNamed);
        return new Fault.Partition(
                at,
                length,
                isOneWay ? Fault.PartitionShape.ONE_WAY : Fault.PartitionShape.SYMMETRIC,
                isOneWay && direction == Direction.IN ? groups.reversed() : groups,
                0,
                inFlight);
    }
}
