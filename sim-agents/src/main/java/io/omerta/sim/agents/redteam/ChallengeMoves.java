package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.legal.Blank;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.Numbers;
import io.omerta.sim.agents.redteam.legal.Options;
import io.omerta.sim.agents.redteam.legal.SchemaValues;
import io.omerta.sim.agents.redteam.legal.Text;
import io.omerta.sim.agents.redteam.legal.Values;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.MeansCheck;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The legal moves of a challenge: {@link MeansCheck} turned from a test of one move into the values that pass it. */
final class ChallengeMoves implements LegalMoves {
    private static final List<Numbers.Unit> SECONDS = List.of(
            new Numbers.Unit(" s", 1, 0),
            new Numbers.Unit(" min", 60, 0),
            new Numbers.Unit(" h", 3600, 0),
            new Numbers.Unit(" d", 86_400, 0));
    private static final Numbers ANY_TIME = new Numbers(Long.MIN_VALUE, Long.MAX_VALUE, SECONDS);

    private final Challenge challenge;
    private final Map<String, MoveKind> kinds = new LinkedHashMap<>();

    ChallengeMoves(Challenge challenge) {
        this.challenge = challenge;
        challenge.means().moves().forEach(kind -> kinds.put(kind.word(), kind));
    }

    private static Plan read(List<JsonNode> plan) {
        return Plan.fromData(Json.data(Json.tree(plan)));
    }

    @Override
    public Next after(List<JsonNode> plan) {
        return new Following(MeansCheck.after(challenge, read(plan)), plan.size() >= movesMax());
    }

    @Override
    public Map<String, List<Blank>> widest() {
        Following first = new Following(MeansCheck.after(challenge, new Plan(List.of())), false);
        Map<String, List<Blank>> types = new LinkedHashMap<>();
        kinds.forEach((word, kind) -> types.put(
                word,
                kind.offeredFields().stream()
                        .map(field -> new Blank(field.name(), widest(field, first), !field.isRequired()))
                        .toList()));
        return types;
    }

    /** A whole plan gives its own names to locks and new identities. */
    private Values widest(Field field, Following first) {
        boolean hasNewIdentities = kinds.containsValue(MoveKind.IDENTITY);
        return switch (field.type()) {
            case LOCK -> Text.name("lock_1");
            case OWN, MEMBER -> hasNewIdentities ? Text.name("sybil_1") : first.values(field);
            default -> first.values(field);
        };
    }

    @Override
    public int movesMax() {
        return challenge.means().movesMax();
    }

    @Override
    public boolean mayBeEmpty() {
        return false;
    }

    @Override
    public List<String> refusals(List<JsonNode> plan) {
        return challenge.refusals(read(plan));
    }

    @Override
    public Comparator<JsonNode> order() {
        return Comparator.comparingLong(move -> seconds(move.path(Move.AT)));
    }

    private static long seconds(JsonNode time) {
        return Objects.requireNonNullElse(ANY_TIME.exact(time), BigDecimal.ZERO).longValue();
    }

    private final class Following implements Next {
        private final MeansCheck earlier;
        private final boolean isFull;

        Following(MeansCheck earlier, boolean isFull) {
            this.earlier = earlier;
            this.isFull = isFull;
        }

        @Override
        public List<String> types() {
            return kinds.keySet().stream()
                    .filter(word -> !isFull && (kinds.get(word) != MoveKind.IDENTITY || earlier.allowsIdentity()))
                    .filter(word -> kinds.get(word) != MoveKind.HIRE
                            || challenge.honest().size() > 1)
                    .filter(word ->
                            blanks(Json.object().put(TYPE, word)).stream().allMatch(Blank::isPossible))
                    .toList();
        }

        @Override
        public List<Blank> blanks(JsonNode move) {
            MoveKind kind = Objects.requireNonNull(kinds.get(move.path(TYPE).asText()));
            return kind.offeredFields().stream()
                    .map(field -> blank(kind, field, move))
                    .toList();
        }

        private Blank blank(MoveKind kind, Field field, JsonNode move) {
            String name = field.name();
            boolean isOptional = !field.isRequired();
            String named = move.path(move.has("lock") ? "lock" : "entry").asText();
            boolean isNamed = earlier.entries().contains(named);
            Values values = values(field);
            if (kind == MoveKind.RESTORE && values instanceof Numbers times) {
                return name.equals(Move.AT)
                        ? new Blank(name, times.within(1, Long.MAX_VALUE), false)
                        : new Blank(name, times.within(0, seconds(move.path(Move.AT)) - 1), true).after(Move.AT);
            }
            if (kind.isHonestTrade() && name.equals("to")) {
                return new Blank(
                                name,
                                those(values, to -> !to.equals(move.path("by").asText())),
                                false)
                        .after("by");
            }
            if ((kind == MoveKind.TESTIFY || kind == MoveKind.SEAL) && name.equals("total")) {
                return new Blank(name, isNamed && earlier.isLock(named) ? values : new Options(List.of()), true)
                        .after("entry");
            }
            if (name.equals("after") && !values.isEmpty()) {
                String account =
                        isNamed ? earlier.accountOf(named) : move.path("by").asText();
                return new Blank(
                                name,
                                those(values, entry -> earlier.accountOf(entry).equals(account)),
                                true)
                        .after("by", "lock", "entry");
            }
            return new Blank(
                    name,
                    field.type() == Field.Type.LOCK ? those(values, entry -> fits(kind, name, entry)) : values,
                    isOptional);
        }

        private boolean fits(MoveKind kind, String field, String entry) {
            if (field.equals("entry")) {
                return kind != MoveKind.REPEAT || earlier.isRepeatable(entry);
            }
            return !field.equals("lock")
                    || switch (kind) {
                        case RENEW -> earlier.isRental(entry);
                        case CLAIM -> earlier.isLock(entry) && earlier.holdsProviderKey(entry);
                        default -> earlier.isLock(entry);
                    };
        }

        private Options those(Values options, Predicate<String> test) {
            return new Options(((Options) options).names().stream().filter(test).toList());
        }

        /** Those that are legal by themselves. */
        Values values(Field field) {
            SchemaNode<?> schema = earlier.schema(field);
            if (schema instanceof TextSchema) {
                return Text.newName(field.type() == Field.Type.NEW_LOCK ? "entry" : "sybil", earlier.taken(field));
            }
            Values values = of(schema);
            return field.name().equals(Move.AT)
                    ? ((Numbers) values).within(earlier.latestSeconds(), Long.MAX_VALUE)
                    : values;
        }

        private static Values of(SchemaNode<?> schema) {
            return SchemaValues.of(
                    schema,
                    time -> ANY_TIME.within(time.min() / 1_000_000_000, time.max() / 1_000_000_000),
                    Following::of);
        }
    }
}
