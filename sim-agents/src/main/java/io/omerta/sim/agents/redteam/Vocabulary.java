package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.MoveKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The moves as an attacker sees them. Those that v3 shares with v2 are declared in the words of v2, which cassettes hash. */
final class Vocabulary {
    private Vocabulary() {}

    static String meaning(MoveKind kind, Challenge challenge) {
        if (challenge.protocolVersion() == 2) {
            return kind.meaning();
        }
        return switch (kind) {
            case LOCK -> "Sign a lock in favour of one of the attacker's identities.";
            case CLAIM -> "Publish the closing of a lock whose provider is one of the attacker's identities.";
            default -> kind.meaning();
        };
    }

    static List<Field> fields(MoveKind kind, Challenge challenge) {
        return challenge.protocolVersion() == 2
                ? kind.fields()
                : kind.fields(3).stream()
                        .filter(field -> !field.name().equals("last"))
                        .map(field -> inV3(kind, field))
                        .toList();
    }

    private static Field inV3(MoveKind kind, Field field) {
        boolean isLock = kind == MoveKind.LOCK || kind == MoveKind.RENT;
        return switch (field.name()) {
            case "amount" -> isLock ? reworded(field, "what is locked; a fee comes on top") : field;
            case "after" -> isLock
                    ? reworded(field, "the account's previous entry; by default this is its first")
                    : field;
            case "for" -> isLock ? reworded(field, "the time until service ends") : field;
            case "grace" -> changed(
                    field,
                    "whether the lock is due only after the network's grace period",
                    kind != MoveKind.LOCK,
                    field.options());
            case "as" -> changed(field, field.meaning(), null, List.of("witness", "meter"));
            case "says" -> reworded(
                    field,
                    "all: a witness testifies to each node for what wins there, a meter signs for the whole lock; zero: a meter says that nothing is owed, a witness does not testify");
            default -> field;
        };
    }

    private static Field reworded(Field field, String meaning) {
        return changed(field, meaning, field.fallback(), field.options());
    }

    private static Field changed(Field field, String meaning, @Nullable Object fallback, List<String> options) {
        return new Field(
                field.name(), field.type(), meaning, field.isRequired(), fallback, field.min(), field.limit(), options);
    }
}
