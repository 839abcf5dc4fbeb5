package io.omerta.sim.network.club;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.ByteString;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The network keys of a club's nodes. At each wake-up it does what their meshes do, by the decisions of {@link KeyAccess}. */
final class ClubKeys {
    private static final SharedKey FIRST = new SharedKey(ByteString.of(new byte[SharedKey.BYTES]));

    private final Club club;
    private final ClubTrade trade;
    private final ClubTrade.Commands commands;
    private final KeyAccess[] access;

    /** By node and minute. */
    private final Map<List<Integer>, KeyAccess> backups = new LinkedHashMap<>();

    private final BitSet closing = new BitSet();
    private final BitSet defiant = new BitSet();
    private Appointment appointment;
    private int appointments;

    ClubKeys(Club club, ClubTrade trade, ClubTrade.Commands commands) {
        this.club = club;
        this.trade = trade;
        this.commands = commands;
        this.appointment = new Appointment(club.peer(ClubPlan.STEWARD), FIRST.id());
        this.access = club.plan
                .members()
                .mapToObj(node -> invited(node, appointment, FIRST))
                .toArray(KeyAccess[]::new);
    }

    /** The latest. */
    Appointment appointment() {
        return appointment;
    }

    /** The one that a node's owner has accepted. */
    Appointment appointment(int node) {
        return access[node].list().appointment().orElseThrow();
    }

    /** A member changes the network key by hand, and is the steward of those that take its invite. */
    void appoint(int node) {
        SharedKey key = new SharedKey(ByteString.of(
                ByteBuffer.allocate(SharedKey.BYTES).putInt(++appointments).array()));
        appointment = new Appointment(club.peer(node), key.id());
        access[node] = invited(node, appointment, key);
    }

    KeyAccess of(int node) {
        return access[node];
    }

    private KeyAccess invited(int node, Appointment under, SharedKey key) {
        return new KeyAccess(club.member(node).identity, Membership.under(under), List.of(key), List.of());
    }

    void takeInvite(int node, int inviter) {
        access[node] = invited(node, appointment(inviter), access[inviter].key());
    }

    void backUp(int node, int minute) {
        backups.put(List.of(node, minute), access[node]);
    }

    void restoreBackup(int node, int minute) {
        access[node] = Objects.requireNonNull(backups.get(List.of(node, minute)));
    }

    /** From now on a node ignores lists, and trades with whoever lets it. */
    void defy(int node) {
        defiant.set(node);
    }

    /** Applies the list of a running node. Rentals that it ends have until the next call to close. */
    void follow(int node) {
        Peer peer = club.member(node).peer;
        KeyAccess before = access[node];
        if (peer == null
                || peer.members().number() <= before.list().number()
                || !peer.members().appointment().equals(before.list().appointment())) {
            return;
        }
        KeyAccess next = with(node, peer.members(), List.of());
        closing.set(
                node,
                !closing.get(node)
                        && !defiant.get(node)
                        && trade.part(node, peer, other -> next.cutsOff(other, before)));
        if (!closing.get(node)) {
            access[node] = next;
        }
    }

    private KeyAccess with(int node, Membership list, List<SharedKey> arrived) {
        return new KeyAccess(
                club.member(node).identity,
                list,
                List.of(access[node].key()),
                Stream.concat(access[node].named().stream(), arrived.stream()).toList());
    }

    /** Two running nodes reach each other. Returns whether they become or stay neighbours. */
    boolean meet(int one, int other) {
        List<SharedKey> common = access[one].usable().stream()
                .filter(access[other].usable()::contains)
                .toList();
        boolean areNeighbours = common.stream().anyMatch(key -> admits(one, other, key) && admits(other, one, key));
        if (areNeighbours) {
            fetchKeys(one, other);
            fetchKeys(other, one);
        } else if (!common.isEmpty()) {
            sendNotice(one, other);
            sendNotice(other, one);
        }
        return areNeighbours;
    }

    private boolean admits(int node, int other, SharedKey key) {
        return defiant.get(node)
                || switch (club.spec.formerKeys()) {
                    case LISTED -> access[node].admits(club.peer(other), key.id());
                    case ANYBODY -> true;
                    case NOBODY -> !access[node].isRevoked(key.id());
                };
    }

    private void fetchKeys(int node, int from) {
        if (access[node].wantsKeys() || defiant.get(node)) {
            access[node] = with(node, access[node].list(), access[from].keysFor(club.peer(node)));
        }
    }

    private void sendNotice(int from, int to) {
        Membership list = access[from].list();
        if (!defiant.get(from) && list.number() > access[to].list().number()) {
            if (club.member(to).obstacle.isEmpty()) {
                commands.give(to, new MemberCommand.Notice(ByteString.of(list.notice())).toInput(), 0);
            } else {
                access[to]
                        .list()
                        .afterNotice(list.notice(), club.member(to).identity)
                        .ifPresent(next -> access[to] = with(to, next, List.of()));
            }
        }
    }
}
