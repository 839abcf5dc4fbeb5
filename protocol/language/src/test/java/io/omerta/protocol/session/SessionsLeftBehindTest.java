package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionsLeftBehindTest {

    static SessionHost.Setup setup() {
        SimulatedIdentities identities = new SimulatedIdentities(1);
        NodeIdentity self =
                new NodeIdentity(identities.signer(0), new Sha256Hasher(), identities.verifier(), ByteString.EMPTY);
        return new SessionHost.Setup(
                self,
                Chain.begin(0, self.signer(), self.hasher()),
                Programs.of(List.of(), self),
                peer -> OptionalInt.empty(),
                ChainTrust.NONE,
                NativeLibrary.empty(),
                SessionLimits.DEFAULT);
    }

    @Test
    void aNodeIsRestoredThatHasHadMoreSessionsThanOneEntryCanName() {
        List<SessionKey> ended = IntStream.range(0, 15_000)
                .mapToObj(number -> new SessionKey("05@2", Hash.ofWords(number, 0, 0, 0), "Witness"))
                .toList();
        List<byte[]> journal = IntStream.range(0, 15)
                .mapToObj(i -> new Remainder(i, List.of(), ended.subList(1_000 * i, 1_000 * (i + 1))).encode())
                .toList();

        List<SessionKey> over = SessionsLeftBehind.journal(setup(), journal, List.of(), key -> false).stream()
                .flatMap(entry -> Objects.requireNonNull(Remainder.parse(entry)).ended().stream())
                .toList();

        assertEquals(ended, over);
    }
}
