package io.omerta.scenarios.load;

import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.NamedFile;
import java.util.List;
import java.util.ServiceLoader;

/** What a built-in workload adds to the scenario language outside its own keys. Found as a service, so that the loader names none. */
public interface ScenarioRules {
    /** Those on the program's own class path. */
    List<ScenarioRules> ALL = ServiceLoader.load(ScenarioRules.class, ScenarioRules.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** Adds the problems that concern several top-level keys. */
    void check(Fields scenario);

    /** The kinds of file that its keys can name. */
    List<NamedFile<?>> files();
}
