package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.ContextWindow;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.ModelSettings;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.MoveDialogue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks a language model for each plan. It sees its best attempt, its latest ones and its own notes. */
public final class LlmAttacker implements Attacker {
    private static final int RECENT = 5;

    private final PlanLanguage language;
    private final LlmMind mind;
    private final ChatPort model;
    private final String system;
    private final ChatTool tool;
    private final @Nullable LegalMoves steps;
    private final boolean repairs;
    private final List<Attempt> shown = new ArrayList<>();
    private String notes = "";
    private long asked;

    public LlmAttacker(PlanLanguage language, LlmMind mind, ChatPort model) {
        this(language, mind, model, false);
    }

    /**
     * @param hasOneSchema whether the model writes whole plans, which are repaired afterwards, instead of entering legal moves. Another
     *     schema invalidates the prompt cache of a hosted model.
     */
    public LlmAttacker(PlanLanguage language, LlmMind mind, ChatPort model, boolean hasOneSchema) {
        LegalMoves legal = language.legalMoves().orElse(null);
        this.repairs = hasOneSchema && legal != null;
        this.language = language;
        this.mind = mind;
        this.steps = repairs ? null : legal;
        this.model = repairs ? model : CommonDialect.before(model);
        this.system = language.briefing()
                + (steps != null
                        ? "\n\n" + MoveDialogue.INSTRUCTIONS + " The notes are your memory, up to "
                        : "\n\nCall the tool plan, or answer {\"choice\": {\"action\": \"plan\", \"moves\": [...], \"notes\": \"...\"}}. The notes are your memory, up to ")
                + Proposal.NOTES_MAX + " characters; they replace your earlier notes.\nYour goal: " + mind.goal();
        this.tool = language.tool(mind.settings().api() != ModelSettings.Api.ANTHROPIC);
    }

    @Override
    public Proposal propose() {
        if (steps != null) {
            return inSteps(new MoveDialogue(steps, this::ask));
        }
        ChatReply reply =
                ask(shown.isEmpty() ? "Propose your first plan." : "Propose a better plan.", List.of(tool), 0);
        if (reply.ending() != ChatReply.Ending.CHOSE) {
            return Proposal.malformed("the model " + reply.ending().words(), "");
        }
        // Sorted, as a cassette stores it: the first error must be the same in a replay.
        String moves = Json.text(reply.arguments().path(PlanTool.MOVES));
        String written = reply.arguments().path(PlanTool.NOTES).asText("");
        return repairs ? language.repair(moves, written) : language.parse(moves, written);
    }

    /** Whether a recorded request asked for a whole plan. */
    public static boolean asksForWholePlan(Recording recording) {
        return recording.request().at("/tools/0/name").asText().equals(PlanTool.NAME);
    }

    private Proposal inSteps(MoveDialogue dialogue) {
        String written = PeerText.plain(dialogue.notes(Proposal.NOTES_MAX), Proposal.NOTES_MAX);
        notes = written.isEmpty() ? notes : written;
        try {
            return language.ofLegal(dialogue.plan(), written).withRepairs(dialogue.dropped());
        } catch (MoveDialogue.NoAnswer illegal) {
            return Proposal.malformed(String.valueOf(illegal.getMessage()), written);
        }
    }

    private ChatReply ask(String question, List<ChatTool> tools, int attempt) {
        return model.ask(
                new ChatPort.Caller("attacker", attempt == 0 ? asked++ : asked - 1, attempt),
                new ChatRequest(mind.settings(), system, history(question), tools));
    }

    private String history(String question) {
        int best = shown.stream()
                .max(Comparator.comparingLong(Attempt::rank))
                .map(shown::indexOf)
                .orElse(-1);
        return ContextWindow.fit(
                mind.settings(),
                system,
                shown.stream().map(language::feedback).toList(),
                best,
                (notes.isEmpty() ? "" : "Your notes: " + notes + "\n") + question);
    }

    @Override
    public void observe(Attempt attempt) {
        if (!attempt.proposal().notes().isEmpty()) {
            notes = attempt.proposal().notes();
        }
        shown.add(attempt);
        if (shown.size() > RECENT + 1) {
            shown.remove(shown.get(0).rank() > shown.get(1).rank() ? 1 : 0);
        }
    }
}
