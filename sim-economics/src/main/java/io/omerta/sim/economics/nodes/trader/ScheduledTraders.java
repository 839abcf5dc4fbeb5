package io.omerta.sim.economics.nodes.trader;

import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Declares the trader {@code schedule}. */
public final class ScheduledTraders implements TraderKinds {
    private static final Key<Integer> FROM = Key.withDefault("from", Days.atLeast(0), "0 d", "When it begins.");
    private static final List<Key<Long>> SETTINGS =
            Stream.of(Strategy.Setting.values()).map(ScheduledTraders::key).toList();
    private static final SchemaNode<Schedule.Phase> PHASE = ObjectSchema.of(
            "a strategy",
            Stream.<Key<?>>concat(Stream.of(FROM), SETTINGS.stream()).toList(),
            fields -> new Schedule.Phase(
                    fields.get(FROM),
                    new Strategy(SETTINGS.stream()
                            .map(key -> fields.get(key).intValue())
                            .toList())));
    private static final Key<List<Schedule.Phase>> STRATEGIES = Key.withDefault(
            "strategies",
            new ListSchema<>("strategies", PHASE, 0, 1_000),
            "[]",
            "Each holds until the next begins, and inherits nothing. Before the first, the group trades as nodes do.");

    private record Spec(Schedule schedule, boolean isAttacker, TraderSpec node) implements Strategist {
        @Override
        public Team team() {
            return team((group, others) -> schedule.on(group.day()));
        }

        @Override
        public int attackDay() {
            return isAttacker ? schedule.firstDeviation() : -1;
        }
    }

    private static Key<Long> key(Strategy.Setting setting) {
        if (setting.words().isEmpty()) {
            return Key.withDefault(
                    setting.key(),
                    new IntegerSchema(setting.least(), setting.most()),
                    Integer.toString(setting.honest()),
                    setting.meaning());
        }
        Map<String, Long> options = new LinkedHashMap<>();
        setting.words().forEach(word -> options.put(word, (long) options.size()));
        return Key.withDefault(
                setting.key(), new ChoiceSchema<>(options), setting.words().get(setting.honest()), setting.meaning());
    }

    @Override
    public List<Kind<? extends TraderSpec>> kinds() {
        return List.of(Kind.of(
                "schedule",
                "A group that follows dated strategies: prices, buying, hoarding, failing and complaining.",
                List.of(STRATEGIES, Strategist.ATTACKER),
                fields -> new Spec(
                        new Schedule(fields.get(STRATEGIES)),
                        fields.get(Strategist.ATTACKER),
                        Strategist.node(fields))));
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }
}
