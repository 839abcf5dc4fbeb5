package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.offer.Note;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageWatchTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long IMAGE_BYTES = 100 << 20;

    private final List<String> said = new ArrayList<>();
    private long now;

    /** The provider takes so many bytes a second, and cannot be heard between two times. */
    private void await(long bytesPerSecond, long silentFrom, long silentUntil) throws IOException {
        ImageWatch.Port port = new ImageWatch.Port() {
            @Override
            public Optional<Note> state() {
                if (now / SECOND >= silentFrom && now / SECOND < silentUntil) {
                    now += 5 * SECOND;
                    return Optional.empty();
                }
                long fetched = now / SECOND * bytesPerSecond;
                return Optional.of(Note.about("state")
                        .with("state", fetched < IMAGE_BYTES ? "fetching" : "reserved")
                        .with("fetched", fetched));
            }

            @Override
            public long nanos() {
                return now;
            }

            @Override
            public void sleep(long nanos) {
                now += nanos;
            }
        };
        new ImageWatch(port, IMAGE_BYTES, said::add).await();
    }

    @Test
    void aLongUploadOutlastsAnOutage() throws IOException {
        await(100 << 10, 600, 720);

        assertEquals(1_024, now / SECOND);
        assertTrue(said.contains("the provider does not answer; still waiting, since it has a part of the image"));
        assertEquals("the provider has 99 of 100 MiB of the image", said.get(said.size() - 1));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "30, 60", "600, 780"})
    void aProviderThatIsGoneIsGivenUpTheSoonerTheLessItHas(long goneAt, long givenUpAt) {
        RentException thrown = assertThrows(RentException.class, () -> await(100 << 10, goneAt, Long.MAX_VALUE));

        assertEquals("the provider does not answer", thrown.getMessage());
        assertEquals(givenUpAt, now / (double) SECOND, 6);
    }

    @Test
    void soIsOneThatTakesNothing() {
        RentException thrown = assertThrows(RentException.class, () -> await(0, 0, 0));

        assertEquals("it has taken nothing of the image for a quarter of an hour", thrown.getMessage());
    }
}
