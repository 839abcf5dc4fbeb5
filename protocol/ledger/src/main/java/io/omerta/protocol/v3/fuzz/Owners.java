package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the owners of honest nodes order about members and offices. They know only what their own nodes tell them. */
final class Owners {
    private final Club club;
    private final Draws draws;
    private final Log log;
    private final Conservation conservation;

    /** Those whom stewards admit and remove. They have no nodes. */
    private final List<Identity> latecomers;

    Owners(Club club, Log log, Conservation conservation) {
        this.club = club;
        this.draws = club.draws;
        this.log = log;
        this.conservation = conservation;
        this.latecomers = Stream.generate(club::identity).limit(3).toList();
    }

    static Optional<Member> stewardAmong(List<Member> group) {
        return group.stream().filter(member -> member.office().isSteward()).findFirst();
    }

    /** A steward among some members admits, removes or expels somebody, whom this returns. */
    Optional<Identity> changeMembers(List<Member> group) {
        Member steward = stewardAmong(group).orElse(null);
        if (steward == null || steward.office().actRefusal().isPresent()) {
            return Optional.empty();
        }
        Identity late = draws.any(latecomers);
        boolean admits = draws.below(10) < 7;
        log.note(steward + (admits ? " admits" : " removes") + " latecomer " + latecomers.indexOf(late));
        log.count(Count.ADMISSIONS_AND_REMOVALS, 1);
        if (admits) {
            conservation.granted(List.of(late.id));
            steward.admit(late.id);
        } else {
            steward.remove(late.id, draws.oneIn(2));
        }
        return Optional.of(late);
    }

    /**
     * A steward among some members changes the witnesses or hands over. If there is none they may appoint one, and nobody else follows.
     *
     * @param witnesses draws those of a steward
     * @return the term, if one was signed
     */
    Optional<Hash> changeOffices(List<Member> group, Function<Member, List<PeerId>> witnesses, boolean mayForce) {
        Optional<Member> steward = stewardAmong(group);
        Member signer = steward.orElseGet(() -> draws.any(group));
        boolean isForced = mayForce && draws.oneIn(5);
        if ((steward.isEmpty() && draws.oneIn(2))
                || signer.office().termRefusal(isForced).isPresent()) {
            return Optional.empty();
        }
        List<PeerId> next = witnesses.apply(steward.isPresent() && draws.oneIn(3) ? draws.any(group) : signer);
        log.note(signer + (steward.isPresent() ? " proposes" : " asks " + group + " for")
                + (isForced ? " a forced term" : " a term") + " with the witnesses "
                + next.stream().map(club::name).toList() + ", the first as steward");
        log.count(Count.FORCED_TERMS, isForced ? 1 : 0);
        if (steward.isPresent()) {
            return Optional.of(signer.propose(next, isForced));
        }
        Hash term = signer.appoint(next, isForced);
        group.stream().filter(member -> !member.equals(signer)).forEach(member -> member.follow(term));
        return Optional.of(term);
    }

    /** Returns whether they had followed different stewards. None goes back behind a change that it follows. */
    boolean agree(List<Member> present) {
        List<Optional<Hash>> followed = present.stream()
                .map(member -> member.history().offices().handovers().reversed().stream()
                        .findFirst()
                        .map(Term::id))
                .distinct()
                .toList();
        if (followed.size() > 1) {
            log.note("the owners agree on one of " + followed.size() + " stewards");
            Hash chosen = draws.any(followed.stream()
                            .filter(term -> present.stream()
                                    .noneMatch(member -> member.office().goesBack(member.choice(term.orElse(null)))))
                            .toList())
                    .orElse(null);
            present.forEach(member -> member.follow(chosen));
        }
        return followed.size() > 1;
    }

    /** An appointment has expelled the former steward. Returns whether any was let in again. */
    boolean readmit(List<Member> present) {
        Member steward = stewardAmong(present)
                .filter(member -> member.office().actRefusal().isEmpty())
                .orElse(null);
        List<Member> out = present.stream()
                .filter(member -> steward != null && !steward.lists(member.id))
                .toList();
        if (steward != null
                && steward.office().dutiesWait()
                && steward.office().unheardPeers().isEmpty()
                && out.size() == present.size() - 1) {
            log.note(steward + " was restored and has no member to hear, so it forces a term");
            log.count(Count.WAITS_AFTER_A_RESTORE, 1);
            steward.propose(List.of(steward.id), true);
        }
        for (Member member : out) {
            log.note(steward + " admits " + member + " again");
            requireNonNull(steward).admit(member.id);
        }
        return !out.isEmpty();
    }
}
