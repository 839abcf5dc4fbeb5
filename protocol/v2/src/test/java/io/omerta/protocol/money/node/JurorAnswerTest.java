package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.catchup.JurorAnswer;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of seven nodes, some are offline while a lock and a conflicting one are gossiped. */
class JurorAnswerTest {
    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(3, 7, 7, 14);
    private final MoneyMesh.Node laptop = mesh.nodes.get(6);

    private Hash missConflict(int firstOffline, long afterMinutes) {
        MoneyMesh.Node payer = mesh.nodes.get(0);
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> node.isAsleep = node.place >= firstOffline);
        mesh.runMinutes(10);
        Struct lock = payer.lock(null, 1, 1_000_000, 1 + 14 * 24);
        payer.hear(lock);
        mesh.runMinutes(afterMinutes);
        payer.hear(payer.lock(null, 2, 2_000_000, 1 + 14 * 24));
        mesh.runMinutes(120);
        mesh.nodes.forEach(node -> node.isAsleep = false);
        return mesh.id(lock);
    }

    /** A node without the rule asks and answers as older programs do. */
    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "3, false"})
    void jurorsThatMissedALockOutvoteThoseThatSawItOnlyIfTheyAreOlder(int older, boolean isConfirmed) {
        mesh.terms = mesh.terms.with(MoneyRule.without(MoneyRule.ABSTAIN));
        mesh.nodes.subList(3, 3 + older).forEach(MoneyMesh.Node::start);
        Hash lock = missConflict(3, 180);
        mesh.nodes.forEach(node -> node.asks = false);
        mesh.runMinutes(5);
        laptop.asks = true;
        mesh.runMinutes(30);
        assertEquals(isConfirmed, laptop.money.books().own().counts(lock));
    }

    @Test
    void anOlderRequesterGetsNoAbstention() {
        Hash lock = missConflict(6, 20);
        mesh.runMinutes(5);
        assertEquals(0, laptop.money.catchUp().answer(List.of(lock)).size());
        assertEquals(
                Optional.of(new JurorAnswer(Map.of(), Map.of(), Set.of(lock))),
                JurorAnswer.read(laptop.money.catchUp().answer(List.of(lock, JurorAnswer.ABSTENTIONS))));
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void jurorsThatSawTheConflictVoidALockStillVoteAgainstLiars(int liars, boolean isConfirmed) {
        Hash lock = missConflict(6, 20);
        Value all = new Value.Int(1_000_000);
        mesh.nodes
                .subList(1, 1 + liars)
                .forEach(liar ->
                        liar.lies = ValueList.of(Struct.of(MoneyForms.WORD.shape(), lock, all, all, Value.Bool.TRUE)));
        mesh.runMinutes(30);
        assertEquals(isConfirmed, laptop.money.books().own().counts(lock));
    }
}
