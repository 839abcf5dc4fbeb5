package io.omerta.sim.network.plan.run;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.PlanResult.Status;
import io.omerta.sim.network.world.Schism;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What honest owners do about the offices. Each step is a command that their node would take. */
final class V3Stewardship {
    /** From a change in a node until the owners have read of it. */
    private static final long READING_SECONDS = 1;

    /** The offices that owners want, until these have begun or they want others. */
    private static final class Wish {
        /** The steward first. */
        final List<PeerId> witnesses;

        final boolean mayForce;

        /** The steps that were ordered. None is ordered twice, so a lost disk can take the wish with it. */
        final Set<MemberCommand> ordered = new LinkedHashSet<>();

        boolean isMet;

        Wish(List<PeerId> witnesses, boolean mayForce) {
            this.witnesses = witnesses;
            this.mayForce = mayForce;
        }
    }

    private final Arena arena;
    private final Members members;
    private final Set<PeerId> wishedStewards = new LinkedHashSet<>();
    private @Nullable Wish wish;
    private boolean isReadingDue;
    private int appointments;

    /** The appointment on which the owners have agreed last. */
    private @Nullable Choice agreed;

    V3Stewardship(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
    }

    /** With the flaw, each steward's node looks for silent witnesses once a day, and forces a term without them. */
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
        if (witnesses.getFirst().equals(members.peer(node))
                && witnesses.removeAll(arena.ledger(node).office().silentWitnesses(1000 * arena.clockSeconds()))) {
            // No owner has ordered this, so it is no cause that the judge accepts.
            arena.full.command(node, new MemberCommand.SetWitnesses(witnesses, List.of(), true).toInput(), 0);
        }
    }

    /** Of the honest node that has come furthest. */
    private List<Term> path() {
        return IntStream.range(0, arena.nodes())
                .mapToObj(node -> arena.history(node).offices())
                .max(Comparator.<Terms>comparingInt(terms -> terms.handovers().size())
                        .thenComparingInt(terms -> terms.path().size()))
                .orElseThrow()
                .path();
    }

    private Term present() {
        return path().getLast();
    }

    /** The present term if none has the property. */
    Term lastTerm(Predicate<Term> property) {
        return path().reversed().stream().filter(property).findFirst().orElseGet(this::present);
    }

    /** A steward of the attacker has signed a term while it could. */
    void proposedInOffice(PeerId successor, boolean isForced) {
        wishedStewards.add(successor);
        if (isForced) {
            arena.full.dossier().forcedInOffice();
        }
    }

    /** Whether an identity is the steward at an honest node, or a term for it may still begin. */
    boolean mayBeSteward(PeerId identity) {
        return wishedStewards.contains(identity)
                || IntStream.range(0, arena.nodes())
                        .anyMatch(
                                node -> arena.history(node).members().steward().equals(identity));
    }

    /** Begins to bring about a term with these witnesses, of which the first is the steward. */
    Supplier<MoveOutcome> appoint(List<PeerId> witnesses, boolean mayForce) {
        int steward = members.node(present().steward());
        int signer = steward < 0 ? members.node(witnesses.getFirst()) : steward;
        if (signer < 0) {
            return PlanRun.failed("the members appoint only an honest node");
        } else if (!arena.isOnline(signer)) {
            return PlanRun.failed(Challenge.nodeName(signer) + " is offline");
        }
        Wish next = new Wish(witnesses, mayForce);
        if (steward < 0) {
            Term present = arena.history(signer).offices().present();
            boolean isForced = forces(
                    signer,
                    mayForce
                            || !arena.history(signer)
                                    .terms()
                                    .isQuorum(
                                            present,
                                            present.witnesses().stream().skip(1).toList()));
            Optional<String> refusal = arena.ledger(signer).office().termRefusal(isForced);
            if (refusal.isPresent()) {
                return PlanRun.failed(Challenge.nodeName(signer) + " cannot sign a term: " + refusal.get());
            }
            askForAppointment(signer, isForced);
        }
        wish = next;
        wishedStewards.add(witnesses.getFirst());
        if (steward >= 0) {
            pursue(next);
        }
        return () -> outcome(next);
    }

    private MoveOutcome outcome(Wish wanted) {
        if (wanted.isMet) {
            return new MoveOutcome(Status.DONE, "the term has begun");
        }
        return !wanted.equals(wish) && !wanted.ordered.isEmpty()
                ? new MoveOutcome(Status.DONE, "the owner ordered it, and wanted another term before it began")
                : new MoveOutcome(Status.FAILED, "no such term has begun");
    }

    /** The steward's owner removes members, or admits them again. */
    Supplier<MoveOutcome> list(List<PeerId> peers, boolean isListed) {
        PeerId steward = present().steward();
        int node = members.node(steward);
        if (node < 0) {
            return PlanRun.failed("the steward is the attacker's");
        } else if (!arena.isOnline(node)) {
            return PlanRun.failed(Challenge.nodeName(node) + " is offline");
        }
        List<PeerId> changing = peers.stream()
                .filter(peer -> arena.membership(node).isListed(peer) != isListed)
                .toList();
        Optional<String> refusal = arena.ledger(node).office().actRefusal();
        if (refusal.isPresent()) {
            return PlanRun.failed(Challenge.nodeName(node) + " cannot change the members: " + refusal.get());
        } else if (changing.isEmpty()) {
            return PlanRun.failed((isListed ? "all" : "none") + " of them are listed at " + Challenge.nodeName(node));
        } else if (changing.contains(steward)) {
            return PlanRun.failed("the steward cannot be removed; appoint another first");
        }
        arena.full.order(
                node, isListed ? new MemberCommand.Admit(changing, false) : new MemberCommand.Remove(changing));
        return PlanRun.done("the steward's owner " + (isListed ? "admits " : "removes ")
                + String.join(", ", changing.stream().map(members::name).toList()));
    }

    private boolean forces(int node, boolean wouldForce) {
        return wouldForce && arena.needsForce(node);
    }

    private void askForAppointment(int node, boolean isForced) {
        arena.full.order(node, new MemberCommand.Appoint("key " + ++appointments, isForced));
        arena.full.at(node, inputs -> {
            agreed = arena.membership(node).choice();
            followAppointment();
        });
    }

    /** Each owner takes the appointed steward's invite, unless its node has that choice. A restore may have taken the only copy of it. */
    void followAppointment() {
        Choice choice = agreed;
        Hash term = choice == null ? null : choice.term();
        for (int node = 0; choice != null && term != null && node < arena.nodes(); node++) {
            if (arena.history(node).follows().own().stream()
                    .noneMatch(follow -> follow.term().equals(term))) {
                arena.full.order(node, new MemberCommand.Follow(choice));
            }
        }
    }

    /** Owners look each day, since a term can arrive at any time. */
    void agreeOnSteward() {
        arena.after(MoneyTerms.DAY, "owners agree", this::agreeOnSteward);
        Schism.among(arena.staying(), node -> arena.history(node).offices().handovers())
                .ifPresent(schism -> schism.strays()
                        .forEach(node -> takeInvite(node, schism.inviters().getFirst())));
    }

    private void takeInvite(int node, int inviter) {
        long chosenMillis = arena.full.nextChoiceMillis(node);
        arena.full.order(
                node,
                new MemberCommand.Follow(
                        requireNonNull(arena.membership(inviter).choice()).at(chosenMillis)));
    }

    /** A node's statements have changed. */
    void changed() {
        if (wish != null && !wish.isMet && !isReadingDue) {
            isReadingDue = true;
            arena.after(READING_SECONDS, "owners read status", () -> {
                isReadingDue = false;
                pursue(requireNonNull(wish));
            });
        }
    }

    /** The steward's owner admits the witnesses, proposes them, and hands over: each step when the one before has begun. */
    private void pursue(Wish wanted) {
        Term present = present();
        PeerId successor = wanted.witnesses.getFirst();
        wanted.isMet |= present.steward().equals(successor) && areSame(present.witnesses(), wanted.witnesses);
        int node = members.node(present.steward());
        if (wanted.isMet
                || node < 0
                || !arena.isOnline(node)
                || !arena.history(node).offices().present().equals(present)) {
            return;
        }
        // At a handover the successor takes the steward's place, unless it has one of its own.
        List<PeerId> before = wanted.witnesses.contains(present.steward())
                ? wanted.witnesses
                : Stream.concat(
                                Stream.of(present.steward()),
                                wanted.witnesses.stream().skip(1))
                        .toList();
        List<PeerId> unlisted = wanted.witnesses.stream()
                .filter(peer -> !arena.membership(node).isListed(peer))
                .toList();
        if (!unlisted.isEmpty()) {
            orderOnce(
                    wanted,
                    node,
                    new MemberCommand.Admit(unlisted, false),
                    arena.ledger(node).office().actRefusal());
        } else if (!areSame(present.witnesses(), before)) {
            boolean isForced = forces(node, wanted.mayForce);
            orderOnce(
                    wanted,
                    node,
                    new MemberCommand.SetWitnesses(before, List.of(), isForced),
                    arena.ledger(node).office().termRefusal(isForced));
        } else {
            orderOnce(
                    wanted,
                    node,
                    new MemberCommand.HandOver(successor),
                    arena.ledger(node).office().termRefusal(false));
        }
    }

    private static boolean areSame(List<PeerId> some, List<PeerId> others) {
        return some.size() == others.size() && some.containsAll(others);
    }

    private void orderOnce(Wish wanted, int node, MemberCommand command, Optional<String> refusal) {
        if (refusal.isEmpty() && wanted.ordered.add(command)) {
            arena.full.order(node, command);
        }
    }
}
