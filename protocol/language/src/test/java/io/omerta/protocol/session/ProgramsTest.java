package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramsTest {
    private static final String PROTOCOL =
            """
            transaction 07 "Waiting"
            parameters ( WAIT = 5 seconds "How long" )
            actor Caller (
              state S initial
              state W
              state T terminal
              %s
              W -> T on timeout(WAIT)
            )
            """;

    @ParameterizedTest
    @CsvSource({
        "trigger call() in [S] S -> W on call, FAST, true",
        "trigger call() in [S] S -> W on call, REFERENCE, false",
        "S -> W on timeout(WAIT), FAST, false",
        "S -> W auto, FAST, false"
    })
    void roomForTimersIsLentOnlyIfNoMachineHasOneBeforeAnInputMovesIt(String beginning, Engine engine, boolean lent) {
        TransactionSpec spec = TransactionSpec.compile(
                Checker.check(Source.of("waiting.omt", PROTOCOL.replace("%s", beginning)), ImportSource.none())
                        .requireModel());

        Programs programs =
                Programs.of(List.of(spec), new SimulatedHasher(), new SimulatedIdentities(1).verifier(), 1, 1);

        assertEquals(lent, programs.runBy(engine).lendRoomForTimers());
    }
}
