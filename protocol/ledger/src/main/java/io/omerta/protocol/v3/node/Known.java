package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Fact.Needs;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a statement of office names, so that nobody counts it without all that its signer knew. A steward chooses how many heads and openings
 * there are, so what does not fit is published first, in batches.
 */
final class Known {
    /** Leaves room for a sign-off's ids. */
    private static final int NAMED_MAX = 400;

    private static final int KEYS_MAX = 64;

    private final Author author;
    private final History history;

    Known(Author author, History history) {
        this.author = author;
        this.history = history;
    }

    /** Of a term or sign-off. */
    Needs needs(Consumer<Statement> publish) {
        return fit(all(), publish);
    }

    /** Pins all that counts. */
    Statement opening(Term term, Consumer<Statement> publish) {
        List<Hash> pinned = history.countedHeads();
        Needs needs = all();
        return pinned.size() + size(needs) <= NAMED_MAX
                ? author.opening(term.id(), pinned, needs)
                : author.opening(term.id(), List.of(), pack(pinned, needs, publish));
    }

    /** What has put the present steward in office. Its acts name that, so that they reach a newcomer after it. */
    List<Hash> openings(Consumer<Statement> publish) {
        List<Term> handovers = history.offices().handovers();
        List<Opening> openings =
                handovers.isEmpty() ? List.of() : history.offices().openings(handovers.getLast());
        return fit(new Needs(openings.stream().map(Opening::id).toList(), List.of()), publish)
                .offices();
    }

    /** The keys that a new one replaces. The steward's node changes the key again until none is left. */
    List<String> keys() {
        return history.roll().newestKeyIds().stream().limit(KEYS_MAX).toList();
    }

    /** The sign-offs of the present term, the last openings, and the last acts that count. The term itself names the earlier ones. */
    private Needs all() {
        Terms terms = history.offices();
        List<Hash> offices = new ArrayList<>();
        // While the present steward has not opened its term, an earlier opening says whose acts count.
        terms.handovers().reversed().stream()
                .map(terms::openings)
                .filter(openings -> !openings.isEmpty())
                .findFirst()
                .ifPresent(openings -> openings.stream().map(Opening::id).forEach(offices::add));
        terms.signOffsFor(terms.present().id()).forEach(signed -> offices.add(signed.signOff()));
        List<Hash> money = new ArrayList<>();
        for (Hash head : history.countedHeads()) {
            if (history.fact(head) instanceof StewardAct act) {
                (act.isWitnessed() ? offices : money).add(head);
            }
        }
        return new Needs(offices, money);
    }

    private static int size(Needs needs) {
        return needs.offices().size() + needs.money().size();
    }

    private Needs fit(Needs needs, Consumer<Statement> publish) {
        return size(needs) <= NAMED_MAX ? needs : pack(List.of(), needs, publish);
    }

    private Needs pack(List<Hash> pinned, Needs needs, Consumer<Statement> publish) {
        List<Statement> batches = Stream.of(
                        Batches.of(pinned).stream().map(ids -> author.batch(ids, Needs.NONE)),
                        Batches.of(needs.offices()).stream()
                                .map(ids -> author.batch(List.of(), new Needs(ids, List.of()))),
                        Batches.of(needs.money()).stream()
                                .map(ids -> author.batch(List.of(), new Needs(List.of(), ids))))
                .flatMap(part -> part)
                .toList();
        batches.stream().filter(batch -> history.fact(batch.id()) == null).forEach(publish);
        return fit(new Needs(batches.stream().map(Statement::id).toList(), List.of()), publish);
    }
}
