package io.omerta.protocol.explore.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.explore.Explorer;
import io.omerta.protocol.explore.Protocols;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.trace.ToldRun.ToldReaction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ToldRunTest {
    private static ToldRun asked(int number) {
        return new Explorer(
                        Protocols.setup(Protocols.QUESTION).withCalls(List.of("Client.ask(Server, " + number + ")")))
                .tell(
                        Faults.NONE,
                        List.of(
                                "begin",
                                "call Client.ask(Server, " + number + ")",
                                "deliver Client -> Server ASK {number " + number + "}"));
    }

    @Test
    void aMachineThatDoesNotGoOnTellsWhichPartOfItsGuardIsNotTrue() {
        ToldReaction server = asked(0).steps().get(2).reactions().get(0);

        assertEquals("IDLE", server.state());
        assertEquals("ASK led to no transition", server.did().get(0));
        assertTrue(server.did().get(1).endsWith(", ASK needs"), server.did().toString());
        assertEquals(
                "  ✗ message.number > 0   (message.number = 0)", server.did().get(2));
    }

    @Test
    void whatAMachineSentIsFoundAgainWhereItArrives() {
        ToldRun run = asked(7);
        ToldReaction client = run.steps().get(1).reactions().get(0);
        ToldReaction server = run.steps().get(2).reactions().get(0);

        assertEquals(List.of(server.received()), client.sent());
        assertEquals("REPLY", server.sent().get(0).message());
        assertEquals("DONE", server.state());
    }

    @Test
    void everyVariableHasAValueInEveryStateOfATrace() {
        Map<String, Object> trace = InformalTrace.of(asked(7), "a question");

        assertEquals(List.of("move", "Client", "Server", "in_flight"), trace.get("vars"));
        List<?> states = (List<?>) trace.get("states");
        assertEquals(3, states.size());
        assertTrue(
                states.get(2).toString().contains("Server={state=DONE, number={#bigint=8}}"),
                states.get(2).toString());
    }
}
