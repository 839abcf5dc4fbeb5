package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdTest {
    private static final String PROTOCOL = """
        transaction 07 "Voting"
        message VOTE from Voter to [Voter] ( voter peer_id )
        function HALF(some uint) -> uint ( RETURN DIV(some, 2) )
        actor Voter (
            store ( members list<peer_id>  others list<peer_id>  votes list<VOTE> )
            state S initial
            state COUNTING
            state DONE terminal
            trigger go(members list<peer_id>, others list<peer_id>) in [S]
            S -> COUNTING on go (
                store members, others
                votes = []
                BROADCAST(members, VOTE { voter peer_id })
            )
            COUNTING -> DONE collect VOTE from members until THRESHOLD by voter into votes
        )
        """;

    private static ValueList peers(int count) {
        return ValueList.of(
                IntStream.range(0, count).mapToObj(TestSurroundings::peer).toList());
    }

    private static int votesNeeded(TransactionSpec voting, int members, int others) {
        Stepper stepper = new Stepper(Execution.ADAPTIVE);
        RunningMachine machine = new RunningMachine(voting.machine("Voter"));
        MessageModel vote = voting.model().messages().get(0);
        stepper.step(
                machine,
                new MachineInput.Triggered("go", List.of(peers(members), peers(others))),
                new TestSurroundings());
        int votes = 0;
        while (votes <= members && !machine.state().terminal()) {
            PeerId voter = TestSurroundings.peer(votes++);
            stepper.step(
                    machine,
                    new MachineInput.Received(voter, vote, Struct.of(vote.body().shape(), voter)),
                    new TestSurroundings());
        }
        return votes;
    }

    @ParameterizedTest
    @CsvSource({
        "LENGTH(members), 6, 6, 8, 70",
        "HALF(LENGTH(members)), 3, 3, 4, 35",
        "HALF(LENGTH(others)), 1, 2, 1, 1",
        "'HALF(MAX(LENGTH(members), 2 * LENGTH(others)))', 3, 4, 4, 35"
    })
    void eachMachineNeedsWhatItsOwnVariablesSay(String threshold, int first, int second, int third, int fourth) {
        Source source = Source.of("voting.omt", PROTOCOL.replace("THRESHOLD", threshold));
        TransactionSpec voting = TransactionSpec.compile(
                Checker.check(source, ImportSource.none()).requireModel());

        assertEquals(
                List.of(first, second, third, fourth),
                List.of(
                        votesNeeded(voting, 6, 2),
                        votesNeeded(voting, 6, 4),
                        votesNeeded(voting, 8, 2),
                        votesNeeded(voting, 70, 2)));
    }
}
