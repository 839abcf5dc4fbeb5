package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An honest consumer's side of transactions 00 to 02. Its ledger makes every decision about money. */
final class LedgerConsumer {
    private static final long MINUTE = 60;

    private final LedgerArena arena;
    private final Members members;
    private final LedgerPeer node;
    private final Hosting hosting;
    private final StatementWriter writer;
    private final long earlierSeenSeconds;
    private final long earlierUnseenSeconds;
    private long countSeconds;
    private long billableSeconds;
    private long seenSeconds;
    private long signedSeconds;

    LedgerConsumer(LedgerArena arena, LedgerPeer node, Hosting hosting, @Nullable LedgerConsumer renewed) {
        this.arena = arena;
        this.members = arena.members;
        this.node = node;
        this.hosting = hosting;
        this.writer = members.writer(members.peer(hosting.consumer));
        this.signedSeconds = hosting.aheadSeconds;
        this.earlierSeenSeconds = renewed == null ? 0 : renewed.earlierSeenSeconds + renewed.seenSeconds;
        this.earlierUnseenSeconds =
                renewed == null ? 0 : renewed.earlierUnseenSeconds + renewed.billableSeconds - renewed.seenSeconds;
    }

    void begin() {
        if (!(node.call("next_lock") instanceof Struct next)) {
            hosting.refused(
                    node.holds("lacks_witnesses")
                            ? "too few witnesses are connected"
                            : "the account's last lock is still to be signed");
            return;
        }
        if (Structs.number(next, "free") < hosting.amountMicros) {
            hosting.refused("the account cannot spend so much");
            return;
        }
        if (hosting.rateMicros > arena.challenge.world().rateMicros()
                || !node.holds(
                        "pays_ahead",
                        hosting.provider,
                        new Value.Int(hosting.rateMicros),
                        new Value.Int(1000 * hosting.aheadSeconds))) {
            hosting.refusedOffer();
            return;
        }
        MoneyLock lock = lock(next);
        if (node.money.books().isKnown(lock.id())) {
            hosting.begin(lock);
            node.call("risk_ahead", lock.id(), new Value.Int(price(signedSeconds)));
            Struct away = writer.away(
                    lock.id(), hosting.meteredLimitMicros, hosting.untilClockSeconds, 0, hosting.aheadSeconds);
            lock.meters().stream()
                    .filter(meter -> members.node(meter) < 0)
                    .forEach(meter -> hosting.handOver(meter, away));
            probeLater(lock);
        } else {
            hosting.refused("too few witnesses sign it");
        }
    }

    private MoneyLock lock(Struct next) {
        long start = arena.clockSeconds() - MINUTE;
        Hash before = (Hash) Structs.field(next, "before");
        Value.Int grace = (Value.Int) node.call(
                "lock_grace", hosting.provider, new Value.Int(hosting.amountMicros), new Value.Timestamp(1000 * start));
        Struct lock = writer.lock(
                before,
                hosting.provider,
                hosting.amountMicros,
                hosting.rateMicros,
                start,
                hosting.untilClockSeconds + grace.value() / 1000,
                Structs.list(next, "witnesses", PeerId.class),
                start + MoneyTerms.DAY,
                members.peers(arena.challenge.world().meters()),
                before);
        Hash id = members.reader.id(lock);
        List<Struct> signatures = new ArrayList<>();
        for (PeerId witness : Structs.list(next, "signers", PeerId.class)) {
            int honest = members.node(witness);
            (honest < 0
                            ? arena.answers.asWitness(witness, id)
                            : arena.signature(honest, lock)
                                    .map(signature ->
                                            Struct.of(MoneyForms.WITNESS_SIGNATURE.shape(), witness, signature)))
                    .ifPresent(signatures::add);
        }
        node.callIn(id, "hear_lock", writer.signed(lock, signatures));
        return members.reader.lock(lock);
    }

    private long price(long seconds) {
        return Price.ofSeconds(seconds, hosting.rateMicros, hosting.amountMicros);
    }

    private void probeLater(MoneyLock lock) {
        long step = Math.min(Hosting.PROBE_SECONDS, hosting.seconds - countSeconds);
        arena.after(step, "consumer", () -> probe(lock, step));
    }

    private void probe(MoneyLock lock, long stepSeconds) {
        countSeconds += stepSeconds;
        billableSeconds = Math.min(billableSeconds + stepSeconds, signedSeconds - hosting.aheadSeconds + MINUTE);
        if (hosting.isReachable()) {
            seenSeconds += stepSeconds;
            signedSeconds = billableSeconds + hosting.aheadSeconds;
        }
        long seenInAll = seenSeconds + earlierSeenSeconds;
        long forgiven =
                MINUTE + Math.max(0, seenInAll * MoneyChoices.DEFAULT.forgivenPercent() / 100 - earlierUnseenSeconds);
        boolean givesUp = billableSeconds - seenSeconds > forgiven
                || hosting.stalledSeconds() >= LedgerProvider.PAUSE_SECONDS + seenInAll;
        if (givesUp || hosting.isOver() || countSeconds >= hosting.seconds) {
            node.call("settle_ahead", lock.id(), new Value.Int(Math.max(0, price(signedSeconds) - price(seenSeconds))));
            hosting.keep(writer.receipt(
                    lock.id(),
                    price(givesUp || seenInAll == 0 ? signedSeconds : Math.max(signedSeconds, billableSeconds))));
            hosting.stop();
        } else {
            probeLater(lock);
        }
    }
}
