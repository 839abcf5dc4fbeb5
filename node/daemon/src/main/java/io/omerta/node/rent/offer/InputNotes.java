package io.omerta.node.rent.offer;

import io.omerta.node.machine.Image;
import io.omerta.protocol.wire.Hash;
import java.util.Locale;
import java.util.Optional;

/** The inputs of a job in a reservation, and what its provider says of them. A provider without a cache says nothing. */
public final class InputNotes {
    /** What has become of inputs that a provider was asked to keep. */
    public enum Outcome {
        /** It had them. */
        FOUND,
        /** It has fetched them. */
        STORED,
        /** Its copy was damaged, and it has fetched them again. */
        REPLACED,
        /** It does not keep them, and says why. */
        REFUSED;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final int REASON_MAX = 200;

    private InputNotes() {}

    public static Note ask(Note reservation, Image.Part inputs) {
        return reservation.with("inputs", inputs.hash()).with("inputs_bytes", inputs.bytes());
    }

    public static Optional<Image.Part> asked(Note reservation) {
        Hash hash = reservation.hash("inputs");
        return hash == null
                ? Optional.empty()
                : Optional.of(new Image.Part(Image.Role.INPUTS, hash, reservation.number("inputs_bytes")));
    }

    /** @param why of a refusal */
    public static Note answer(Note state, Outcome outcome, String why) {
        return state.with("inputs", outcome.word()).with("inputs_refusal", why);
    }

    public static Optional<Outcome> outcome(Note state) {
        for (Outcome outcome : Outcome.values()) {
            if (outcome.word().equals(state.text("inputs"))) {
                return Optional.of(outcome);
            }
        }
        return Optional.empty();
    }

    public static String refusal(Note state) {
        String why = state.text("inputs_refusal");
        return why.substring(0, Math.min(why.length(), REASON_MAX));
    }
}
