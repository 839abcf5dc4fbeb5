package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Why a winner or a witnessed act is not decided.
 *
 * @param missing the witnesses that could still end the wait; none if only a forced term can
 */
public record Obstacle(Kind kind, List<PeerId> missing) {
    /** The worst last. */
    public enum Kind {
        /** Enough witnesses may still testify. */
        TESTIMONY,
        /** So many have signed off that only the next term can decide, and that can still begin. */
        SIGN_OFFS,
        /** Too many have testified for rivals, in this term or a former one. */
        SPLIT,
        /** The witnesses have signed off for different terms, of which none can begin. */
        DIVIDED
    }

    public boolean needsForce() {
        return kind == Kind.SPLIT || kind == Kind.DIVIDED;
    }

    /** Of all that waits. */
    public static Map<Fact, Obstacle> all(History history) {
        Map<Fact, Obstacle> all = new LinkedHashMap<>();
        waiting(history).forEach(fact -> all.put(fact, of(history, fact)));
        return all;
    }

    /** The winners and witnessed acts that are not decided. Reads each unsealed slot once, and keeps none. */
    public static Stream<Fact> waiting(History history) {
        Slots slots = history.slots();
        return Stream.concat(
                slots.unsealed().stream()
                        .filter(slot -> slots.decided(slot) == null)
                        .map(slots::winner),
                history.unsealedActs().stream().filter(act -> !history.isDecided(act)));
    }

    public static Obstacle of(History history, Fact waiting) {
        Slots slots = history.slots();
        Term term = history.offices().present();
        List<PeerId> staying = term.witnesses().stream()
                .filter(witness -> !history.hasSignedOff(witness))
                .toList();
        List<PeerId> given = term.witnesses().stream()
                .filter(witness -> slots.hasTestified(witness, waiting))
                .toList();
        if (!isQuorum(history, given, staying)) {
            return ofSignOffs(history);
        }
        List<PeerId> able = staying.stream()
                .filter(witness -> !given.contains(witness))
                .filter(witness -> !(waiting instanceof Candidate candidate)
                        || (slots.isFree(candidate) && !slots.hasTestified(witness, candidate.slot())))
                .toList();
        return isQuorum(history, given, able)
                ? new Obstacle(Kind.TESTIMONY, able)
                : new Obstacle(Kind.SPLIT, List.of());
    }

    /** Why the present term, which witnesses have left, has no successor yet. */
    public static Obstacle ofSignOffs(History history) {
        Terms terms = history.offices();
        List<PeerId> staying = staying(terms);
        boolean canBegin = isQuorum(history, List.of(), staying)
                || terms.signOffsIn(terms.present()).stream()
                        .map(signed -> terms.signOffsFor(signed.successor()).stream()
                                .map(Terms.Signed::witness)
                                .toList())
                        .anyMatch(gone -> isQuorum(history, gone, staying));
        return canBegin ? new Obstacle(Kind.SIGN_OFFS, staying) : new Obstacle(Kind.DIVIDED, List.of());
    }

    private static List<PeerId> staying(Terms terms) {
        List<PeerId> gone = terms.signOffsIn(terms.present()).stream()
                .map(Terms.Signed::witness)
                .toList();
        return terms.present().witnesses().stream()
                .filter(witness -> !gone.contains(witness))
                .toList();
    }

    private static boolean isQuorum(History history, List<PeerId> some, List<PeerId> others) {
        return history.terms()
                .isQuorum(
                        history.offices().present(),
                        Stream.concat(some.stream(), others.stream()).toList());
    }
}
