package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a statement of office names, so that nobody counts it without all that its signer knew. A steward chooses how many heads, openings
 * and keys there are, so only so many are named. Otherwise it could leave no room for the statements that replace it.
 */
final class Known {
    /** An honest steward adds two, and up to two more with each restore. */
    private static final int HEADS_MAX = 400;

    /** Leaves room for later stewards. */
    private static final int HEADS_KEPT = 320;

    private static final int BRANCHES_KEPT = 16;
    private static final int KEYS_MAX = 64;
    private static final int OPENINGS_MAX = 16;

    private Known() {}

    /** The sign-offs of the present term, the last openings, and the last acts that count. The term itself names the earlier ones. */
    static Fact.Needs needs(History history) {
        Terms terms = history.offices();
        List<Hash> offices = new ArrayList<>();
        // While the present steward has not opened its term, an earlier opening says whose acts count.
        terms.handovers().reversed().stream()
                .map(terms::openings)
                .filter(openings -> !openings.isEmpty())
                .findFirst()
                .ifPresent(openings -> offices.addAll(ids(openings)));
        terms.signOffsFor(terms.present().id()).forEach(signed -> offices.add(signed.signOff()));
        List<Hash> money = new ArrayList<>();
        for (Hash head : heads(history)) {
            if (history.fact(head) instanceof StewardAct act) {
                (act.isWitnessed() ? offices : money).add(head);
            }
        }
        return new Fact.Needs(offices, money);
    }

    /** What has put the present steward in office. Its acts name that, so that they reach a newcomer after it. */
    static List<Hash> openings(History history) {
        List<Term> handovers = history.offices().handovers();
        return handovers.isEmpty() ? List.of() : ids(history.offices().openings(handovers.getLast()));
    }

    private static List<Hash> ids(List<Opening> openings) {
        return openings.stream().limit(OPENINGS_MAX).map(Opening::id).toList();
    }

    /**
     * The last acts that count, in the order of their stewards. Of too many it keeps each steward's branches that arrived first. At a node
     * that was away, those can be a thief's.
     */
    static List<Hash> heads(History history) {
        List<Hash> all = history.countedHeads();
        if (all.size() <= HEADS_MAX) {
            return all;
        }
        Terms terms = history.offices();
        Stream<PeerId> ofList = Stream.ofNullable(terms.roster())
                .flatMap(list -> list.members().pinned().stream())
                .flatMap(head ->
                        history.fact(head) instanceof StewardAct act ? Stream.of(act.steward()) : Stream.empty());
        return Stream.concat(ofList, terms.path().stream().map(Term::steward))
                .distinct()
                .flatMap(steward -> history.firstHeads(steward, BRANCHES_KEPT).stream())
                .limit(HEADS_KEPT)
                .toList();
    }

    /** The keys that a new one replaces. The steward's node changes the key again until none is left. */
    static List<String> keys(History history) {
        return history.roll().newestKeyIds().stream().limit(KEYS_MAX).toList();
    }
}
