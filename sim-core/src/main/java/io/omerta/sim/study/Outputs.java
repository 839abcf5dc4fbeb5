package io.omerta.sim.study;

import io.omerta.sim.record.RunResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a run writes and prints, which follows from the {@code schema_version} of its scenario. Programs rely on the files and rows
 * of versions 1 and 2, so those stay as they are.
 *
 * @param listsSettings whether a result has the tables of changed values and of an economy's groups
 * @param stacksDemand whether an economy has one chart of what became of demand in place of a chart for each cause, and leads with
 *     its last year
 * @param beginsOnDayZero whether an economy's series begin with its initial state
 * @param namesPayloads whether exported events have named fields, where their model knows them
 * @param joinsPoints whether a sweep has the tables of its points in one
 * @param isSelective whether a sweep draws and prints only its main metrics, and leaves the pictures of points to {@code omerta report}
 * @param auditIsNoVerdict whether the console says "done" in place of "held" when only the audit of money was checked
 * @param namesCoefficients whether an economy's Gini coefficients have the kind "coefficient" in place of "amount"
 */
public record Outputs(
        boolean listsSettings,
        boolean stacksDemand,
        boolean beginsOnDayZero,
        boolean namesPayloads,
        boolean joinsPoints,
        boolean isSelective,
        boolean auditIsNoVerdict,
        boolean namesCoefficients) {
    public static final Outputs UP_TO_VERSION_2 = new Outputs(false, false, false, false, false, false, false, false);
    public static final Outputs FROM_VERSION_3 = new Outputs(true, true, true, true, true, true, true, true);

    private static final Pattern VERSION = Pattern.compile("^schema_version: (\\d{1,3})$", Pattern.MULTILINE);

    public static Outputs of(int schemaVersion) {
        return schemaVersion >= 3 ? FROM_VERSION_3 : UP_TO_VERSION_2;
    }

    /** Those of the scenario that gave a result. */
    public static Outputs of(RunResult result) {
        Matcher version = VERSION.matcher(result.resolvedScenario());
        return of(version.find() ? Integer.parseInt(version.group(1)) : 1);
    }
}
