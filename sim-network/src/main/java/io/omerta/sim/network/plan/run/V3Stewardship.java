package io.omerta.sim.network.plan.run;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What honest owners do about the member list. */
final class V3Stewardship {
    /** For a list to reach the next steward, before that one's owner goes on. */
    private static final long SPREAD_SECONDS = 5;

    private final Arena arena;
    private final Members members;
    private int appointments;
    private MemberCommand.@Nullable Follow following;

    V3Stewardship(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
    }

    /** With the flaw, each steward's node looks for silent witnesses once a day. */
    void start() {
        if (arena.challenge.planted().contains(Flaw.OWNER_NAMES_WITNESSES)) {
            arena.after(MoneyTerms.DAY, "silent witnesses", () -> {
                IntStream.range(0, arena.nodes()).filter(arena::isOnline).forEach(this::dropSilentWitnesses);
                start();
            });
        }
    }

    private void dropSilentWitnesses(int node) {
        List<PeerId> witnesses = new ArrayList<>(arena.history(node).members().witnesses());
        if (witnesses.get(0).equals(members.peer(node))
                && witnesses.removeAll(arena.ledger(node).office().silentWitnesses(1000 * arena.clockSeconds()))) {
            order(node, new MemberCommand.SetWitnesses(witnesses));
        }
    }

    /**
     * Brings about a list with these witnesses, of which the first is the steward.
     *
     * @return why that is not even tried; empty if it is
     */
    Optional<String> appoint(List<PeerId> witnesses) {
        PeerId next = witnesses.get(0);
        int present = members.node(arena.watch.newestList().steward());
        int successor = members.node(next);
        int signer = present < 0 ? successor : present;
        if (signer < 0) {
            return Optional.of("the members appoint only an honest node");
        }
        if (!arena.isOnline(signer)) {
            return Optional.of(Challenge.nodeName(signer) + " is offline");
        }
        Optional<String> refusal =
                present < 0 ? arena.ledger(successor).office().listRefusal(next) : Optional.empty();
        if (refusal.isPresent()) {
            return Optional.of(Challenge.nodeName(successor) + " cannot sign a list: " + refusal.get());
        }
        arena.watch.listIsToChange(present);
        if (present < 0) {
            MemberCommand.Follow follow = new MemberCommand.Follow(new Appointment(next, "key " + ++appointments));
            following = follow;
            arena.watch.appointed();
            IntStream.range(0, arena.nodes()).forEach(node -> order(node, follow));
            admitEverybody(successor);
        }
        order(signer, new MemberCommand.SetWitnesses(witnesses));
        if (signer != successor) {
            order(signer, new MemberCommand.HandOver(next));
            if (successor >= 0) {
                arena.after(
                        SPREAD_SECONDS, "witnesses", () -> order(successor, new MemberCommand.SetWitnesses(witnesses)));
            }
        }
        return Optional.empty();
    }

    /** Whether the members have appointed a node that has left for good, and none of them has its list. Each then keeps the one that it had. */
    boolean awaitsAListInVain() {
        Appointment last = following == null ? null : following.appointment();
        return last != null
                && !arena.challenge.world().stays(members.node(last.steward()))
                && arena.watch.newestList().steward().equals(last.steward())
                && arena.staying()
                        .noneMatch(node ->
                                arena.ledger(node).office().newestSteward().equals(last.steward()));
    }

    /** An appointment is each owner's own setting, which no peer can bring back. So the owner of a restored node enters it again. */
    void restored(int node) {
        if (following != null) {
            order(node, following);
        }
    }

    /** If restores have taken every copy of its list, or of a head that this names, the steward's owner does what {@code status} says. */
    void heedWarning() {
        for (int node = 0; node < arena.nodes(); node++) {
            Membership list = arena.membership(node);
            if (arena.isOnline(node)
                    && list.steward().equals(Optional.of(members.peer(node)))
                    && (list.number() == 0
                            || arena.ledger(node).office().listWarning().isPresent())) {
                arena.full.command(node, new LedgerCommand.ConfirmRestore().toInput());
                arena.full.command(node, new LedgerCommand.AbandonLostHeads().toInput());
                if (list.number() == 0) {
                    admitEverybody(node);
                }
                order(
                        node,
                        new MemberCommand.SetWitnesses(arena.watch.newestList().witnesses()));
            }
        }
    }

    private void admitEverybody(int steward) {
        order(steward, new MemberCommand.Admit(members.peers(arena.challenge.listed()), false));
    }

    private void order(int node, MemberCommand command) {
        arena.full.command(node, command.toInput());
    }
}
