package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.redteam.legal.Blank;
import io.omerta.sim.agents.redteam.legal.Flag;
import io.omerta.sim.agents.redteam.legal.NameList;
import io.omerta.sim.agents.redteam.legal.Numbers;
import io.omerta.sim.agents.redteam.legal.SchemaValues;
import java.util.ArrayList;
import java.util.List;

/** {@link FaultLimits} turned from a test of one fault into the values that pass it. */
final class FaultBlanks {
    private static final String AT = "at";
    private static final String DURATION = "duration";
    private static final String FOREVER = "forever";
    private static final String LOSES_DISK = "lose_durable_state";
    private static final String OFFSET = "offset";
    private static final String DRIFT = "drift_ppm";

    private final FaultLimits limits;
    private final List<String> used;
    private final String type;
    private final JsonNode move;
    private final boolean heals;

    /** The fields whose time passes after the duration, and must end by the time of healing too. */
    private final List<String> delays;

    /** @param used the kinds of the plan's earlier faults */
    FaultBlanks(FaultLimits limits, List<String> used, JsonNode move) {
        this.limits = limits;
        this.used = used;
        this.type = move.path(PlanMoves.TYPE).asText();
        this.move = move;
        this.heals = limits.healedNanos() != Long.MAX_VALUE;
        this.delays = switch (type) {
            case "slow" -> List.of("processing_delay");
            case "reorder" -> List.of("max_delay");
            case "delay-message", "duplicate-message" -> List.of("delay");
            case "crash-after" -> List.of("lag", "downtime");
            default -> List.of();
        };
    }

    /** Whether the plan may get another fault of the type. */
    boolean hasRoom() {
        return switch (type) {
            case "crash" -> room("crash") + room("crash-stop") + room("disk-loss") > 0;
            case "clock" -> room("clock") + room("drift") > 0;
            default -> room(type) > 0;
        };
    }

    private int room(String... kinds) {
        return limits.room(used, List.of(kinds));
    }

    Blank narrowed(Blank blank) {
        String name = blank.name();
        if (blank.values() instanceof Numbers numbers) {
            return narrowed(blank, numbers);
        }
        if (name.equals("nodes") && blank.values() instanceof NameList nodes && limits.countsNodes()) {
            Blank counted = new Blank(name, new NameList(nodes.names(), 1, nodesMax()), false);
            return type.equals("crash") ? counted.after(DURATION, LOSES_DISK) : counted.after(OFFSET, DRIFT);
        }
        if (type.equals("crash") && name.equals(LOSES_DISK)) {
            boolean mayKeep = room("crash") + room("crash-stop") > 0;
            return new Blank(name, new Flag(mayKeep, room("disk-loss") > 0), mayKeep);
        }
        if (type.equals("link") && blank.values() instanceof NameList nodes) {
            List<String> others = new ArrayList<>(nodes.names());
            if (name.equals("to") && move.path("from").size() == 1) {
                others.remove(move.path("from").path(0).asText());
            }
            Blank end = new Blank(name, new NameList(others, 1, others.size()), false);
            return name.equals("to") ? end.after("from") : end;
        }
        return blank;
    }

    private Blank narrowed(Blank blank, Numbers numbers) {
        String name = blank.name();
        if (name.equals(AT)) {
            boolean mustHeal = heals && !(type.equals("crash") && room(stopped()) > 0);
            long latest =
                    Math.min(limits.endNanos(), mustHeal ? limits.healedNanos() - 1 - delays.size() : Long.MAX_VALUE);
            Blank at = new Blank(name, numbers.within(0, latest), blank.isOptional());
            return heals && type.equals("crash") ? at.after(LOSES_DISK) : at;
        }
        if (name.equals(DURATION)) {
            return duration(numbers, blank.isOptional());
        }
        if (delays.contains(name)) {
            return delay(name, numbers);
        }
        return switch (type + "." + name) {
            case "delay-message.max_delay", "duplicate-message.max_delay" -> new Blank(name, SchemaValues.NONE, true);
            case "link.delay" -> new Blank(name, numbers, false);
            case "clock.offset" -> {
                long most = room("clock") > 0 ? FaultLimits.OFFSET_NANOS_MAX : 0;
                yield new Blank(name, numbers.within(-most, most), true);
            }
            case "clock.drift_ppm" -> {
                boolean mayDrift = (jumps() ? room("clock", "drift") : room("drift")) > 0;
                long most = mayDrift ? FaultLimits.DRIFT_PPM_MAX * 1_000_000L : 0;
                Numbers drifts = numbers.within(-most, most);
                yield new Blank(name, room("clock") > 0 ? drifts : drifts.withoutZero(), room("clock") > 0)
                        .after(OFFSET);
            }
            default -> blank;
        };
    }

    private long leftNanos() {
        return heals ? limits.healedNanos() - KeyValues.nanos(move.path(AT)) : Long.MAX_VALUE;
    }

    private Blank duration(Numbers numbers, boolean isOptional) {
        boolean isCrash = type.equals("crash");
        long bound = isCrash || type.equals("clock") ? Long.MAX_VALUE : limits.boundNanos();
        boolean mayEnd = !isCrash || room(restarted()) > 0;
        boolean mayLast = isCrash ? room(stopped()) > 0 : !heals && bound == Long.MAX_VALUE;
        Numbers durations = numbers.within(1, mayEnd ? Math.min(bound, leftNanos() - delays.size()) : 0);
        Blank duration = new Blank(DURATION, mayLast ? durations : durations.or(""), mayLast && isOptional);
        return isCrash ? duration.after(LOSES_DISK, heals ? AT : "") : heals ? duration.after(AT) : duration;
    }

    /** Each later delay keeps a nanosecond. */
    private Blank delay(String name, Numbers numbers) {
        int place = delays.indexOf(name);
        long most = Math.min(limits.boundNanos(), leftNanos() - (heals ? KeyValues.nanos(move.path(DURATION)) : 0));
        long before = place == 0 ? 0 : KeyValues.nanos(move.path(delays.get(0)));
        Blank delay = new Blank(name, numbers.within(0, most - before - (delays.size() - 1 - place)), false);
        return most == Long.MAX_VALUE ? delay : delay.after(heals ? DURATION : "", place == 0 ? "" : delays.get(0));
    }

    private String[] stopped() {
        return move.path(LOSES_DISK).asBoolean()
                ? new String[] {"crash-stop", "disk-loss"}
                : new String[] {"crash-stop"};
    }

    private String restarted() {
        return move.path(LOSES_DISK).asBoolean() ? "disk-loss" : "crash";
    }

    private boolean jumps() {
        return KeyValues.nanos(move.path(OFFSET)) != 0;
    }

    /** Before the fields that decide its kind, the most for any. */
    private int nodesMax() {
        if (type.equals("crash")) {
            if (!move.has(DURATION)) {
                return Math.max(room("crash-stop"), Math.max(room("crash"), room("disk-loss")));
            }
            return move.path(DURATION).asText(FOREVER).equals(FOREVER) ? room(stopped()) : room(restarted());
        }
        if (type.equals("clock")) {
            if (!move.has(OFFSET) && !move.has(DRIFT)) {
                return Math.max(room("clock"), room("drift"));
            }
            return move.path(DRIFT).asDouble() == 0 ? room("clock") : jumps() ? room("clock", "drift") : room("drift");
        }
        return room(type);
    }
}
