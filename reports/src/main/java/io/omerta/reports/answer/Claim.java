package io.omerta.reports.answer;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One property, with what became of it in each variant or at each point where it was checked.
 *
 * @param id machine name without that of a variant
 * @param statement the property in words, without the name of a variant
 * @param checks at least one, in the order of the run
 */
public record Claim(String id, String statement, List<Check> checks) {
    /** The checks of an economy's own bookkeeping. They hold in a market that has collapsed, too. */
    private static final List<String> AUDITS = List.of("money-adds-up", "coins-are-conserved");

    /** So do those that a model or program has set a strategy. */
    private static final String TRADER_AUDITS = "trader-decides-";

    public Claim {
        checks = List.copyOf(checks);
    }

    /**
     * @param subject the variant or point; "" in a run that has neither
     * @param verdict as recorded
     */
    public record Check(String subject, Verdict verdict) {}

    /** The verdicts of a run by what they claim, in the order in which each claim first appears. */
    public static List<Claim> of(List<Verdict> verdicts) {
        Map<List<String>, List<Check>> claims = new LinkedHashMap<>();
        for (Verdict verdict : verdicts) {
            String subject = subject(verdict);
            int prefix = subject.isEmpty() ? 0 : subject.length();
            String id = verdict.id().substring(prefix == 0 ? 0 : prefix + 1);
            String statement = verdict.statement().substring(prefix == 0 ? 0 : prefix + 2);
            claims.computeIfAbsent(List.of(id, statement), key -> new ArrayList<>())
                    .add(new Check(subject, verdict));
        }
        return claims.entrySet().stream()
                .map(entry -> new Claim(entry.getKey().get(0), entry.getKey().get(1), entry.getValue()))
                .toList();
    }

    /** Whether a run checked nothing but audits of money and of traders, which held: that is no verdict on what was studied. */
    public static boolean areOnlyAudits(List<Verdict> verdicts) {
        return !verdicts.isEmpty()
                && of(verdicts).stream()
                        .allMatch(claim -> (AUDITS.contains(claim.id) || claim.id.startsWith(TRADER_AUDITS))
                                && claim.outcome() == Outcome.HELD);
    }

    /** Runs with variants write {@code variant/id} and {@code variant: statement}. */
    private static String subject(Verdict verdict) {
        for (int slash = verdict.id().lastIndexOf('/');
                slash > 0;
                slash = verdict.id().lastIndexOf('/', slash - 1)) {
            String subject = verdict.id().substring(0, slash);
            if (verdict.statement().startsWith(subject + ": ")) {
                return subject;
            }
        }
        return "";
    }

    /** Violated if it is anywhere, else inconclusive if it is anywhere, else held. */
    public Outcome outcome() {
        if (count(Outcome.VIOLATED) > 0) {
            return Outcome.VIOLATED;
        }
        return count(Outcome.INCONCLUSIVE) > 0 ? Outcome.INCONCLUSIVE : Outcome.HELD;
    }

    public int count(Outcome outcome) {
        return (int) checks.stream()
                .filter(check -> check.verdict().outcome() == outcome)
                .count();
    }
}
