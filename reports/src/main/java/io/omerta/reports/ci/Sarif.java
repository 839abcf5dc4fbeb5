package io.omerta.reports.ci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.reports.data.JsonFormat;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.List;
import java.util.Map;

/**
 * {@code results.sarif}: SARIF 2.1.0 with a rule for each property and a result for each that did not hold. A violated
 * one is of kind "fail", an inconclusive one of kind "open", whose level can only be "none" (sections 3.27.9 and 3.27.10).
 * Warnings are notifications of the invocation (section 3.20.21) and not results, which a CI job may count.
 */
public final class Sarif {
    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    /** What a verdict of each kind says. */
    private static final Map<String, String> HELP = Map.of(
            "always",
            "This must hold in every replication.",
            "sometimes",
            "This must occur in at least one replication.",
            "mutant",
            "A scenario must fail when this condition is removed, or the suite must accept the mutant with a reason.",
            "stat",
            "This is a statement about the mean, the interval or the share of all replications.");

    private static final String HELP_OTHERWISE = "This is checked in every run.";

    private Sarif() {}

    public static String text(RunResult result) {
        ObjectNode log = JsonNodeFactory.instance.objectNode();
        log.put("$schema", SCHEMA);
        log.put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        ObjectNode driver = run.putObject("tool").putObject("driver");
        driver.put("name", "omerta");
        driver.put("version", result.manifest().commit());
        run.putObject("automationDetails").put("id", "omerta/" + result.scenario() + "/");
        ObjectNode invocation = run.putArray("invocations").addObject();
        invocation.put("executionSuccessful", result.completion() == RunResult.Completion.COMPLETE);
        ArrayNode arguments = invocation.putArray("arguments");
        result.manifest().arguments().forEach(arguments::add);
        ArrayNode rules = driver.putArray("rules");
        ArrayNode results = run.putArray("results");
        for (Verdict verdict : result.verdicts()) {
            int ruleIndex = rules.size();
            addRule(rules, verdict, result);
            if (verdict.outcome() != Outcome.HELD) {
                addResult(results, verdict, ruleIndex, result);
            }
        }
        addWarnings(result.identifiedWarnings(), driver, invocation);
        return JsonFormat.text(log);
    }

    private static void addWarnings(List<Warning> warnings, ObjectNode driver, ObjectNode invocation) {
        if (warnings.isEmpty()) {
            return;
        }
        List<WarningId> ids = warnings.stream().map(Warning::id).distinct().toList();
        ArrayNode descriptors = driver.putArray("notifications");
        ids.forEach(id -> descriptors.addObject().put("id", id.text()));
        ArrayNode notifications = invocation.putArray("toolExecutionNotifications");
        for (Warning warning : warnings) {
            ObjectNode notification = notifications.addObject();
            notification.putObject("descriptor").put("id", warning.id().text()).put("index", ids.indexOf(warning.id()));
            notification.put("level", "warning");
            notification.putObject("message").put("text", warning.message());
        }
    }

    /** With all that GitHub asks of a rule: it shows both descriptions and the help beside every result. */
    private static void addRule(ArrayNode rules, Verdict verdict, RunResult result) {
        ObjectNode rule = rules.addObject();
        rule.put("id", verdict.id());
        rule.putObject("shortDescription").put("text", verdict.statement());
        rule.putObject("fullDescription")
                .put("text", "In the scenario " + result.scenario() + ": " + verdict.statement() + ".");
        String help = HELP.getOrDefault(verdict.kind(), HELP_OTHERWISE) + " Repeat the run with: "
                + result.manifest().replayCommand();
        rule.putObject("help").put("text", help).put("markdown", help);
        rule.putObject("defaultConfiguration").put("level", "error");
        rule.putObject("properties").put("kind", verdict.kind());
    }

    private static void addResult(ArrayNode results, Verdict verdict, int ruleIndex, RunResult result) {
        boolean violated = verdict.outcome() == Outcome.VIOLATED;
        ObjectNode node = results.addObject();
        node.put("ruleId", verdict.id());
        node.put("ruleIndex", ruleIndex);
        node.put("kind", violated ? "fail" : "open");
        node.put("level", violated ? "error" : "none");
        String outcome = violated ? "Violated: " : "Inconclusive: ";
        node.putObject("message").put("text", outcome + VerdictText.details(verdict));
        ObjectNode location = node.putArray("locations").addObject().putObject("physicalLocation");
        SourcePlace place = SourcePlace.of(result, verdict);
        location.putObject("artifactLocation").put("uri", place.uri());
        location.putObject("region").put("startLine", place.line());
        node.putObject("partialFingerprints").put("property/v1", result.scenario() + "/" + verdict.id());
    }
}
