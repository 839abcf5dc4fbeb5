package io.omerta.sim.economics.society;

import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** A society next to one that differs in one respect and has the same luck. */
final class Comparison {
    private Comparison() {}

    /** What policy does. */
    static List<Observation> withoutPolicy(SocietyRun with, SocietyRun without) {
        return List.of(
                new Observation(
                        "policy.effect.gini",
                        "Gini of trust, with policy minus without",
                        "",
                        with.today().gini() - without.today().gini()),
                new Observation(
                        "policy.effect.trust",
                        "mean trust, with policy minus without",
                        "",
                        with.today().meanTrust() - without.today().meanTrust()),
                new Observation(
                        "policy.effect.earned",
                        "honest providers' earnings, ratio with policy to without",
                        "",
                        earned(with) / earned(without)));
    }

    /** What an attack returns, and costs others, against the same machines used honestly for as long; NaN before it has begun. */
    static List<Observation> withHonestUse(SocietyRun attack, SocietyRun honest, @Nullable Doses doses) {
        double netReturn = netReturn(attack.society(), honest.society());
        List<Observation> seen = new ArrayList<>(List.of(
                new Observation("attack.return", "return of the attack beyond honest use", "coins", netReturn),
                new Observation("attack.success", "returns more than honest use", "%", netReturn > 0 ? 100 : 0),
                new Observation("attack.harm", "harm to honest parties", "coins", harm(attack, honest)),
                new Recovery(attack.history(), honest.history()).observation(),
                difference(
                        "attack.trust",
                        "attackers' trust minus that from honest work",
                        Role.ATTACKER,
                        attack,
                        honest,
                        Society::trust),
                ratio(
                        "attack.trust.ratio",
                        "attackers' trust relative to honest work",
                        Role.ATTACKER,
                        attack,
                        honest,
                        Society::trust),
                difference(
                        "attack.wealth",
                        "attackers' coins minus those from honest work",
                        Role.ATTACKER,
                        attack,
                        honest,
                        Comparison::wealth),
                ratio(
                        "attack.wealth.ratio",
                        "attackers' coins relative to honest work",
                        Role.ATTACKER,
                        attack,
                        honest,
                        Comparison::wealth),
                ratio(
                        "attack.honest_wealth.ratio",
                        "honest providers' coins relative to no attack",
                        Role.PROVIDER,
                        attack,
                        honest,
                        Comparison::wealth)));
        if (doses != null) {
            seen.addAll(DoseResponse.of(doses, attack, honest).observations());
        }
        if (!attack.hasSeenAttack()) {
            seen.replaceAll(each -> new Observation(each.name(), each.label(), each.unit(), Double.NaN));
        }
        return seen;
    }

    /** What attackers gain, all their names together, less what their machines earn honestly. */
    static double netReturn(Society attack, Society honest) {
        return gains(attack) - gains(honest);
    }

    private static double gains(Society society) {
        return society.attackers().stream().mapToDouble(society::gain).sum();
    }

    /** What honest providers do not earn and consumers pay in vain because of the attack. */
    private static double harm(SocietyRun attack, SocietyRun honest) {
        return sum(honest, Role.PROVIDER, Comparison::wealth)
                - sum(attack, Role.PROVIDER, Comparison::wealth)
                + attack.society().accounts().paidInVain()
                - honest.society().accounts().paidInVain();
    }

    private static double earned(SocietyRun run) {
        return sum(run, Role.PROVIDER, (society, identity) -> society.coins().earned(identity));
    }

    private interface Value {
        double of(Society society, int identity);
    }

    private static double wealth(Society society, int identity) {
        return society.coins().wealth(identity);
    }

    private static Observation difference(
            String name, String label, Role role, SocietyRun attack, SocietyRun honest, Value value) {
        return new Observation(name, label, "", sum(attack, role, value) - sum(honest, role, value));
    }

    private static Observation ratio(
            String name, String label, Role role, SocietyRun attack, SocietyRun honest, Value value) {
        return new Observation(name, label, "", sum(attack, role, value) / sum(honest, role, value));
    }

    private static double sum(SocietyRun run, Role role, Value value) {
        IntToDoubleFunction of = identity -> value.of(run.society(), identity);
        return run.society().members(role).stream()
                .mapToInt(Integer::intValue)
                .mapToDouble(of)
                .sum();
    }
}
