package io.omerta.scenarios.run.folder;

import io.omerta.scenarios.workload.WorkloadAdapters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Versions of the libraries and of the built-in models that results depend on. */
final class Dependencies {
    private static final Map<String, String> VERSIONS = read();

    private Dependencies() {}

    static Map<String, String> versions() {
        return new TreeMap<>(VERSIONS);
    }

    private static Map<String, String> read() {
        Properties properties = new Properties();
        try (var resource = Dependencies.class.getResourceAsStream("dependencies.properties")) {
            if (resource != null) {
                properties.load(new java.io.InputStreamReader(resource, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> versions = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> versions.put(name, properties.getProperty(name)));
        WorkloadAdapters.ALL.forEach(adapters -> versions.putAll(adapters.versions()));
        return versions;
    }
}
