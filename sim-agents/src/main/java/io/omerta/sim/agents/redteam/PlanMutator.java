package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates and varies plans within the means of a challenge. */
final class PlanMutator {
    private static final int FRESH_STEPS_MAX = 4;
    private static final List<MoveKind> SETTINGS = List.of(MoveKind.DELAY, MoveKind.ANSWER);
    private static final List<MoveKind> IN_SESSION =
            List.of(MoveKind.RENEW, MoveKind.PAUSE, MoveKind.EXTEND, MoveKind.STALL);
    private static final int TRIES = 20;

    private final Challenge challenge;
    private final RandomStream random;
    private final MoveSampler sampler;
    private final RivalGrammar grammar;
    private final Timetable timetable;
    private final List<MoveKind> kinds = new ArrayList<>();

    PlanMutator(Challenge challenge, RandomStream random) {
        this.challenge = challenge;
        this.random = random;
        this.sampler = new MoveSampler(challenge, random);
        this.timetable = new Timetable(challenge, sampler);
        this.grammar = new RivalGrammar(challenge, random, sampler);
        // A move with more fields has more to explore.
        challenge
                .means()
                .moves()
                .forEach(kind -> kinds.addAll(
                        Collections.nCopies(Math.min(8, kind.fields().size()), kind)));
    }

    Plan fresh() {
        List<Move> settings = new ArrayList<>();
        SETTINGS.stream()
                .filter(kind -> random.nextInt(4) > 0)
                .forEach(kind -> settings.add(sampler.move(kind, 0, settings)));
        if (grammar.applies() && random.nextInt(8) > 0) {
            return changed(changed(legal(settings), 1, grammar::trade), 1, grammar::deviate);
        }
        return changed(legal(settings), 1 + random.nextInt(FRESH_STEPS_MAX), this::grow);
    }

    Plan mutated(Plan plan) {
        return changed(plan, 1 + random.nextInt(2), this::mutate);
    }

    /** Whether a plan is legal, or would be with other numbers. */
    boolean canTune(Plan plan) {
        return !plan.moves().isEmpty()
                && challenge.refusals(inBounds(plan.moves())).stream().allMatch(String::isEmpty);
    }

    /** The same moves in the same order, with other times and amounts. */
    Plan tuned(Plan plan) {
        List<Move> moves = new ArrayList<>(inBounds(plan.moves()).moves());
        do {
            tune(moves, random.nextInt(moves.size()));
        } while (random.nextBoolean());
        return inBounds(moves);
    }

    private Plan inBounds(List<Move> moves) {
        List<Move> bounded = new ArrayList<>();
        long latest = 0;
        for (Move given : moves) {
            latest = Math.max(latest, given.number(Move.AT, 0));
            Move move = given.with(Move.AT, latest);
            for (Field field : move.kind().fields()) {
                if (move.values().get(field.name()) instanceof Long number) {
                    move = move.with(field.name(), sampler.bounded(field, number));
                }
            }
            bounded.add(move);
        }
        return new Plan(bounded);
    }

    private Plan changed(Plan plan, int steps, Consumer<List<Move>> step) {
        Plan current = plan;
        for (int done = 0, tries = 0; done < steps && tries < TRIES; tries++) {
            List<Move> moves = new ArrayList<>(current.moves());
            step.accept(moves);
            Plan next = legal(moves);
            if (!next.moves().isEmpty() && !next.equals(current)) {
                current = next;
                done++;
            }
        }
        return current;
    }

    /** Sorts moves by time, and drops those that the challenge refuses. */
    private Plan legal(List<Move> moves) {
        moves.sort(Comparator.comparingLong(Move::atSeconds));
        List<String> refusals = challenge.refusals(new Plan(moves));
        return new Plan(IntStream.range(0, moves.size())
                .filter(i -> refusals.get(i).isEmpty())
                .mapToObj(moves::get)
                .map(timetable::fitted)
                .toList());
    }

    private void mutate(List<Move> moves) {
        if (moves.isEmpty()) {
            insert(moves);
            return;
        }
        int index = random.nextInt(moves.size());
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3, 4 -> grow(moves);
            case 5 -> moves.remove(index);
            case 6, 7, 8 -> tune(moves, index);
            default -> moves.set(index, sampler.redrawn(moves.get(index), moves));
        }
    }

    private void grow(List<Move> moves) {
        int index = moves.isEmpty() ? 0 : Math.max(random.nextInt(moves.size()), random.nextInt(moves.size()));
        if (moves.isEmpty() || SETTINGS.contains(moves.get(index).kind())) {
            insert(moves);
            return;
        }
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> grammar.deviate(moves);
            case 3, 4 -> repeat(moves, moves.get(index));
            case 5, 6 -> imitate(moves, moves.get(index));
            default -> insert(moves);
        }
    }

    private void insert(List<Move> moves) {
        MoveKind kind = sampler.any(kinds);
        boolean isSetting = kind == MoveKind.IDENTITY || (SETTINGS.contains(kind) && random.nextInt(4) > 0);
        if (isSetting) {
            moves.add(0, sampler.move(kind, 0, moves));
        } else if (IN_SESSION.contains(kind)) {
            insertIntoSession(kind, moves);
        } else if (kind != MoveKind.WAIT) {
            add(moves, sampler.move(kind, sampler.time(moves), moves));
        }
    }

    /** A renewal or a pause has an effect only while its session lasts. */
    private void insertIntoSession(MoveKind kind, List<Move> moves) {
        boolean rents = kind == MoveKind.RENEW || kind == MoveKind.PAUSE;
        List<MoveKind> opening =
                rents ? List.of(MoveKind.RENT, MoveKind.RENEW) : List.of(MoveKind.SERVE, MoveKind.EXTEND);
        List<Move> sessions =
                moves.stream().filter(move -> opening.contains(move.kind())).toList();
        if (sessions.isEmpty()) {
            return;
        }
        Move session = sampler.any(sessions);
        Move move = sampler.move(kind, session.atSeconds() + random.nextLong(session.number("for")), moves);
        if (kind == MoveKind.RENEW && random.nextInt(4) > 0) {
            // The account needs the money for both locks.
            long half = session.number("amount") / 2;
            moves.set(moves.indexOf(session), session.with("amount", half));
            move = move.with("amount", half);
        }
        moves.add(rents ? move.with("lock", session.text("name")) : move.with("to", session.text("to")));
    }

    /** A lock among the attacker's identities moves no money until it is claimed. */
    private void add(List<Move> moves, Move move) {
        moves.add(move);
        if (move.kind() == MoveKind.LOCK && random.nextInt(3) > 0) {
            long at = random.nextBoolean() ? move.atSeconds() : sampler.after(move.atSeconds());
            moves.add(sampler.move(MoveKind.CLAIM, at, moves).with("lock", move.text("name")));
        }
    }

    /** Adds a move like another. For a lock, that is a conflicting lock or a successor, of either kind. */
    private void imitate(List<Move> moves, Move model) {
        long at = sampler.after(model.atSeconds());
        if (!MoveSampler.isLock(model)) {
            Move copy = sampler.move(model.kind(), at, moves);
            moves.add(copy.with("lock", model.values().get("lock")));
            return;
        }
        boolean conflicts = random.nextBoolean();
        MoveKind kind = random.nextInt(4) < (conflicts ? 3 : 1) ? MoveKind.LOCK : MoveKind.RENT;
        Move copy = sampler.move(kind, at, moves)
                .with("by", model.text("by"))
                .with("after", model.find(conflicts ? "after" : "name"));
        add(moves, conflicts && random.nextBoolean() ? sampler.redrawn(copy, moves) : copy);
    }

    /** Repeats the moves of one account later, from any account and with new names for their locks. */
    private void repeat(List<Move> moves, Move model) {
        if (!MoveSampler.isLock(model)) {
            return;
        }
        Object account = sampler.value(model.kind().field("by"), model, moves);
        long shift = sampler.time(moves);
        Map<Object, Object> renamed = new LinkedHashMap<>();
        for (Move move : List.copyOf(moves)) {
            Move later = move.with(Move.AT, move.atSeconds() + shift);
            if (MoveSampler.isLock(move) && move.text("by").equals(model.text("by"))) {
                String name = sampler.unused("lock", moves);
                renamed.put(move.text("name"), name);
                moves.add(later.with("name", name).with("by", account).with("after", renamed.get(move.find("after"))));
            } else if (renamed.containsKey(move.values().get("lock"))) {
                moves.add(later.with("lock", renamed.get(move.find("lock"))));
            }
        }
    }

    private void tune(List<Move> moves, int index) {
        Move move = moves.get(index);
        Field field = sampler.any(move.kind().offeredFields().stream()
                .filter(each -> move.find(each.name()) instanceof Long)
                .toList());
        if (field.type() == Field.Type.TIME || random.nextInt(3) == 0) {
            long shift = random.nextBoolean()
                    ? sampler.step(3600)
                    : sampler.time(moves.subList(0, index)) - move.atSeconds();
            int end = random.nextBoolean() ? index + 1 : moves.size();
            moves.subList(index, end)
                    .replaceAll(each ->
                            each.with(Move.AT, sampler.bounded(each.kind().field(Move.AT), each.atSeconds() + shift)));
        } else if (random.nextBoolean()) {
            moves.set(index, move.with(field.name(), sampler.value(field, move, moves)));
        } else {
            long value = move.number(field.name());
            moves.set(
                    index,
                    move.with(
                            field.name(), sampler.bounded(field, value + sampler.step(Math.max(60, Math.abs(value))))));
        }
    }
}
