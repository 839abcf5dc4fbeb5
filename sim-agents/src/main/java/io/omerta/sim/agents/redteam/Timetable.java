package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import java.util.List;
import java.util.Optional;

/** Fits moves to the hours of a world, which the attacker knows. Among laptops, most drawn moves would otherwise reach nobody. */
final class Timetable {
    /** No node begins a session that ends so shortly before it goes offline. */
    private static final long MARGIN_SECONDS = 180;

    private static final long SESSION_SECONDS_MIN = 600;

    private final Challenge.World world;
    private final List<String> honest;
    private final MoveSampler sampler;

    Timetable(Challenge challenge, MoveSampler sampler) {
        this.world = challenge.world();
        this.honest = challenge.honest();
        this.sampler = sampler;
    }

    /** The move with a partner or an audience that is online, if there is one. */
    Move fitted(Move move) {
        if (world.offline().isEmpty()) {
            return move;
        }
        if (move.kind() == MoveKind.RENT || move.kind() == MoveKind.SERVE) {
            String partner = secondsLeft(move.text("to"), move) >= SESSION_SECONDS_MIN
                    ? move.text("to")
                    : online(move).orElse(null);
            if (partner == null) {
                return move;
            }
            boolean mayOutlast = move.kind() == MoveKind.RENT && world.interruptsRentals();
            return mayOutlast
                    ? move.with("to", partner)
                    : move.with("to", partner).with("for", Math.min(move.number("for"), secondsLeft(partner, move)));
        }
        if (move.values().containsKey("told")
                && move.names("told", honest).stream().allMatch(node -> secondsLeft(node, move) == -MARGIN_SECONDS)) {
            return move.with("told", online(move).map(List::of).orElse(null));
        }
        return move;
    }

    private Optional<String> online(Move move) {
        List<String> nodes = honest.stream()
                .filter(node -> secondsLeft(node, move) >= SESSION_SECONDS_MIN)
                .toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(sampler.any(nodes));
    }

    private long secondsLeft(String node, Move move) {
        long at = Math.max(1, move.atSeconds());
        return world.onlineUntilSeconds(honest.indexOf(node), at) - at - MARGIN_SECONDS;
    }
}
