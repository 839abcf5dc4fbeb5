package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** Sends the statements of the attacker's moves, and chooses when each peer receives them. */
final class MoveSender {
    private final AttackStatements attack;
    private final Society society;
    private final Names names;
    private final NewsTimes news;
    private final BiConsumer<Statement, long[]> network;

    /** @param network delivers a statement, given its arrival time at each peer */
    MoveSender(
            AttackStatements attack,
            Society society,
            Names names,
            NewsTimes news,
            BiConsumer<Statement, long[]> network) {
        this.attack = attack;
        this.society = society;
        this.names = names;
        this.news = news;
        this.network = network;
    }

    void send(AttackSpec.Move move, long now) {
        if (move instanceof AttackSpec.Claim claim) {
            network.accept(new Statement.OfClaim(attack.claim(claim)), told(claim, -1, now));
        } else if (move instanceof AttackSpec.Countersign signed) {
            attack.locks(signed.lock()).forEach(lock -> show(lock, signed, true, now));
        } else if (move instanceof AttackSpec.Lock lock) {
            attack.locks(lock.label()).forEach(one -> {
                society.shown(one);
                show(one, lock, lock.countersigned(), now);
            });
        }
    }

    private long[] told(AttackSpec.Move move, int addressee, long now) {
        if (move instanceof AttackSpec.Lock lock && lock.to().size() > 1 && addressee >= 0) {
            return news.toldFirst(now, List.of(addressee)); // none of them is to hear of the others
        }
        return move.told().isEmpty() ? news.shown(now, addressee) : news.toldFirst(now, first(move));
    }

    private List<Integer> first(AttackSpec.Move move) {
        return move.told().stream()
                .map(name -> names.peer(names.of(name)))
                .filter(peer -> peer >= 0)
                .toList();
    }

    private static String label(AttackSpec.Move move) {
        return move instanceof AttackSpec.Lock lock ? lock.label() : ((AttackSpec.Countersign) move).lock();
    }

    private void show(MoneyLock lock, AttackSpec.Move move, boolean countersigned, long now) {
        if (!countersigned && attack.needsWitnesses(lock)) {
            // Nobody passes on what is nothing.
            long[] told = new long[society.peers().size()];
            Arrays.fill(told, AwakeTimes.NEVER);
            List<Integer> first =
                    move.told().isEmpty() ? List.of(Math.floorMod(lock.id().hashCode(), told.length)) : first(move);
            first.forEach(peer -> told[peer] = society.awake().up(peer, now, 1));
            network.accept(new Statement.OfLock(lock, List.of()), told);
        } else {
            int provider = names.peer(lock.provider());
            network.accept(
                    new Statement.OfLock(lock, attack.signers(lock, label(move), now)), told(move, provider, now));
        }
    }
}
