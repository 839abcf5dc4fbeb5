package io.omerta.sim.network.club;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.OfflineReason;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.sim.stats.Observation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Owners who follow the advice of {@code status} when their node has met only unknown peers for two days: they trust a connected member.
 * The node cannot do that by itself, because an eclipse by Sybil identities looks the same.
 */
final class V2Owners {
    private static final int PATIENCE_MINUTES = 2 * Habit.DAY;
    private static final int LOOK_MINUTES = 30;

    private final Club club;
    private final ClubSteward steward;
    private final ClubTrade.Commands commands;

    /** By node, the minute of the first warning since it was last seen online. */
    private final Map<Integer, Integer> warnedMinutes = new TreeMap<>();

    private int interventions;

    V2Owners(Club club, ClubSteward steward, ClubTrade.Commands commands) {
        this.club = club;
        this.steward = steward;
        this.commands = commands;
    }

    /** To be called each minute. */
    void act(int minute) {
        if (club.spec.ownersIntervene() && minute % LOOK_MINUTES == 0) {
            club.plan
                    .members()
                    .filter(node -> club.network.isAwake(node)
                            && club.member(node).obstacle.isEmpty()
                            && !steward.isUnwanted(node))
                    .forEach(node ->
                            club.money(node).flatMap(MoneyNode::of).ifPresent(money -> look(node, money, minute)));
        }
    }

    private void look(int node, MoneyNode money, int minute) {
        Optional<OfflineReason> reason = money.whyOffline();
        if (reason.isEmpty()) {
            warnedMinutes.remove(node);
        } else if (reason.get() == OfflineReason.NO_KNOWN_NEIGHBOUR
                && minute - warnedMinutes.computeIfAbsent(node, first -> minute) >= PATIENCE_MINUTES) {
            club.member(node).neighbours.stream()
                    .filter(other -> !steward.isUnwanted(other))
                    .findFirst()
                    .ifPresent(other -> trust(node, other));
        }
    }

    private void trust(int node, int other) {
        interventions++;
        commands.give(node, new PeerCommand.Trust(club.peer(other), Anchors.INTRODUCED_MICROS).toInput(), 0);
    }

    List<Observation> observations() {
        return club.spec.ownersIntervene()
                ? List.of(Observation.count(
                        "club.interventions", "peers that an owner trusted after a warning", interventions))
                : List.of();
    }
}
