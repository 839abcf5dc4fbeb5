package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.node.FuzzedNetwork.CREDIT;
import static io.omerta.protocol.money.node.FuzzedNetwork.number;
import static io.omerta.protocol.money.node.FuzzedNetwork.peer;

import io.omerta.protocol.money.catchup.JurorAnswer;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** Jurors that answer late. One may lie, and answer first, whenever the others outvote it. Strangers always join in its lie. */
final class FuzzedJury {
    private record Answer(ValueList words, ValueList balances) {}

    private final FuzzedNetwork network;

    /** Its own, so that one more question does not change the rest of the history. */
    private final SplittableRandom delays;

    private final int liar;
    private final long errorMicros;
    private final int latestMillis;

    FuzzedJury(FuzzedNetwork network) {
        this.network = network;
        this.delays = network.random.split();
        this.liar = network.random.nextInt(-2, network.mesh.nodes.size());
        this.errorMicros = network.any(-5 * CREDIT, -1L, 1L, 5 * CREDIT);
        this.latestMillis = network.any(100, 25_000);
    }

    void ask(Node asker, Question question) {
        Map<Node, Answer> answers = new LinkedHashMap<>();
        for (Node juror : network.reachedBy(asker)) {
            if (question.witnesses().contains(peer(juror))) {
                juror.money.advance(juror.clockMillis());
                MoneyNatives natives = juror.money.natives();
                answers.put(
                        juror,
                        new Answer(
                                natives.ownWords(ValueList.of(question.locks())),
                                natives.ownBalances(ValueList.of(question.accounts()))));
            }
        }
        answers.forEach((juror, answer) -> {
            if (juror.place == liar) {
                for (int stranger = 90; stranger < 93; stranger++) {
                    deliver(asker, network.mesh.identities.signer(stranger).peerId(), falsified(answer, question), 0);
                }
            }
            if (juror.place == liar && isOutvoted(asker, juror, answers)) {
                deliver(asker, peer(juror), falsified(answer, question), 0);
            } else {
                deliver(asker, peer(juror), answer, delays.nextInt(latestMillis));
            }
        });
    }

    private boolean isOutvoted(Node asker, Node juror, Map<Node, Answer> answers) {
        ToLongFunction<Node> trust = node -> asker.money.belief().believedMicros(peer(node), network.nowSeconds());
        List<Node> others = answers.keySet().stream()
                .filter(other -> other != juror && Objects.equals(answers.get(other), answers.get(juror)))
                .toList();
        return network.areAllFounders
                && others.size() >= 2
                && 2 * others.stream().mapToLong(trust).sum() > 3 * trust.applyAsLong(juror);
    }

    private Answer falsified(Answer truth, Question question) {
        Value paid = number(Math.max(0, errorMicros));
        JurorAnswer honest = JurorAnswer.read(truth.words).orElseThrow();
        return new Answer(
                ValueList.of(question.locks().stream()
                        .filter(lock -> !lock.equals(JurorAnswer.ABSTENTIONS) && !abstains(honest, lock))
                        .map(lock -> Struct.of(MoneyForms.WORD.shape(), lock, paid, paid, Value.Bool.TRUE))
                        .toList()),
                ValueList.of(truth.balances.elements(Struct.class).stream()
                        .map(balance -> Struct.of(
                                balance.shape(),
                                balance.get(0),
                                balance.get(1),
                                number(Math.max(0, number(balance.get(2)) + errorMicros))))
                        .toList()));
    }

    /** Jurors that have missed a lock, or are unsure what it pays, outvote nobody. */
    private static boolean abstains(JurorAnswer answer, Hash lock) {
        return answer.missed().contains(lock)
                || (answer.words().containsKey(lock) && !answer.confirmed().containsKey(lock));
    }

    private void deliver(Node asker, PeerId juror, Answer answer, long delayMillis) {
        MoneyNode asking = asker.money;
        network.mesh.after(delayMillis, () -> {
            // Answers also reach a node that has just gone offline, or the liar's would be the only one.
            if (asker.money == asking && answer.words.size() + answer.balances.size() > 0) {
                asking.advance(asker.clockMillis());
                asking.natives().hearWords(juror, answer.words, answer.balances);
            }
        });
    }
}
