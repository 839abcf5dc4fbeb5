package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** True or false, as far as each is legal. */
public record Flag(boolean mayBeFalse, boolean mayBeTrue) implements Values {
    public static final Flag ANY = new Flag(true, true);

    @Override
    public ObjectNode schema() {
        return Schemas.type("boolean");
    }

    @Override
    public String words() {
        return "true or false";
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        return answer.isBoolean() && (answer.asBoolean() ? mayBeTrue : mayBeFalse) ? answer : null;
    }

    @Override
    public boolean understands(JsonNode given) {
        return given.isBoolean();
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        return Objects.requireNonNullElse(read(given), BooleanNode.valueOf(!mayBeFalse));
    }

    @Override
    public boolean isEmpty() {
        return !mayBeFalse && !mayBeTrue;
    }

    @Override
    public @Nullable JsonNode fixed() {
        return mayBeFalse == mayBeTrue ? null : BooleanNode.valueOf(mayBeTrue);
    }
}
