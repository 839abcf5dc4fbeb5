package io.omerta.node.wallet;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Roll;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.node.Office;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What waits in a node's offices at one moment, without words.
 *
 * @param present the term by which the ledgers go
 * @param isOpened whether its steward has opened it
 * @param lags whether a newer term names payments or seals that the node lacks
 * @param next a term that waits for sign-offs, the one with the most first
 * @param isNextAccepted whether the steward has signed that, or this node follows it
 * @param signOffs what the next term waits for
 * @param splits the statements that only a forced term can decide
 * @param tieBreakers the witnesses that are no neighbours, and alone can still decide between rivals
 * @param stranded the witnesses whose sign-offs name something that no neighbour has sent, while anything waits
 * @param unlisted the witnesses of the present and the next term that are no members any more
 * @param cancelled former stewards' admissions and removals that would change something if they counted
 * @param waitingEntries of each member with such an admission
 * @param otherStewards whom those peers follow that differ from this node
 * @param unheard the members that a restored sole witness waits for
 * @param unsealed how many slots and acts have no seal
 */
public record OfficeReport(
        Term present,
        boolean isOpened,
        boolean lags,
        Optional<Term> next,
        boolean isNextAccepted,
        Obstacle signOffs,
        long splits,
        List<PeerId> unlisted,
        List<StewardAct> cancelled,
        Map<PeerId, Long> waitingEntries,
        SortedMap<PeerId, PeerId> otherStewards,
        boolean isRestoring,
        List<PeerId> unheard,
        Optional<String> termRefusal,
        int unsealed,
        List<PeerId> tieBreakers,
        List<PeerId> stranded) {

    /**
     * Call it between two inputs.
     *
     * @param peers those that are connected or have turned this node away
     */
    public static OfficeReport of(PeerLedger ledger, Collection<PeerId> peers) {
        History history = ledger.node().history();
        Office office = ledger.node().office();
        Terms terms = history.offices();
        Roll roll = history.roll();
        // An owner withdraws from an appointment by a later choice.
        Choice choice = ledger.members().choice();
        List<Term> accepted = terms.proposed().stream()
                .filter(term -> term.signer().equals(terms.present().steward())
                        || (choice != null && Objects.equals(term.id(), choice.term())))
                .toList();
        Optional<Term> next = Stream.concat(
                        accepted.stream(),
                        terms.signOffsIn(terms.present()).stream()
                                .map(signed -> (Term) requireNonNull(history.fact(signed.successor())))
                                .filter(term -> isSignedOffInEarnest(history, term)))
                .max(Comparator.comparingInt(
                        term -> terms.signOffsFor(term.id()).size()));
        List<StewardAct> cancelled = roll.cancelled().stream()
                .filter(act -> wouldChange(history, act))
                .toList();
        Map<PeerId, Long> waiting = new LinkedHashMap<>();
        for (StewardAct act : cancelled) {
            if (act instanceof Admission admission) {
                Account account = history.ledger().account(admission.member());
                waiting.put(admission.member(), account.length() - account.counted());
            }
        }
        SortedMap<PeerId, PeerId> others = new TreeMap<>();
        for (PeerId peer : peers) {
            Follow follow = history.follows().latestOf(peer);
            if (follow != null
                    && history.fact(follow.term()) instanceof Term term
                    && roll.terms().hasBegun(term.id())
                    && !roll.terms().isOnPath(term.id())
                    && (roll.isListed(peer) || isRival(history, term))) {
                others.put(peer, term.steward());
            }
        }
        List<Obstacle.Kind> waits = new ArrayList<>();
        Set<PeerId> tieBreakers = new LinkedHashSet<>();
        Obstacle.waiting(history).forEach(fact -> {
            Obstacle obstacle = Obstacle.of(history, fact);
            waits.add(obstacle.kind());
            tieBreakers.addAll(tieBreakers(history, fact, obstacle, peers::contains));
        });
        return new OfficeReport(
                terms.present(),
                history.members().steward().equals(terms.present().steward()),
                office.lags() && !ledger.node().links().isReconciling(),
                next,
                next.filter(accepted::contains).isPresent(),
                Obstacle.ofSignOffs(history),
                Collections.frequency(waits, Obstacle.Kind.SPLIT),
                terms.roster() == null
                        ? List.of()
                        : Stream.concat(Stream.of(terms.present()), next.stream())
                                .flatMap(term -> term.witnesses().stream())
                                .distinct()
                                .filter(witness -> !roll.isListed(witness))
                                .toList(),
                cancelled,
                waiting,
                others,
                office.dutiesWait(),
                office.unheardPeers(),
                office.termRefusal(false),
                history.slots().unsealed().size() + history.unsealedActs().size(),
                List.copyOf(tieBreakers),
                waits.isEmpty() || ledger.node().links().isReconciling() ? List.of() : history.strandedWitnesses());
    }

    /** Whether the steward or the witnesses of a term on the path have begun a branch. Its members may be unlisted on this one. */
    private static boolean isRival(History history, Term end) {
        Terms terms = history.roll().terms();
        Term term = end;
        while (term.previous() != null
                && !terms.isOnPath(term.previous())
                && history.fact(term.previous()) instanceof Term before) {
            term = before;
        }
        Term first = term;
        return terms.hasBegun(first.id())
                && terms.path().stream()
                        .anyMatch(left -> Objects.equals(left.id(), first.previous())
                                && (!first.isForced() || first.signer().equals(left.steward())));
    }

    /** Such a contest outlives every term that is not forced, since the next witnesses abstain in it. */
    private static List<PeerId> tieBreakers(
            History history, Fact waiting, Obstacle obstacle, Predicate<PeerId> isHere) {
        Slots slots = history.slots();
        Term term = history.offices().present();
        boolean isContested = waiting instanceof Candidate candidate
                && term.witnesses().stream()
                        .anyMatch(witness ->
                                slots.hasTestified(witness, candidate.slot()) && !slots.hasTestified(witness, waiting));
        if (!isContested || obstacle.kind() != Obstacle.Kind.TESTIMONY) {
            return List.of();
        }
        List<PeerId> expected = term.witnesses().stream()
                .filter(witness -> slots.hasTestified(witness, waiting)
                        || (obstacle.missing().contains(witness) && isHere.test(witness)))
                .toList();
        return history.terms().isQuorum(term, expected)
                ? List.of()
                : obstacle.missing().stream().filter(isHere.negate()).toList();
    }

    /** A few witnesses can sign off for any term. That matters once those that stay are no quorum. */
    private static boolean isSignedOffInEarnest(History history, Term term) {
        Terms terms = history.offices();
        List<PeerId> gone = terms.signOffsIn(terms.present()).stream()
                .map(Terms.Signed::witness)
                .toList();
        return Objects.equals(terms.present().id(), term.previous())
                && !history.terms()
                        .isQuorum(
                                terms.present(),
                                terms.present().witnesses().stream()
                                        .filter(witness -> !gone.contains(witness))
                                        .toList());
    }

    private static boolean wouldChange(History history, StewardAct act) {
        if (act instanceof Admission admission) {
            return !history.roll().isListed(admission.member())
                    && history.roll().removals(admission.member()).isEmpty();
        }
        return act instanceof Removal removal
                && history.roll().isListed(removal.member())
                && !Objects.equals(removal.member(), history.roll().steward());
    }
}
