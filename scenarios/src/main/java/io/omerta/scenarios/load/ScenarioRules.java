package io.omerta.scenarios.load;

import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** What a built-in workload adds to the scenario language outside its own keys. Found as a service, so that the loader names none. */
public interface ScenarioRules {
    /** Those on the program's own class path. */
    List<ScenarioRules> ALL = ServiceLoader.load(ScenarioRules.class, ScenarioRules.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** The scenario with those defaults written out that depend on other keys. */
    YamlNode withDefaults(YamlNode scenario);

    /** Adds the problems that concern several top-level keys. */
    void check(Fields scenario);

    /** The scenario to read in place of a valid one, whose defaults depend on the files that it names; null to keep it. */
    @Nullable
    YamlNode revised(YamlNode scenario, Fields read);

    /** The kinds of file that its keys can name. */
    List<NamedFile<?>> files();
}
