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
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates and varies plans within the means of a challenge. */
final class PlanMutator {
    private static final int FRESH_STEPS_MAX = 6;
    private static final int TRIES = 20;

    private final Challenge challenge;
    private final RandomStream random;
    private final MoveSampler sampler;
    private final List<MoveKind> kinds = new ArrayList<>();

    PlanMutator(Challenge challenge, RandomStream random) {
        this.challenge = challenge;
        this.random = random;
        this.sampler = new MoveSampler(challenge, random);
        // A move with more fields has more to explore.
        challenge
                .means()
                .moves()
                .forEach(kind -> kinds.addAll(
                        Collections.nCopies(Math.min(8, kind.fields().size()), kind)));
    }

    Plan fresh() {
        return changed(new Plan(List.of()), 1 + random.nextInt(FRESH_STEPS_MAX), this::insert);
    }

    Plan mutated(Plan plan) {
        return changed(plan, 1 + random.nextInt(3), this::mutate);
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
                .toList());
    }

    private void mutate(List<Move> moves) {
        if (moves.isEmpty()) {
            insert(moves);
            return;
        }
        int index = random.nextInt(moves.size());
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> insert(moves);
            case 3 -> moves.remove(index);
            case 4, 5 -> imitate(moves, moves.get(index));
            case 6, 7, 8 -> tune(moves, index);
            default -> moves.set(index, redrawn(moves.get(index), moves));
        }
    }

    private void insert(List<Move> moves) {
        MoveKind kind = sampler.any(kinds);
        boolean isSetting = kind == MoveKind.IDENTITY
                || ((kind == MoveKind.DELAY || kind == MoveKind.ANSWER) && random.nextBoolean());
        if (isSetting) {
            moves.add(0, sampler.move(kind, 0, moves));
        } else if (kind != MoveKind.WAIT) {
            add(moves, sampler.move(kind, sampler.time(moves), moves));
        }
    }

    /** A lock among the attacker's identities moves no money until it is claimed. */
    private void add(List<Move> moves, Move move) {
        moves.add(move);
        if (move.kind() == MoveKind.LOCK && random.nextBoolean()) {
            long at = random.nextBoolean() ? move.atSeconds() : sampler.after(move.atSeconds());
            moves.add(sampler.move(MoveKind.CLAIM, at, moves).with("lock", move.text("name")));
        }
    }

    /** Adds a move like another. For a lock, that is a sibling or a successor of either kind. */
    private void imitate(List<Move> moves, Move model) {
        long at = sampler.after(model.atSeconds());
        if (!MoveSampler.isLock(model)) {
            moves.add(redrawn(model.with(Move.AT, at), moves));
            return;
        }
        Move copy = sampler.move(random.nextBoolean() ? MoveKind.LOCK : MoveKind.RENT, at, moves)
                .with("by", model.text("by"))
                .with("witnesses", model.values().get("witnesses"))
                .with("after", model.find(random.nextBoolean() ? "after" : "name"));
        add(moves, random.nextBoolean() ? copy : copy.with("amount", model.number("amount")));
    }

    private Move redrawn(Move move, List<Move> moves) {
        Field field = sampler.any(move.kind().fields().stream()
                .filter(each -> !each.name().equals("name"))
                .toList());
        boolean drops = !field.isRequired() && move.values().containsKey(field.name()) && random.nextBoolean();
        return move.with(field.name(), drops ? null : sampler.value(field, move, moves));
    }

    private void tune(List<Move> moves, int index) {
        Move move = moves.get(index);
        Field field = sampler.any(move.kind().fields().stream()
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
