package io.omerta.cli.view;

import io.omerta.protocol.explore.trace.ToldRun;
import io.omerta.protocol.explore.trace.ToldRun.ToldLetter;
import io.omerta.protocol.explore.trace.ToldRun.ToldReaction;
import io.omerta.protocol.explore.trace.ToldRun.ToldStep;
import io.omerta.reports.view.Recording;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A run that the explorer has found, as a recording: one move each second, since its moves have an order and no times. */
final class CounterexampleView {
    private static final long MOVE_NANOS = 1_000_000_000;
    private static final String SESSION = "session";

    private final ToldRun run;
    private final Recording recording;

    /** When each message that is on its way was sent, by its number; equal ones in order. */
    private final Map<Integer, Deque<Long>> sent = new LinkedHashMap<>();

    private CounterexampleView(ToldRun run, String file) {
        this.run = run;
        this.recording = new Recording(new Recording.Stage(
                run.violation().isEmpty() ? "A run in which every property holds" : "Violated: " + run.violation(),
                file + ", " + run.steps().size() + " moves, one a second",
                List.of("members"),
                List.of("members"),
                new int[run.members().size()],
                run.members()));
    }

    /** @param file the protocol that was checked */
    static Recording of(ToldRun run, String file) {
        CounterexampleView view = new CounterexampleView(run, file);
        for (int i = 0; i < run.steps().size(); i++) {
            view.add(run.steps().get(i), i * MOVE_NANOS);
        }
        return view.recording;
    }

    private void add(ToldStep step, long now) {
        String transaction = run.members().isEmpty() ? "" : SESSION;
        for (ToldReaction reaction : step.reactions()) {
            ToldLetter received = reaction.received();
            if (received != null) {
                ends(received, now, "");
            }
            int number = recording.step(
                    now,
                    reaction.member(),
                    transaction,
                    run.members().get(reaction.member()),
                    reaction.cause(),
                    received == null ? -1 : received.from(),
                    received == null ? "" : received.content(),
                    reaction.state(),
                    String.join("\n", reaction.did()));
            for (ToldLetter letter : reaction.sent()) {
                recording.sent(number, letter.to(), letter.message(), letter.content());
                begins(letter, now);
            }
        }
        for (int member = 0; member < run.members().size(); member++) {
            if ((step.move() + " ").startsWith("crash " + run.members().get(member) + " ")) {
                recording.status(now + MOVE_NANOS / 1_000, member, Recording.Status.UP, "crashes and restarts");
            }
        }
        if (step.lost() != null) {
            ends(step.lost(), now, "lost by the network");
        }
        if (step.forged() != null) {
            begins(step.forged(), now);
        }
        if (step.reactions().isEmpty()) {
            recording.mark(new Recording.Mark("fault", step.move(), now, now));
        }
        if (now == (run.steps().size() - 1) * MOVE_NANOS && !run.violation().isEmpty()) {
            recording.mark(new Recording.Mark("violation", "Violated: " + run.violation(), now, now));
        }
    }

    private void begins(ToldLetter letter, long now) {
        sent.computeIfAbsent(letter.number(), any -> new ArrayDeque<>()).add(now);
    }

    private void ends(ToldLetter letter, long now, String reason) {
        Deque<Long> times = sent.getOrDefault(letter.number(), new ArrayDeque<>(Collections.singleton(now)));
        Long since = times.poll();
        recording.message(since == null ? now : since, now, letter.from(), letter.to(), letter.message(), 0, reason);
    }
}
