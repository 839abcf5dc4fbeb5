package io.omerta.protocol.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeldFundsTest {
    private static final PeerId CONSUMER = PeerId.of(new byte[PeerId.BYTES]);

    private final HeldFunds held = new HeldFunds();

    private void observe(String type, Hash session, long micros) {
        Value amount = new Value.Int(micros);
        StructShape shape = StructShape.of(type, "session_id", "consumer", "amount", "payment", "burn");
        Struct body = Struct.of(shape, session, CONSUMER, amount, amount, new Value.Int(0));
        held.observe(
                new Block(CONSUMER, 1, Hash.ofWords(1, 1, 1, 1), 0, body, Signature.of(new byte[Signature.BYTES])));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 12, 100})
    void aReleaseFreesItsSessionAloneAndNothingThatWasCharged(int sessions) {
        SplittableRandom random = new SplittableRandom(4);
        long[] committed = new long[sessions];
        long[] charged = new long[committed.length];
        for (int micros = 1; micros < 2000; micros++) {
            int number = random.nextInt(committed.length);
            Hash session = Hash.ofWords(number, 0, 0, 0);
            int kind = random.nextInt(6);
            observe(
                    kind == 0 ? "SETTLEMENT_COMMITMENT" : kind < 3 ? "WITNESS_COMMITMENT" : "RESERVATION_RELEASED",
                    session,
                    micros);
            committed[number] = kind == 1 || kind == 2 ? micros : 0;
            if (kind < 3) {
                charged[number] = kind == 0 ? micros : 0;
            }

            assertEquals(committed[number], held.committedMicros(CONSUMER, session));
            assertEquals(
                    Arrays.stream(committed).sum() + Arrays.stream(charged).sum(),
                    held.micros(CONSUMER, any -> true, 0));
        }
    }
}
