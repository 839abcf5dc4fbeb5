package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Every statement that anybody has signed, whether or not a node still holds it. The attacker and the judge read it. */
final class Transcript {
    /** Each after those that it names. */
    private final Map<Hash, Statement> statements = new LinkedHashMap<>();

    private final List<Term> terms = new ArrayList<>();

    /** Over all statements, as its first member would see them. */
    final History history;

    Transcript(Club club) {
        history = club.get(0).history().emptyLike(club.stores.sibling());
        club.members.forEach(member -> PlainSums.statements(member).forEach(this::add));
    }

    /** Leaves out one that breaks a rule. */
    void add(Statement statement) {
        Fact fact = statements.containsKey(statement.id()) ? null : statement.fact(history::fact);
        if (fact != null) {
            statements.put(statement.id(), statement);
            history.add(fact);
            if (fact instanceof Term term) {
                terms.add(term);
            }
        }
    }

    boolean has(Hash id) {
        return statements.containsKey(id);
    }

    List<Statement> all() {
        return List.copyOf(statements.values());
    }

    /** After the first, whether they have begun or not. */
    List<Term> terms() {
        return List.copyOf(terms);
    }

    /** These statements, after all that they name. */
    List<Statement> withNames(List<Statement> some) {
        Map<Hash, Statement> whole = new LinkedHashMap<>();
        some.forEach(statement -> addWithNames(statement, whole));
        return List.copyOf(whole.values());
    }

    private void addWithNames(Statement statement, Map<Hash, Statement> into) {
        if (!into.containsKey(statement.id())) {
            statement.names().forEach(name -> addWithNames(requireNonNull(statements.get(name)), into));
            into.put(statement.id(), statement);
        }
    }
}
