package io.omerta.protocol.money.node;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Three free names with the same money, who show the peers of a mesh locks and claims that are drawn by lot: at the edges of the hours
 * and ages that rules are made of, to some only, and while others hear nothing for a few minutes.
 */
final class DrawnLiars {
    static final long MONEY = 48_000_000;
    static final long RATE = 2_000_000;

    private static final long HOUR = MoneyTerms.HOUR;
    private static final long DAY = MoneyTerms.DAY;
    private static final long[] PAUSE_MINUTES = {0, 0, 1, 58, 61, 62, 63, 118, 122, 125, 185};

    /** After the end of a lock: when it is late, no longer passed on, does not count, and is not taken. */
    private static final long[] EDGES = {24 * HOUR, 27 * HOUR, 13 * DAY + 2 * HOUR, 14 * DAY + 2 * HOUR, 40 * DAY};

    private record Name(PeerId id, StatementWriter writer, List<@Nullable Hash> line) {}

    private final MoneyMesh mesh;
    private final Node victim;
    private final SplittableRandom random;
    private final List<Name> names = new ArrayList<>();

    /** Locks between the names, with who is paid. */
    private final Map<Struct, Name> gifts = new LinkedHashMap<>();

    private final List<Hash> locks = new ArrayList<>();

    private boolean isVictimAway;

    /** The first peer of the mesh pays the first name. */
    DrawnLiars(MoneyMesh mesh, Node victim, long seed) {
        this.mesh = mesh;
        this.victim = victim;
        this.random = new SplittableRandom(seed);
        for (int number = 100; number < 103; number++) {
            Signer signer = mesh.identities.signer(number);
            List<@Nullable Hash> line = new ArrayList<>();
            line.add(null);
            names.add(new Name(signer.peerId(), new StatementWriter(signer, mesh.hasher), line));
        }
        Node payer = mesh.nodes.get(0);
        Struct gift = lock(payer.writer(), null, names.get(0).id(), MONEY, 0, HOUR);
        payer.hear(gift);
        payer.hear(names.get(0)
                .writer()
                .closing(mesh.id(gift), MONEY, payer.writer().receipt(mesh.id(gift), MONEY)));
    }

    /** All that the names have signed. */
    List<Hash> locks() {
        return locks;
    }

    /** States something; how many minutes are to pass before the next. */
    long move() {
        if (!gifts.isEmpty() && random.nextInt(6) == 0) {
            show(List.of(claim(any(List.copyOf(gifts.keySet())), any(new long[] {0, MONEY / 2, MONEY}))));
        } else {
            Name by = locks.isEmpty() || random.nextBoolean() ? names.get(0) : any(names.subList(0, 2));
            Hash before = by.line().get(Math.max(0, by.line().size() - 1 - random.nextInt(2)));
            show(random.nextInt(3) == 0 ? List.of(sale(by, before)) : gift(by, before));
        }
        return any(PAUSE_MINUTES);
    }

    /** Moves while the victim sleeps for some hours. */
    void moveBehindItsBack() {
        isVictimAway = true;
        victim.isAsleep = true;
        mesh.runMinutes(move());
        mesh.runMinutes(move() + any(new long[] {10, 5 * 60, 16 * 60}));
        isVictimAway = false;
        victim.isAsleep = false;
    }

    /** Each name hires the victim's machine for a day. */
    void buy() {
        names.forEach(by -> victim.hear(sale(by, by.line().get(by.line().size() - 1))));
    }

    private Struct sale(Name by, @Nullable Hash before) {
        return noted(by, lock(by.writer(), before, victim.identity.peerId(), MONEY / 3, 0, DAY));
    }

    private List<Struct> gift(Name by, @Nullable Hash before) {
        Name to = names.get(names.indexOf(by) + 1);
        long age = random.nextInt(3) == 0 ? HOUR + any(EDGES) - any(new long[] {0, 0, 200, -200}) : 0;
        if (mesh.terms.graceSeconds() > 0 && random.nextInt(6) == 0) {
            age = any(new long[] {2 * HOUR - 100, 3 * HOUR - 100}); // its claims are just in time for some
        }
        long amount = any(new long[] {0, MONEY / 2, MONEY / 2, MONEY - 100_000});
        Struct lock = noted(by, lock(by.writer(), before, to.id(), amount, age, HOUR));
        gifts.put(lock, to);
        return random.nextInt(4) == 0 ? List.of(lock) : List.of(lock, claim(lock, amount));
    }

    private Struct claim(Struct gift, long total) {
        Name to = Objects.requireNonNull(gifts.get(gift));
        Struct receipt = names.get(names.indexOf(to) - 1).writer().receipt(mesh.id(gift), total);
        return random.nextInt(4) == 0
                ? receipt
                : to.writer().closing(mesh.id(gift), total, total == 0 ? null : receipt);
    }

    private Struct noted(Name by, Struct lock) {
        by.line().add(mesh.id(lock));
        locks.add(mesh.id(lock));
        return lock;
    }

    private Struct lock(StatementWriter by, @Nullable Hash before, PeerId to, long amount, long age, long seconds) {
        long grace = mesh.terms.graceSeconds() == 0 ? 0 : any(new long[] {0, DAY, mesh.terms.graceSeconds()});
        if (to.equals(victim.identity.peerId()) && grace < mesh.terms.graceSeconds()) {
            grace = Grace.SHORT_SECONDS; // the least that it serves
        }
        // An old lock is at an edge of its deadline, or as old as that and still within its grace period.
        long start = mesh.nowMillis / 1000 - age - (grace > 0 && age > 0 && random.nextInt(4) > 0 ? grace : 0);
        return by.signed(
                by.lock(
                        before,
                        to,
                        amount,
                        RATE,
                        start,
                        start + seconds + grace,
                        List.of(),
                        0,
                        List.of(),
                        MoneyMesh.OFFER),
                List.of());
    }

    /** To the victim alone, to all but it, or to all; the others are deaf for three minutes, which is no absence. */
    private void show(List<Struct> statements) {
        int whom = random.nextInt(3);
        for (Node node : mesh.nodes) {
            if (node == victim && isVictimAway) {
                continue;
            }
            if (whom == 2 || (node == victim) == (whom == 0)) {
                node.money.advance(mesh.nowMillis);
                for (Struct statement : statements) {
                    if (StatementReader.isLock(statement)) {
                        node.money.natives().hearLine(ValueList.of(statement));
                    }
                    node.hear(statement);
                }
            } else if (!node.isAsleep) {
                node.isAsleep = true;
                mesh.after(170_000, () -> node.isAsleep = node == victim && isVictimAway);
            }
        }
    }

    private long any(long[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
