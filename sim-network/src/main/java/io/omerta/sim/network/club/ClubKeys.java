package io.omerta.sim.network.club;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The network keys of a club's nodes. At each wake-up it does what their meshes do, by the decisions of {@link KeyAccess}. */
final class ClubKeys {
    private static final SharedKey FIRST = new SharedKey(ByteString.of(new byte[SharedKey.BYTES]));

    private final Club club;
    private final KeyAccess[] access;

    private record Folder(KeyAccess access, Choice choice, int invite) {}

    /** By node and time. */
    private final Map<List<Number>, Folder> backups = new LinkedHashMap<>();

    private final BitSet closing = new BitSet();
    private final BitSet defiant = new BitSet();

    /** The number of the appointment whose invite each owner has taken last; 0 for the founding. */
    private final int[] invites;

    /** What the folder of each node says that it follows. */
    private final Choice[] choices;

    /** The pairs whose keys and lists do not let them connect. */
    private final boolean[][] refused;

    /** The term of each appointment, by the id of its key. */
    private final Map<String, Hash> terms = new LinkedHashMap<>();

    private int appointments;
    private int keys;

    ClubKeys(Club club) {
        this.club = club;
        Appointment founding = new Appointment(club.peer(ClubPlan.STEWARD), FIRST.id());
        this.invites = new int[club.count()];
        this.choices = new Choice[club.count()];
        this.access = new KeyAccess[club.count()];
        this.refused = new boolean[club.count()][club.count()];
        Arrays.fill(choices, Choice.of(founding));
        Arrays.setAll(access, node -> accessUnder(node, choices[node], FIRST));
    }

    /** Whether a node's owner has taken an invite since the last appointment was asked for. */
    boolean hasNewestInvite(int node) {
        return invites[node] == appointments;
    }

    /** Whether a member's invite would make another follow something else, without going back behind an appointment. */
    boolean hasOtherInvite(int inviter, int node) {
        return invites[inviter] >= invites[node]
                && !Objects.equals(
                        presentChoice(inviter).term(), presentChoice(node).term());
    }

    /** What a node follows when it starts. */
    Choice choice(int node) {
        return choices[node];
    }

    /** A running member asks to be appointed under a new network key. */
    void appoint(int node, boolean isForced) {
        club.nodes.order(node, new MemberCommand.Appoint(keyOf(++keys).id(), isForced));
    }

    /** Whether its node has signed that, and has not lost it since. */
    boolean hasAsked(int node) {
        Hash chosen = presentChoice(node).term();
        return chosen != null
                && club.ledger(node).map(own -> own.history().fact(chosen)).orElse(null) instanceof Fact.Term term
                && term.key() != null
                && term.key().id().equals(keyOf(keys).id());
    }

    /** It changes to that key, and has an invite for the others. */
    void changeKey(int node) {
        invites[node] = ++appointments;
        configure(node, presentChoice(node), keyOf(keys));
        terms.put(keyOf(keys).id(), choices[node].term());
    }

    /** The term whose invite carries a key; null for other keys. */
    @Nullable
    Hash appointmentWith(String keyId) {
        return terms.get(keyId);
    }

    private static SharedKey keyOf(int number) {
        return new SharedKey(ByteString.of(
                ByteBuffer.allocate(SharedKey.BYTES).putInt(number).array()));
    }

    KeyAccess of(int node) {
        return access[node];
    }

    private void configure(int node, Choice choice, SharedKey key) {
        choices[node] = choice;
        change(node, accessUnder(node, choice, key));
    }

    private KeyAccess accessUnder(int node, Choice choice, SharedKey key) {
        return new KeyAccess(club.member(node).identity, Membership.under(choice), List.of(key), List.of());
    }

    /** Keys matter only in a club whose steward does more than admit. */
    private void change(int node, KeyAccess next) {
        access[node] = next;
        for (int other = 0; club.spec.mishaps().changeMembership() && other < club.count(); other++) {
            boolean isRefused = other != node && !haveKeyFor(node, other);
            if (isRefused != refused[node][other]) {
                refused[node][other] = isRefused;
                refused[other][node] = isRefused;
                club.nodes.connections().touch(node);
            }
        }
    }

    private Stream<SharedKey> common(int one, int other) {
        return access[one].usable().stream().filter(access[other].usable()::contains);
    }

    private boolean haveKeyFor(int one, int other) {
        return common(one, other).anyMatch(key -> admits(one, other, key) && admits(other, one, key));
    }

    /** Whether two nodes become or stay neighbours if they reach each other. */
    boolean accept(int one, int other) {
        return !refused[one][other];
    }

    /** @param chosenMillis 0 for a node that begins with this invite */
    void takeInvite(int node, int inviter, long chosenMillis) {

        invites[node] = invites[inviter];
        configure(node, presentChoice(inviter).at(chosenMillis), access[inviter].key());
    }

    /** The node may not yet have taken the last choice of its folder. */
    private Choice presentChoice(int node) {
        return club.nodes
                .peerOnPresentDisk(node)
                .map(Peer::members)
                .map(Membership::choice)
                .filter(choice -> choice.chosenMillis() >= choices[node].chosenMillis())
                .orElse(choices[node]);
    }

    void backUp(int node) {
        backups.put(List.of(node, club.nowNanos()), new Folder(access[node], choices[node], invites[node]));
    }

    void restoreBackup(int node, long backupNanos) {
        Folder folder = Objects.requireNonNull(backups.get(List.of(node, backupNanos)));
        change(node, folder.access());
        choices[node] = folder.choice();
        invites[node] = folder.invite();
    }

    /** From now on a node ignores lists, and trades with whoever lets it. */
    void defy(int node) {
        defiant.set(node);
        change(node, access[node]);
    }

    /** Applies the list of a running node. Rentals that it ends have until the next call to close. */
    void follow(int node) {
        Peer peer = club.nodes.peer(node).orElseThrow();
        KeyAccess before = access[node];
        if (peer.members().list() == null || peer.members().equals(before.list())) {
            return;
        }
        KeyAccess next = with(node, peer.members(), List.of());
        closing.set(
                node,
                !closing.get(node)
                        && !defiant.get(node)
                        && club.trade.part(node, peer, other -> next.cutsOff(other, before)));
        if (!closing.get(node)) {
            change(node, next);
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
        boolean areNeighbours = accept(one, other);
        if (areNeighbours) {
            fetchKeys(one, other);
            fetchKeys(other, one);
        } else if (common(one, other).findAny().isPresent()) {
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
            change(node, with(node, access[node].list(), access[from].keysFor(club.peer(node))));
        }
    }

    private void sendNotice(int from, int to) {
        Membership known = access[from].list();
        if (!defiant.get(from)
                && known.list() != null
                && (known.number() != access[to].list().number()
                        || !known.keyIds().equals(access[to].list().keyIds()))) {
            club.ledger(from)
                    .ifPresent(ledger -> club.nodes.order(
                            to,
                            new MemberCommand.Notice(
                                    club.peer(from), ledger.memberships().notice())));
        }
    }
}
