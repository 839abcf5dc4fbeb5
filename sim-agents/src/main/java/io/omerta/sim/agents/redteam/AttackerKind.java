package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.List;
import java.util.function.Function;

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

    /** For a kind that needs no model. */
    public Attacker create(Challenge challenge, long seed) {
        return create(challenge, seed, language -> {
            throw new IllegalStateException(word() + " needs a model");
        });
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
