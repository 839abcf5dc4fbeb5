package io.omerta.scenarios.load.override;

import io.omerta.sim.record.ChangedValue;
import io.omerta.sim.schema.InputNotes;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;

/**
 * Notes for the report how a scenario differs from its file.
 *
 * @param file the tree as it was written
 * @param overrides those of the command line, in order
 */
public record ChangedValues(YamlNode file, List<Change> overrides) {
    /** A report states them anyway. */
    private static final List<String> STATED = List.of("seed", "replications");

    /** Changes of these reach a variant or point as its own. */
    private static final List<String> LISTS = List.of("variants", "sweep");

    /** @param tree after all overrides */
    public void ofScenario(YamlNode tree, InputNotes notes) {
        ofCommandLine(tree, List.of(), notes);
    }

    /**
     * @param by such as "variant slow"
     * @param tree after the overrides and the variant's own changes
     */
    public void ofVariant(String by, List<Change> own, YamlNode tree, InputNotes notes) {
        of(by, own, notes);
        if (own.isEmpty()) {
            notes.changed(new ChangedValue(by, "", "", ""));
        }
        ofCommandLine(tree, LISTS, notes);
    }

    /** Notes some changes alone. */
    public void of(String by, List<Change> own, InputNotes notes) {
        own.forEach(change -> notes.changed(value(by, change)));
    }

    private void ofCommandLine(YamlNode tree, List<String> leftOut, InputNotes notes) {
        overrides.stream()
                .filter(change -> !STATED.contains(change.root()) && !leftOut.contains(change.root()))
                .filter(change -> change.adds() || change.standsIn(tree))
                .forEach(change -> notes.changed(value(ChangedValue.COMMAND_LINE, change)));
    }

    private ChangedValue value(String by, Change change) {
        YamlNode written = change.place().in(file);
        return new ChangedValue(
                by,
                change.key(),
                (change.adds() ? "also " : "") + plain(change.yaml()),
                written == null ? "" : plain(written.asYaml()));
    }

    /** Quantities and words read better without their quotes. */
    private static String plain(String yaml) {
        return yaml.replaceAll("\"([\\w./%-]+(?: [\\w/%]+)?)\"", "$1");
    }
}
