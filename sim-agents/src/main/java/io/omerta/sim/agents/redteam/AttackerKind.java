package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The built-in attackers. None is told which flaws are planted. */
public enum AttackerKind {
    RANDOM,
    SEARCH,
    LLM,
    LLM_SEARCH;

    public String word() {
        return ChoiceSchema.word(this);
    }

    public boolean needsModel() {
        return this == LLM || this == LLM_SEARCH;
    }

    /** Creates the attacker; {@code mind} may be null unless it {@link #needsModel}. */
    public Attacker create(Challenge challenge, long seed, @Nullable LlmMind mind, Conversations conversations) {
        return create(
                challenge,
                seed,
                language ->
                        new LlmAttacker(language, Objects.requireNonNull(mind), conversations.port(mind, "attacker")));
    }

    /** @param models creates the attacker that asks a model, if this kind {@link #needsModel} */
    public Attacker create(Challenge challenge, long seed, Function<PlanLanguage, LlmAttacker> models) {
        Challenge known = challenge.withFlaws(List.of());
        RandomStream random = new RandomStreams(seed).stream("redteam");
        PlanMutator mutator = new PlanMutator(known, random);
        if (!needsModel()) {
            return this == RANDOM ? () -> Proposal.of(mutator.fresh()) : new SearchAttacker(mutator, random);
        }
        LlmAttacker model = models.apply(new ChallengeLanguage(known));
        return this == LLM ? model : new TuningAttacker(model, mutator);
    }
}
