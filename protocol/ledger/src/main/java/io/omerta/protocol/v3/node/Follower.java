package io.omerta.protocol.v3.node;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Signs a follow for each change of steward on the node's path, so that the former steward can never take its office back. */
final class Follower {
    private final Author author;
    private final History history;
    private @Nullable List<Term> reviewed;

    Follower(Author author, History history) {
        this.author = author;
        this.history = history;
    }

    void act(Consumer<Statement> publish) {
        Terms terms = history.offices();
        if (terms.path().equals(reviewed) || !history.terms().has(Rule.FOLLOW)) {
            return;
        }
        reviewed = terms.path();
        Roster roster = terms.roster();
        if (roster == null || (terms.handovers().isEmpty() && roster.handovers().isEmpty())) {
            return;
        }
        Hash change = terms.handovers().isEmpty()
                ? roster.id()
                : terms.handovers().getLast().id();
        Collection<Follow> own = history.follows().own();
        long chosenMillis = own.stream()
                .filter(follow -> terms.hasBegun(follow.term()))
                .mapToLong(Follow::chosenMillis)
                .max()
                .orElse(0);
        if (own.stream().anyMatch(follow -> follow.chosenMillis() == chosenMillis && !terms.hasBegun(follow.term()))) {
            // A follow of the same time could outrank the invite's for good, and lead onto a former steward's fork.
            reviewed = null;
        } else if (own.stream()
                .noneMatch(follow -> follow.term().equals(change) && follow.chosenMillis() >= chosenMillis)) {
            publish.accept(author.follow(change, chosenMillis));
        }
    }

    /** The owner's latest choice that holds or may yet begin; null if the node follows nobody. */
    @Nullable
    Choice choice() {
        Fact.Origin first = history.follows().origin();
        Terms terms = history.roll().terms();
        Fact.Origin origin = terms.roster() == null ? first : terms.roster().origin();
        if (origin == null) {
            return null;
        }
        Appointment appointment = new Appointment(origin.steward(), origin.keyId());
        List<Hash> path = terms.path().stream().map(Term::id).toList();
        return history.follows().own().stream()
                .filter(follow -> !(history.fact(follow.term()) instanceof Term term)
                        || terms.hasBegun(term.id())
                        || Objects.equals(terms.present().id(), term.previous()))
                .max(Comparator.comparingLong(Follow::chosenMillis)
                        .thenComparing(follow -> history.fact(follow.term()) == null && !terms.hasBegun(follow.term()))
                        .thenComparingInt(follow -> path.indexOf(follow.term())))
                .map(follow -> new Choice(
                        appointment, follow.term().equals(origin.id()) ? null : follow.term(), follow.chosenMillis()))
                .orElse(Choice.of(appointment));
    }

    /** Later than any choice so far, also if the clock was set back. */
    long nextChoiceMillis(long nowMillis) {
        return history.follows().own().stream()
                .mapToLong(follow -> follow.chosenMillis() + 1)
                .reduce(Math.max(1, nowMillis), Math::max);
    }
}
