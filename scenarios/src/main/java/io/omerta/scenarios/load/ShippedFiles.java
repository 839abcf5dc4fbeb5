package io.omerta.scenarios.load;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.sim.economics.market.HostRecord;
import io.omerta.sim.economics.market.MachineCatalogue;
import io.omerta.sim.economics.market.TaskValueTable;
import io.omerta.sim.schema.NamedFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The files that come with the program and that scenarios name. */
public final class ShippedFiles {
    private ShippedFiles() {}

    /** Names by what they are, such as "preset". */
    public static Map<String, List<String>> names() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        kinds().forEach(kind -> names.put(kind.noun(), kind.shipped()));
        return names;
    }

    /** The files of the user that a scenario has read, without the scenario itself. */
    public static List<InputFile> others(Scenario scenario) {
        List<String> shipped = new ArrayList<>();
        names().forEach((kind, names) -> names.forEach(name -> shipped.add(kind.replace(' ', '-') + ":" + name)));
        return scenario.inputs().stream()
                .skip(1)
                .filter(file -> !shipped.contains(file.path()))
                .toList();
    }

    /** What they are. */
    static List<NamedFile<?>> kinds() {
        List<NamedFile<?>> kinds = new ArrayList<>(
                List.of(PresetLoader.PRESETS, MachineCatalogue.FILE, HostRecord.FILE, TaskValueTable.FILE));
        ScenarioRules.ALL.forEach(rules -> kinds.addAll(rules.files()));
        return kinds;
    }
}
