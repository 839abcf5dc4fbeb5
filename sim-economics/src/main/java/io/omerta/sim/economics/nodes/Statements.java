package io.omerta.sim.economics.nodes;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Board;
import io.omerta.sim.economics.nodes.api.Board.Statement;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** What the traders of one replication have published. */
final class Statements {
    private static final Pattern TOPIC = Pattern.compile("[a-z0-9-]{1,32}");

    private record Heading(String topic, PeerId member) {}

    /** Each by the other party. */
    private final Map<Heading, Map<PeerId, Statement>> bySubject = new LinkedHashMap<>();

    private final Map<Heading, Map<PeerId, Statement>> byAuthor = new LinkedHashMap<>();
    private final Map<PeerId, Integer> counts = new LinkedHashMap<>();

    /** The board as one member uses it. */
    Board of(PeerId self, Ledger ledger) {
        return new Board() {
            @Override
            public void publish(String topic, PeerId subject, long value) {
                add(new Statement(self, topic, Objects.requireNonNull(subject, "subject"), value, ledger.day()));
            }

            @Override
            public void withdraw(String topic, PeerId subject) {
                remove(self, topic, subject);
            }

            @Override
            public List<Statement> about(String topic, PeerId subject) {
                return List.copyOf(under(bySubject, topic, subject).values());
            }

            @Override
            public List<Statement> by(String topic, PeerId author) {
                return List.copyOf(under(byAuthor, topic, author).values());
            }
        };
    }

    private static Map<PeerId, Statement> under(
            Map<Heading, Map<PeerId, Statement>> index, String topic, PeerId member) {
        return index.getOrDefault(new Heading(topic, member), Collections.emptyMap());
    }

    private void add(Statement statement) {
        if (!TOPIC.matcher(statement.topic()).matches()) {
            throw new Plugged.Refused("published on the topic \"" + statement.topic()
                    + "\"; a topic has 1 to 32 lower-case letters, digits and '-'");
        }
        remove(statement.author(), statement.topic(), statement.subject());
        if (counts.getOrDefault(statement.author(), 0) == Board.STATEMENTS_MAX) {
            throw new Plugged.Refused("published more than " + Board.STATEMENTS_MAX
                    + " statements of one member; withdraw old ones first");
        }
        counts.merge(statement.author(), 1, Integer::sum);
        bySubject
                .computeIfAbsent(new Heading(statement.topic(), statement.subject()), any -> new LinkedHashMap<>())
                .put(statement.author(), statement);
        byAuthor.computeIfAbsent(new Heading(statement.topic(), statement.author()), any -> new LinkedHashMap<>())
                .put(statement.subject(), statement);
    }

    private void remove(PeerId author, String topic, PeerId subject) {
        if (under(byAuthor, topic, author).containsKey(subject)) {
            counts.merge(author, -1, Integer::sum);
            remove(byAuthor, new Heading(topic, author), subject);
            remove(bySubject, new Heading(topic, subject), author);
        }
    }

    private static void remove(Map<Heading, Map<PeerId, Statement>> index, Heading heading, PeerId other) {
        index.computeIfPresent(heading, (any, statements) -> {
            statements.remove(other);
            return statements.isEmpty() ? null : statements;
        });
    }
}
