package io.omerta.scenarios.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SessionPlaybackTest {
    @Test
    void aSessionThatACheckNamesGetsItsShortNameAndItsLastStep() {
        Hash session = Hash.of(new byte[32]);
        SessionPlayback playback = new SessionPlayback(
                List.of(),
                new SeenSteps.Peers(node -> null, peer -> OptionalInt.empty(), nanos -> 0),
                null,
                new SessionNames()::of);
        playback.stepped(session, 1);
        playback.stepped(session, 7);

        assertEquals("session 00000000 is stuck", playback.readable("session " + session + " is stuck"));
        assertEquals(OptionalLong.of(7), playback.lastStepNanos(session + " is stuck"));
        assertEquals(OptionalLong.empty(), playback.lastStepNanos("node 0 has lost"));
    }
}
