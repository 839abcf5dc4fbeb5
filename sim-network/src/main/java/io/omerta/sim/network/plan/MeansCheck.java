package io.omerta.sim.network.plan;

import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the moves of one plan, in order, against the means of a challenge. */
public final class MeansCheck {

    private final Challenge challenge;

    private final Set<String> own;
    private final Entries entries = new Entries();
    private long latestSeconds;
    private int moves;

    MeansCheck(Challenge challenge) {
        this.challenge = challenge;

        this.own = new LinkedHashSet<>(challenge.accounts());
    }

    /** The check of the move that follows a legal plan. */
    public static MeansCheck after(Challenge challenge, Plan plan) {
        MeansCheck check = new MeansCheck(challenge);
        plan.moves().forEach(check::refusal);
        return check;
    }

    public long latestSeconds() {
        return latestSeconds;
    }

    /** The attacker's identities so far. */
    public List<String> identities() {
        return List.copyOf(own);
    }

    public boolean allowsIdentity() {
        return own.size() - challenge.accounts().size() < challenge.means().identitiesMax();
    }

    /** The names of the locks and other entries so far. */
    public List<String> entries() {
        return entries.names();
    }

    public boolean isLock(String entry) {
        return entries.isLock(entry);
    }

    public boolean isRental(String entry) {
        return entries.isRental(entry);
    }

    public boolean isRepeatable(String entry) {
        return entries.isRepeatable(entry);
    }

    /** Whether the attacker can sign the closing of a lock. */
    public boolean holdsProviderKey(String lock) {
        return own.contains(entries.named(lock).text("to"));
    }

    public String accountOf(String entry) {
        return entries.accountOf(entries.named(entry));
    }

    /** Why the next move is refused; empty if it is allowed. */
    String refusal(Move move) {
        Challenge.Means means = challenge.means();
        if (++moves > means.movesMax()) {
            return "the challenge allows at most " + means.movesMax() + " moves";
        }
        if (move.kind() == MoveKind.CLAIM && Boolean.FALSE.equals(move.values().get(MoveKind.LAST))) {
            return "only a closing publishes a receipt; remove \"last\", or use release";
        }
        if (!means.moves().contains(move.kind())) {
            return "the challenge has no " + move.kind().word() + " move; allowed: "
                    + means.moves().stream().map(MoveKind::word).collect(Collectors.joining(", "));
        }
        for (Field field : move.kind().fields()) {
            String refusal = refusal(field, move.values().get(field.name()));
            if (!refusal.isEmpty()) {
                return refusal;
            }
        }
        if (move.atSeconds() < latestSeconds) {
            return Units.duration(move.atSeconds()) + " is in the past: the previous move is at "
                    + Units.duration(latestSeconds);
        }
        latestSeconds = move.atSeconds();
        String mismatch = entries.mismatch(move);
        return mismatch.isEmpty() ? take(move) : mismatch;
    }

    private String refusal(Field field, @Nullable Object value) {
        if (value == null) {
            return field.isRequired() ? "\"" + field.name() + "\" is missing; give " + field.allowed(challenge) : "";
        }
        if (isAllowed(field, schema(field), value)) {
            return "";
        }
        if (field.type() == Field.Type.OWN) {
            return "\"" + field.name() + "\": the attacker does not hold the key of " + Plan.shown(value)
                    + "; its identities are " + String.join(", ", own);
        }
        return "\"" + field.name() + "\" must be " + field.allowed(challenge) + "; this is "
                + Plan.shown(field.written(value)) + hint(field, value);
    }

    private String hint(Field field, Object value) {
        if (field.type() == Field.Type.LOCK) {
            return entries().isEmpty() ? "" : "; so far there are " + String.join(", ", entries());
        }
        boolean isAmount = field.type() == Field.Type.AMOUNT;
        long means = isAmount
                ? challenge.means().amountMaxMicros()
                : challenge.means().horizonSeconds();
        return value instanceof Long number
                        && number > means
                        && field.max(challenge) == means
                        && field.type() != Field.Type.COUNT
                ? "; the limit is the challenge's means." + (isAmount ? "max_amount" : "horizon")
                : "";
    }

    /** What a field of the next move may be by itself. */
    public SchemaNode<?> schema(Field field) {
        return field.in(challenge, identities(), entries());
    }

    /** The names that a field for a new one must not have. */
    public List<String> taken(Field field) {
        return field.type() == Field.Type.NEW_LOCK
                ? entries()
                : Stream.concat(challenge.honest().stream(), own.stream()).toList();
    }

    private boolean isAllowed(Field field, SchemaNode<?> schema, Object value) {
        return switch (schema) {
            case TextSchema text ->
                value instanceof String name
                        && name.matches(Objects.requireNonNull(text.pattern()))
                        && !taken(field).contains(name);
            case ChoiceSchema<?> choice -> choice.options().containsKey(value);
            case ListSchema<?> list ->
                value instanceof List<?> names
                        && names.size() >= list.min()
                        && names.size() <= list.max()
                        && names.stream().allMatch(name -> isAllowed(field, list.element(), name))
                        && (field.type() != Field.Type.LISTED || new LinkedHashSet<>(names).size() == names.size());
            case BooleanSchema _ -> value instanceof Boolean;
            default -> value instanceof Long number && number >= field.min() && number <= field.max(challenge);
        };
    }

    private String take(Move move) {
        switch (move.kind()) {
            case IDENTITY -> {
                if (!allowsIdentity()) {
                    return "the challenge allows at most " + challenge.means().identitiesMax() + " new identities";
                }
                own.add(move.text("name"));
            }

            case RENEW -> {
                if (!isRental(move.text("lock"))) {
                    return "\"lock\" must be the lock of a rent or renew move; " + Plan.shown(move.text("lock"))
                            + " pays for no VM";
                }
            }
            case CLAIM -> {
                String provider = entries.named(move.text("lock")).text("to");
                if (!holdsProviderKey(move.text("lock"))) {
                    return "a closing is signed by the provider, and the attacker does not hold the key of " + provider;
                }
            }
            default -> {}
        }
        entries.add(move);
        return "";
    }
}
