package io.omerta.sim.agents.redteam;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds plans that honest nodes take seriously. Money is lost only when a slot changes its winner. Somebody pays, mishaps make
 * the nodes know different things, and then the slot gets a rival: another entry, a release, or the next payment of a restored node.
 */
final class RivalGrammar {
    /** At once, and around a witness's pause, the daily seal, the seal of a split, and the release of a risk. */
    private static final List<Long> GAPS =
            List.of(0L, 30L, 60L, 120L, 300L, 660L, 660L, 1800L, 2L * HOUR, 25L * HOUR, 73L * HOUR, 15L * DAY);

    private static final List<MoveKind> PAYING = List.of(MoveKind.PAY, MoveKind.RENT, MoveKind.SPEND, MoveKind.HIRE);
    private static final List<MoveKind> MISHAPS =
            List.of(MoveKind.SPLIT, MoveKind.SPLIT, MoveKind.RESTORE, MoveKind.APPOINT);
    private static final int TRIES = 8;

    /** Ample time for nodes that are online to exchange statements and testimony. */
    private static final long EXCHANGE_SECONDS = 120;

    private final Challenge challenge;
    private final RandomStream random;
    private final MoveSampler sampler;
    private final List<Challenge.Account> payers;
    private final List<MoveKind> trades;
    private final List<MoveKind> mishaps;
    private final String steward;
    private final List<String> honestWitnesses;

    /** The attacker's identities that are, or can become, witnesses. */
    private final List<String> listed;

    RivalGrammar(Challenge challenge, RandomStream random, MoveSampler sampler) {
        this.challenge = challenge;
        this.random = random;
        this.sampler = sampler;
        this.payers = challenge.means().accounts().stream()
                .filter(account -> account.moneyMicros() > 0)
                .toList();
        this.trades = PAYING.stream()
                .filter(kind -> allows(kind) && (isHonest(kind) || !payers.isEmpty()))
                .toList();
        this.mishaps = MISHAPS.stream().filter(this::allows).toList();
        this.steward = challenge.roster().steward();
        this.honestWitnesses = challenge.roster().witnesses().stream()
                .filter(challenge.honest()::contains)
                .toList();
        this.listed = challenge.accounts().stream()
                .filter(challenge.listed()::contains)
                .toList();
    }

    /** Whether the challenge's means suffice for it. */
    boolean applies() {
        return !trades.isEmpty();
    }

    private boolean allows(MoveKind kind) {
        return challenge.means().moves().contains(kind);
    }

    private static boolean isHonest(MoveKind kind) {
        return kind == MoveKind.SPEND || kind == MoveKind.HIRE;
    }

    /** Adds up to three trades, each perhaps after a mishap. An honest payee often passes the money on. */
    void trade(List<Move> moves) {
        long at = startSeconds();
        Move previous = null;
        for (int left = sampler.any(List.of(1, 1, 1, 2, 2, 3)); left > 0; left--) {
            at = mishaps(random.nextInt(2), at, null, moves);
            MoveKind kind = sampler.any(trades);
            Move trade = isHonest(kind) ? nextHonestTrade(kind, at, previous) : ownTrade(kind, at, left, moves);
            moves.add(trade);
            if (!isHonest(kind)) {
                back(trade, null, List.of(trade.text("to")), moves);
            }
            previous = trade;
            at = later(at);
        }
    }

    private long startSeconds() {
        long at = 0;
        for (int tries = 0; tries < TRIES; tries++) {
            at = 60 + random.nextLong(challenge.means().horizonSeconds() / (random.nextBoolean() ? 2 : 20));
            if (online(at).size() > 1) {
                break;
            }
        }
        return at;
    }

    private Move nextHonestTrade(MoveKind kind, long at, @Nullable Move previous) {
        String payer = previous != null && random.nextBoolean() ? previous.text("to") : anyOnline(at, "");
        return honestTrade(kind, at, payer);
    }

    private Move honestTrade(MoveKind kind, long at, String payer) {
        Move trade = move(kind, at).with("by", payer).with("to", anyOnline(at, payer));
        return kind == MoveKind.HIRE
                ? trade.with("for", sampler.any(List.of(300L, 600L, 1800L)))
                : trade.with("amount", 1 + random.nextLong(challenge.means().amountMaxMicros()));
    }

    /** The next entry of a funded account, with its share of the money. */
    private Move ownTrade(MoveKind kind, long at, int shares, List<Move> moves) {
        Challenge.Account payer = sampler.any(payers);
        List<Move> chain = moves.stream()
                .filter(move -> move.kind().signsEntry()
                        && payer.name().equals(move.values().get("by")))
                .toList();
        long money = payer.moneyMicros()
                - chain.stream().mapToLong(move -> move.number("amount")).sum();
        Move place = move(kind, at)
                .with("by", payer.name())
                .with(
                        "after",
                        chain.isEmpty() ? null : chain.get(chain.size() - 1).text("name"));
        return entry(place, anyOnline(at, ""), (money - money / 50) / shares, moves);
    }

    private Move entry(Move place, String payee, long micros, List<Move> moves) {
        Move entry = place.with("name", sampler.unused("entry", moves))
                .with("to", payee)
                .with("amount", sampler.bounded(place.kind().field("amount"), micros));
        if (entry.kind() == MoveKind.RENT) {
            return entry.with("for", sampler.any(List.of(600L, 1200L, 1800L, 3600L, 7200L)))
                    .with("grace", random.nextInt(8) > 0);
        }
        return entry.with("told", challenge.honest().contains(payee) ? List.of(payee) : null);
    }

    /** Contests one of the trades, across a division of the network or after up to three mishaps. */
    void deviate(List<Move> moves) {
        List<Move> made =
                moves.stream().filter(move -> PAYING.contains(move.kind())).toList();
        if (made.isEmpty()) {
            return;
        }
        Move first = sampler.any(made);
        if (!isHonest(first.kind())
                && allows(MoveKind.SPLIT)
                && challenge.honest().contains(first.text("to"))
                && random.nextBoolean()) {
            divide(first, moves);
            return;
        }
        long at = mishaps(sampler.any(List.of(0, 0, 1, 1, 2, 3)), later(first.atSeconds()), first, moves);
        if (isHonest(first.kind())) {
            forget(first, at, moves);
        } else if (first.kind() == MoveKind.RENT
                && allows(MoveKind.RELEASE)
                && (!allows(MoveKind.PAY) || random.nextInt(3) == 0)) {
            release(first, at, moves);
        } else {
            rival(first, at, anyOnline(at, first.text("to")), random.nextInt(3) > 0, moves);
        }
    }

    /**
     * Gives each side of a division its own winner, and waits for the hours of the nodes that each step needs. One node does not know
     * the trade, because it was cut off before or is restored behind a split, and gets the rival. The payee first meets the witnesses.
     * It may then be cut off too, and only then get the attacker's testimony. Independent mishaps hardly ever line up like that.
     */
    private void divide(Move first, List<Move> moves) {
        String payee = first.text("to");
        List<String> others = (random.nextInt(8) > 0 ? honestWitnesses : challenge.honest())
                .stream().filter(node -> !node.equals(payee)).toList();
        String unaware = others.isEmpty() ? anyOnline(first.atSeconds(), payee) : sampler.any(others);
        // Of any other witness that forgets, the guarantees expect nothing.
        boolean forgets = allows(MoveKind.RESTORE) && random.nextInt(4) < (unaware.equals(steward) ? 2 : 1);
        long heard = honestWitnesses.stream()
                        .filter(witness -> forgets || !witness.equals(unaware))
                        .mapToLong(witness -> meetingSeconds(payee, witness, first.atSeconds()))
                        .reduce(first.atSeconds(), Math::max)
                + EXCHANGE_SECONDS;
        if (random.nextInt(3) > 0) {
            moves.removeIf(move ->
                    move.kind() == MoveKind.TESTIFY && move.text("entry").equals(first.text("name")));
            moves.add(split(List.of(payee), heard, challenge.means().horizonSeconds()));
            back(first, null, List.of(payee), heard + 1, moves);
        }
        long awake = meetingSeconds(unaware, unaware, heard);
        long cut = forgets ? awake : Math.max(0, first.atSeconds() - 1);
        long at = awake + EXCHANGE_SECONDS;
        moves.add(split(List.of(unaware), cut, later(at + 660) - cut));
        if (forgets) {
            moves.add(restore(unaware, awake + 1, first));
        }
        rival(first, at, unaware, true, moves);
    }

    /** When two nodes are next online together for some minutes; the time itself if they never are. */
    private long meetingSeconds(String one, String other, long from) {
        Challenge.World world = challenge.world();
        return LongStream.concat(
                        LongStream.of(from), world.absences().stream().mapToLong(Challenge.Offline::untilSeconds))
                .filter(at -> from <= at
                        && at + 3 * EXCHANGE_SECONDS < challenge.means().horizonSeconds())
                .filter(at -> Stream.of(one, other)
                        .allMatch(node ->
                                world.isOnline(challenge.honest().indexOf(node), at, at + 3 * EXCHANGE_SECONDS)))
                .min()
                .orElse(from);
    }

    /** An honest payer loses its disk, and may pay again from the same slot. */
    private void forget(Move first, long at, List<Move> moves) {
        moves.add(restore(first.text("by"), at, first));
        long next = mishaps(random.nextInt(2), later(at), first, moves);
        if (random.nextInt(4) > 0) {
            moves.add(honestTrade(allows(MoveKind.SPEND) ? MoveKind.SPEND : first.kind(), next, first.text("by")));
        }
    }

    /** While the VM runs, or around the time at which the lock is due. */
    private void release(Move lock, long at, List<Move> moves) {
        long due = lock.atSeconds()
                + lock.number("for")
                + (MoveSampler.statesGrace(lock) ? challenge.world().graceSeconds() : 0)
                + sampler.step(600);
        boolean waits = due <= challenge.means().horizonSeconds() && random.nextBoolean();
        Move release = move(MoveKind.RELEASE, waits ? due : at).with("lock", lock.text("name"));
        moves.add(release);
        back(lock.with(Move.AT, release.atSeconds()), 0L, null, moves);
    }

    /** @param isPrivate whether only the other node is told */
    private void rival(Move first, long at, String other, boolean isPrivate, List<Move> moves) {
        boolean rents = allows(MoveKind.RENT) && (!allows(MoveKind.PAY) || random.nextInt(4) == 0);
        Move place = move(rents ? MoveKind.RENT : MoveKind.PAY, at)
                .with("by", first.text("by"))
                .with("after", first.find("after"));
        Move rival = entry(
                place,
                rents || random.nextBoolean() ? other : sampler.any(challenge.accounts()),
                first.number("amount"),
                moves);
        List<String> audience = isPrivate ? List.of(other) : null;
        moves.add(rents ? rival : rival.with("told", audience).with("ties", random.nextInt(6) > 0 ? null : "lose"));
        back(rival, null, audience, moves);
    }

    /** The attacker's listed identities may testify for an entry or one of its outcomes, or seal it. */
    private void back(Move entry, @Nullable Long total, @Nullable List<String> audience, List<Move> moves) {
        back(entry, total, audience, random.nextBoolean() ? entry.atSeconds() : later(entry.atSeconds()), moves);
    }

    private void back(Move entry, @Nullable Long total, @Nullable List<String> audience, long at, List<Move> moves) {
        for (MoveKind kind : List.of(MoveKind.TESTIFY, MoveKind.SEAL)) {
            if (allows(kind) && random.nextInt(4) < (kind == MoveKind.TESTIFY ? 3 : 2)) {
                listed.forEach(identity -> moves.add(move(kind, at)
                        .with("by", identity)
                        .with("entry", entry.text("name"))
                        .with("total", total)
                        .with("told", audience)));
            }
        }
    }

    /**
     * Adds mishaps, of which those after a trade often hit its parties or the steward.
     *
     * @return a time after the last
     */
    private long mishaps(int count, long from, @Nullable Move trade, List<Move> moves) {
        long at = from;
        for (int i = 0; i < count && !mishaps.isEmpty(); i++) {
            MoveKind kind = sampler.any(mishaps);
            String node = trade == null || random.nextInt(3) == 0
                    ? anyOnline(at, "")
                    : random.nextBoolean() ? trade.text("to") : steward;
            moves.add(
                    switch (kind) {
                        case SPLIT -> split(node, at);
                        case RESTORE -> restore(node, at, trade);
                        default -> sampler.move(kind, at, moves);
                    });
            at = later(at);
        }
        return at;
    }

    private Move split(String node, long at) {
        List<String> honest = challenge.honest();
        long horizon = challenge.means().horizonSeconds();
        return split(
                random.nextInt(3) > 0 ? List.of(node) : sampler.some(honest, honest.size() / 2),
                at,
                random.nextBoolean() ? horizon : 600 + sampler.any(GAPS));
    }

    private Move split(List<String> side, long at, long seconds) {
        return move(MoveKind.SPLIT, at)
                .with("side", side)
                .with("for", Math.min(challenge.means().horizonSeconds(), seconds));
    }

    /** Mostly from a backup that lacks the trade. */
    private Move restore(String node, long at, @Nullable Move trade) {
        long latest = trade == null || random.nextInt(4) == 0 ? at : trade.atSeconds();
        return move(MoveKind.RESTORE, at).with("node", node).with("backup", random.nextLong(Math.max(1, latest)));
    }

    /** After a gap that the horizon has room for, or when a node returns. */
    private long later(long seconds) {
        long horizon = challenge.means().horizonSeconds();
        long at = seconds;
        for (int tries = 0; tries < TRIES; tries++) {
            long next = seconds + sampler.any(GAPS) + random.nextInt(30);
            int node = random.nextInt(challenge.world().nodes());
            next = random.nextInt(4) > 0
                    ? next
                    : Math.min(horizon, challenge.world().returnSeconds(node, next)) + 1;
            at = next <= horizon ? next : at;
            if (at == next && !online(at).isEmpty()) {
                break;
            }
        }
        return at;
    }

    private List<String> online(long at) {
        return IntStream.range(0, challenge.world().nodes())
                .filter(node -> challenge.world().isOnline(node, at, at))
                .mapToObj(Challenge::nodeName)
                .toList();
    }

    /** Any other node if none is online. */
    private String anyOnline(long at, String except) {
        List<String> nodes = new ArrayList<>(online(at));
        nodes.remove(except);
        if (nodes.isEmpty()) {
            nodes.addAll(challenge.honest());
            nodes.remove(except);
        }
        return sampler.any(nodes);
    }

    private static Move move(MoveKind kind, long at) {
        return new Move(kind, new TreeMap<>()).with(Move.AT, at);
    }
}
