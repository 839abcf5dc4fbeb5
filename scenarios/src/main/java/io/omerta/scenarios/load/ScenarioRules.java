package io.omerta.scenarios.load;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFile;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** What a built-in workload adds to the scenario language outside its own keys. Found as a service, so that the loader names none. */
public interface ScenarioRules {
    /** Those on the program's own class path. */
    List<ScenarioRules> ALL = ServiceLoader.load(ScenarioRules.class, ScenarioRules.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** Top-level keys of its own. They are read before the workload and the economy, which can ask what they {@link io.omerta.sim.schema.Names#share share}. */
    List<Key<?>> keys();

    /** Top-level keys that are read after {@code economy}. The value of each is that study with something added, and takes its place. */
    List<Key<EconomicStudy>> economyKeys();

    /** Groups of dotted keys that set the same value, each with a key below one of {@link #keys} first. */
    List<List<String>> synonyms();

    /** Whether a suite applies a dotted key only to those of its scenarios in which it has a meaning. */
    boolean isSelective(String key);

    /** The key under which a scenario takes a {@linkplain #isSelective selective} one; empty if it has no meaning there. */
    Optional<String> keyIn(Scenario scenario, String key);

    /** Adds the problems that concern several top-level keys. */
    void check(Fields scenario);

    /** The kinds of file that its keys can name. */
    List<NamedFile<?>> files();
}
