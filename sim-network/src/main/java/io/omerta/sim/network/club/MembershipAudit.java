package io.omerta.sim.network.club;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.check.Findings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Judges who is connected to whom in a club with expulsions. It reads the peers' lists, not the decisions that it judges. */
final class MembershipAudit {
    /** One minute to see a new list, and one to close rentals. */
    private static final int CLOSING_MINUTES = 2;

    private final Findings connections = new Findings();
    private final Findings isolation = new Findings();

    private final Club club;
    private final ClubKeys keys;
    private final ClubSteward steward;

    /** For how long a node has been the neighbour of one that its list expels. */
    private final int[][] tolerated;

    /** Whether two listed members have been neighbours since either last lost its disk. */
    private final boolean[][] haveMet;

    private boolean isKeyLost;

    MembershipAudit(Club club, ClubSteward steward) {
        this.club = club;
        this.keys = club.keys;
        this.steward = steward;
        this.tolerated = new int[club.count()][club.count()];
        this.haveMet = new boolean[club.count()][club.count()];
    }

    /** Those that the club's mishaps give a meaning. */
    List<ClubProperty> properties() {
        List<ClubProperty> properties = new ArrayList<>();
        if (club.spec.mishaps().changeMembership()) {
            properties.add(new ClubProperty(
                    "members-connected",
                    "members that stay keep their connections, and end with the same list and key",
                    connections));
        }
        if (club.spec.mishaps().expulsion() > 0) {
            properties.add(new ClubProperty(
                    "expelled-isolated",
                    "an expelled member reaches nobody who has the list, and lacks the new key",
                    isolation));
        }
        return properties;
    }

    void lostDisk(int node) {
        club.plan.members().forEach(other -> {
            haveMet[node][other] = false;
            haveMet[other][node] = false;
        });
    }

    /** To be called at each wake-up, both ways, for running nodes that can reach each other. */
    void met(int node, int other, boolean areNeighbours) {
        if (!club.isHonest(node)) {
            return;
        }
        Membership list = club.list(node);
        if (list.expelled().contains(club.peer(other)) && steward.isUnwanted(other) && !steward.isUnwanted(node)) {
            tolerated[node][other] = areNeighbours ? tolerated[node][other] + 1 : 0;
            isolation.expect(
                    tolerated[node][other] < CLOSING_MINUTES,
                    club.nowNanos(),
                    () -> "the expelled " + club.name(other) + " is still connected to " + club.name(node));
        } else if (!steward.isUnwanted(node) && !steward.isUnwanted(other) && club.isHonest(other)) {
            if (haveMet[node][other] || club.minute() >= club.plan.auditMinute()) {
                connections.expect(
                        areNeighbours,
                        club.nowNanos(),
                        () -> club.name(node) + " cannot connect to " + club.name(other));
            }
            haveMet[node][other] |= areNeighbours && list.isListed(club.peer(node)) && list.isListed(club.peer(other));
        }
    }

    /** Whether all holders of the newest key had left or lost their disks at the audit. The others must then share a former key. */
    boolean isKeyLost() {
        return isKeyLost;
    }

    /** Judges the lists and keys after the ordinary days. */
    void conclude() {
        int[] staying = club.plan.staying().stream()
                .filter(node -> !steward.isUnwanted(node))
                .toArray();
        Membership newest = Arrays.stream(staying)
                .mapToObj(club::list)
                .max(Comparator.comparingLong(Membership::number))
                .orElseThrow();
        String keyId =
                newest.keyIds().stream().reduce((earlier, later) -> later).orElse("");
        // The steward that made the key can always derive it again.
        isKeyLost =
                newest.stewards().stream().anyMatch(peer -> !club.plan.staying().get(club.node(peer)))
                        && Arrays.stream(staying)
                                .noneMatch(node -> keys.of(node).key().id().equals(keyId));
        String firstId = keys.of(staying[0]).key().id();
        boolean isNamed =
                newest.keyIds().contains(firstId) || newest.keys().retired().contains(firstId);
        // The invite of an appointment that has not begun carries a key that no list names yet.
        Hash appointment = keys.appointmentWith(firstId);
        boolean isAhead = appointment != null && Arrays.stream(staying).anyMatch(node -> awaits(node, appointment));
        String commonId = (isKeyLost && isNamed) || isAhead ? firstId : keyId;
        for (int node : staying) {
            connections.expect(
                    club.list(node).number() == newest.number(),
                    club.nowNanos(),
                    () -> club.name(node) + " lacks the newest list");
            connections.expect(
                    keys.of(node).key().id().equals(commonId),
                    club.nowNanos(),
                    () -> club.name(node) + " lacks the newest key");
        }
        BitSet expelled = new BitSet();
        newest.expelled().forEach(peer -> expelled.set(club.node(peer)));
        // A steward that an appointment has replaced is welcome to the next invite.
        expelled.stream()
                .filter(steward::isUnwanted)
                .forEach(node -> isolation.expect(
                        !keys.of(node).key().id().equals(keyId),
                        club.nowNanos(),
                        () -> "the expelled " + club.name(node) + " has the newest key"));
    }

    /** Whether a node follows an appointment that has neither begun nor been overtaken, as far as it can tell. */
    private boolean awaits(int node, Hash appointment) {
        Choice choice = club.list(node).choice();
        if (choice == null || !Objects.equals(appointment, choice.term())) {
            return false;
        }
        History history = club.ledger(node).orElseThrow().history();
        return history.fact(appointment) == null
                || history.roll().terms().proposed().stream()
                        .anyMatch(term -> term.id().equals(appointment));
    }
}
