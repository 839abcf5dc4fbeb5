package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;

/** What a statement of office names, so that nobody counts it without all that its signer knew. */
final class Known {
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
                .ifPresent(openings -> openings.forEach(opening -> offices.add(opening.id())));
        terms.signOffsFor(terms.present().id()).forEach(signed -> offices.add(signed.signOff()));
        List<Hash> money = new ArrayList<>();
        for (Hash head : history.countedHeads()) {
            if (history.fact(head) instanceof StewardAct act) {
                (act.isWitnessed() ? offices : money).add(head);
            }
        }
        return new Fact.Needs(offices, money);
    }

    /** What has put the present steward in office. Its acts name that, so that they reach a newcomer after it. */
    static List<Hash> openings(History history) {
        List<Term> handovers = history.offices().handovers();
        return handovers.isEmpty()
                ? List.of()
                : history.offices().openings(handovers.getLast()).stream()
                        .map(Opening::id)
                        .toList();
    }
}
