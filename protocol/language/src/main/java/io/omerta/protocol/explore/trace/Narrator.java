package io.omerta.protocol.explore.trace;

import io.omerta.protocol.explore.search.MoveText;
import io.omerta.protocol.explore.search.Runs;
import io.omerta.protocol.explore.search.Violation;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.ValueText;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Letter;
import io.omerta.protocol.explore.state.Move;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Successor;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.explore.trace.ToldRun.ToldLetter;
import io.omerta.protocol.explore.trace.ToldRun.ToldReaction;
import io.omerta.protocol.explore.trace.ToldRun.ToldStep;
import io.omerta.protocol.language.model.EventModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Reasons;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells a run step by step. */
public final class Narrator {
    private final Session session;
    private final Reactions reactions;
    private final MoveText moves;
    private final ValueText values;
    private final Reasons reasons;

    public Narrator(Session session, Reactions reactions, MoveText moves, ValueText values, Reasons reasons) {
        this.session = session;
        this.reactions = reactions;
        this.moves = moves;
        this.values = values;
        this.reasons = reasons;
    }

    public ToldRun tell(Runs.Run run) {
        Violation violation = run.violation();
        return new ToldRun(
                session.members().stream().map(Member::name).toList(),
                run.steps().stream().map(this::step).toList(),
                violation == null ? "" : violation.property() + ": " + violation.detail());
    }

    private ToldStep step(Successor step) {
        Move move = step.move();
        String text = moves.of(move);
        return new ToldStep(
                text,
                step.reactions().stream()
                        .map(reaction -> reaction(input(move), reaction, step.next()))
                        .toList(),
                move instanceof Move.Lose lose ? letter(lose.letter()) : null,
                move instanceof Move.Lie lie
                        ? letter(lie.letter())
                        : move instanceof Move.Repeat repeat ? letter(repeat.letter()) : null,
                InformalTrace.state(step.next(), reactions.letters(step.next().letters), text, values));
    }

    private static Move input(Move move) {
        return move instanceof Move.Interrupted interrupted ? interrupted.input() : move;
    }

    private ToldLetter letter(Letter letter) {
        return new ToldLetter(
                letter.number(),
                letter.from().place(),
                letter.to().place(),
                letter.message().name(),
                values.fields(letter.body()));
    }

    private ToldReaction reaction(Move move, Reaction reaction, SystemState after) {
        Letter letter = move instanceof Move.Deliver deliver ? deliver.letter() : null;
        return new ToldReaction(
                reaction.next().member.place(),
                cause(move),
                letter == null ? null : letter(letter),
                reaction.next().state().name(),
                did(letter, reaction, after),
                reaction.sent().stream().map(this::letter).toList());
    }

    private static String cause(Move move) {
        if (move instanceof Move.Deliver deliver) {
            return deliver.letter().message().name();
        }
        if (move instanceof Move.Make make) {
            return make.call().text();
        }
        return move instanceof Move.Expire expire
                ? "timeout " + MoveText.timer(expire.member().machine().model(), expire.timer())
                : "start";
    }

    private static boolean awaits(ActorState actor, Letter letter) {
        return actor.configuration.actor().transitions().stream()
                .anyMatch(transition -> transition.from() == actor.state
                        && transition.event() instanceof EventModel.OnMessage on
                        && on.message().equals(letter.message()));
    }

    private static boolean gathers(ActorState actor, Letter letter) {
        return actor.configuration.actor().transitions().stream()
                .anyMatch(transition -> transition.from() == actor.state
                        && transition.event() instanceof EventModel.OnCollect collect
                        && collect.message().equals(letter.message()));
    }

    private List<String> did(@Nullable Letter letter, Reaction reaction, SystemState after) {
        ActorState actor = reaction.next();
        List<String> lines = new ArrayList<>();
        for (TransitionModel transition : reaction.moved()) {
            lines.add(
                    actor.configuration.actor().states().get(transition.from()).name() + " left (line "
                            + transition.span().startPosition().line() + ")");
        }
        if (reaction.fault() != null) {
            lines.add("fault, step undone: " + reaction.fault());
        }
        boolean refused = false;
        if (letter != null && reaction.moved().isEmpty() && reaction.fault() == null && !gathers(actor, letter)) {
            refused = true;
            lines.add(letter.message().name() + " led to no transition"
                    + (awaits(actor, letter) ? "" : ": " + actor.state().name() + " has none for it"));
        }
        MachineInput input = letter == null
                ? new MachineInput.Start()
                : new MachineInput.Received(letter.from().peer(), letter.message(), letter.body());
        long now = after.due == null ? 0 : after.due.nowMillis();
        for (Reasons.Held held : reasons.of(actor.configuration, input, refused, actor.member.peer(), now)) {
            lines.addAll(held.lines());
        }
        return lines;
    }
}
