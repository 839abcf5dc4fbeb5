package io.omerta.node.rent.consumer;

import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.PartFetch;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A consumer's wait while a provider fetches the image of a reservation. */
final class ImageWatch {
    private static final long FETCH_NANOS = 900_000_000_000L;
    private static final long TELL_NANOS = 5_000_000_000L;
    private static final long POLL_NANOS_MIN = 100_000_000;
    private static final long POLL_NANOS_MAX = 1_000_000_000;

    /** A wait is lengthened by at most this part of itself through asking rarely; questions take the image's line. */
    private static final int POLL_PART = 50;

    /** The provider, and time. */
    interface Port {
        /** How far the reservation is; nothing if no answer comes in time. */
        Optional<Note> state();

        /** That it does not answer, for people. */
        default String silence() {
            return ConsumerService.SILENT;
        }

        long nanos();

        void sleep(long nanos);
    }

    private final Port port;
    private final long imageBytes;
    private final ProgressListener say;

    /** What the provider fetches after the image. */
    private long inputBytes;

    ImageWatch(Port port, long imageBytes, ProgressListener say) {
        this.port = port;
        this.imageBytes = imageBytes;
        this.say = say;
    }

    /** Also waits for the inputs of a job. */
    ImageWatch andInputs(long bytes) {
        inputBytes = bytes;
        return this;
    }

    /**
     * Waits until the provider has all of the image. Its silence is borne for as long as it has answered before, which is what
     * beginning anew with another would cost.
     *
     * @return its last answer
     * @throws RentException if it will not get it
     */
    Note await() throws IOException {
        long began = port.nanos();
        long heardAt = began;
        long movedAt = began;
        long toldAt = began;
        long fetched = 0;
        while (true) {
            Note state = port.state().orElse(null);
            long now = port.nanos();
            if (state == null) {
                if (now - heardAt > Math.min(heardAt - began, PartFetch.SILENCE_NANOS_MAX)) {
                    throw new RentException(port.silence());
                }
            } else if (isDone(state)) {
                return state;
            } else {
                heardAt = now;
                if (state.number("fetched") - fetched >= PartFetch.PIECE_BYTES && fetched < imageBytes + inputBytes) {
                    fetched = state.number("fetched");
                    movedAt = now;
                }
            }
            if (now - movedAt > FETCH_NANOS) {
                throw new RentException("it has taken nothing of the image for a quarter of an hour");
            }
            if (now - toldAt > TELL_NANOS) {
                toldAt = now;
                say.line(progress(state));
            }
            port.sleep(Math.max(POLL_NANOS_MIN, Math.min(POLL_NANOS_MAX, (now - began) / POLL_PART)));
        }
    }

    private static boolean isDone(Note state) {
        if (state.text("state").equals("failed")) {
            throw new RentException("it did not get the image: " + state.text("trouble"));
        }
        return state.text("state").equals("reserved");
    }

    private String progress(@Nullable Note state) {
        if (state != null && inputBytes > 0 && state.number("fetched") >= imageBytes) {
            return "the provider has " + ((state.number("fetched") - imageBytes) >> 20) + " of " + (inputBytes >> 20)
                    + " MiB of the inputs";
        }
        return state == null
                ? port.silence() + "; still waiting, since it has a part of the image"
                : "the provider has " + (state.number("fetched") >> 20) + " of " + (imageBytes >> 20)
                        + " MiB of the image";
    }
}
