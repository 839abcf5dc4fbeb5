package io.omerta.importer;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The trust that a chain showed in protocol v1: a provider's settled hours, less as they lie back, less penalties for sessions that it broke
 * off. Sessions drew their witnesses by it and did not store it, so a replay needs the same digits.
 */
final class SettledTrust implements ChainTrust {
    private static final long DAY_MILLIS = 1_000 * OldTerms.DAY;
    private static final long PAID_SECONDS_MAX = 100 * 365 * OldTerms.DAY;
    private static final long DECAY_DAYS = 365;
    private static final long MATURITY_DAYS = 90;
    private static final long ONE = FixedPoint.ONE_MICROS;

    private final Settlements settlements;

    /** One state of a chain asks about all its peers. */
    private List<Block> lastBlocks = List.of();

    private List<Settlements.Settlement> lastSessions = List.of();

    SettledTrust(Settlements settlements) {
        this.settlements = settlements;
    }

    @Override
    public long ownerMilli(List<Block> blocks) {
        List<Settlements.Settlement> sessions = sessions(blocks);
        long firstMillis = sessions.stream()
                .mapToLong(Settlements.Settlement::timeMillis)
                .min()
                .orElse(0);
        long lastMillis =
                sessions.stream().mapToLong(Settlements.Settlement::timeMillis).reduce(0, Math::max);
        return matured(
                earnedMilli(blocks, session -> true) - penaltiesMilli(blocks), (lastMillis - firstMillis) / DAY_MILLIS);
    }

    /** Another peer is trusted for the hours that it has witnessed. Its age counts from the owner's first record of it. */
    @Override
    public long peerMilli(List<Block> blocks, PeerId peer) {
        long knownMillis = blocks.stream()
                .flatMap(block -> PeerHead.in(block).stream())
                .filter(seen -> seen.head().owner().equals(peer))
                .mapToLong(PeerHead::timeMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        return matured(earnedMilli(blocks, session -> session.signers().contains(peer)), ageDays(blocks, knownMillis));
    }

    private static long matured(long trustMilli, long ageDays) {
        long trust = Math.max(0, trustMilli);
        long milli = Math.max(0, Math.min(MATURITY_DAYS, ageDays)) * 1_000 / MATURITY_DAYS;
        return trust / 1_000 * milli + trust % 1_000 * milli / 1_000;
    }

    private long earnedMilli(List<Block> blocks, Predicate<Settlements.Settlement> counts) {
        long sum = 0;
        for (Settlements.Settlement session : sessions(blocks)) {
            if (session.isAttested() && counts.test(session)) {
                long milli = paidSeconds(session) * 1_000 / OldTerms.HOUR;
                long recency = recencyMicros(blocks, session);
                sum += milli / ONE * recency + milli % ONE * recency / ONE;
            }
        }
        return sum;
    }

    private long penaltiesMilli(List<Block> blocks) {
        long micros = 0;
        long repeats = 0;
        for (Settlements.Settlement session : sessions(blocks)) {
            if (session.isAbandoned()) {
                micros += severityMicros(session, repeats++) * recencyMicros(blocks, session) / ONE;
            }
        }
        return micros / 1_000;
    }

    /** 0.2 x impact x (1 + repeats / 10), where the impact is ln(1 + credits) x ln 2 x (1 + hours), from 0.1 to 10. */
    private static long severityMicros(Settlements.Settlement session, long repeats) {
        long price = Math.min(session.paymentMicros() + session.burnMicros(), 1L << 61);
        long size = FixedPoint.logOnePlusMicros(price, ONE) * FixedPoint.logOnePlusMicros(1_000, 1_000) / ONE;
        long length = ONE + paidSeconds(session) * ONE / OldTerms.HOUR;
        long product =
                Math.multiplyHigh(size, length) == 0 && size * length >= 0 ? size * length / ONE : Long.MAX_VALUE;
        long impact = Math.max(ONE / 10, Math.min(10 * ONE, product));
        return Math.min(ONE, 200 * impact / 1_000 * (1_000 + Math.min(repeats, 1_000) * 100) / 1_000);
    }

    private static long paidSeconds(Settlements.Settlement session) {
        return Math.min(session.paidSeconds(), PAID_SECONDS_MAX);
    }

    private static long recencyMicros(List<Block> blocks, Settlements.Settlement session) {
        return FixedPoint.decayMicros(ageDays(blocks, session.timeMillis()), DECAY_DAYS);
    }

    private static long ageDays(List<Block> blocks, long sinceMillis) {
        return Math.max(0, blocks.get(blocks.size() - 1).timeMillis() - sinceMillis) / DAY_MILLIS;
    }

    /** The owner's sessions as a provider that were opened and settled on this chain, each once, in order. */
    @SuppressWarnings("ReferenceEquality") // comparing the blocks would cost as much as reading them
    private List<Settlements.Settlement> sessions(List<Block> blocks) {
        if (blocks == lastBlocks) {
            return lastSessions;
        }
        Map<Hash, Set<Value>> opened = new TreeMap<>();
        Map<Hash, Settlements.Settlement> settled = new LinkedHashMap<>();
        for (Block block : blocks) {
            if (block.type().equals("SESSION_OPENED")
                    && block.body().get("decision_hash") instanceof Hash lock
                    && block.body().get("witnesses") instanceof ValueList witnesses) {
                opened.put(lock, new TreeSet<>(witnesses.elements()));
            } else if (block.type().equals(Settlements.RECEIVED)) {
                settlements
                        .in(block)
                        .filter(session -> isServedBy(block.owner(), session)
                                && new TreeSet<Value>(session.witnesses()).equals(opened.get(session.lock())))
                        .ifPresent(session -> settled.putIfAbsent(session.session(), session));
            }
        }
        lastBlocks = blocks;
        lastSessions = List.copyOf(settled.values());
        return lastSessions;
    }

    private static boolean isServedBy(PeerId owner, Settlements.Settlement session) {
        return session.provider().equals(owner)
                && !session.consumer().equals(owner)
                && !session.witnesses().contains(owner)
                && !session.witnesses().contains(session.consumer());
    }
}
