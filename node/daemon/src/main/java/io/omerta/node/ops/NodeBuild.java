package io.omerta.node.ops;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version and commit of the running program; "unknown" if the node is embedded in another one. */
public final class NodeBuild {
    public static final String VERSION = read("version");
    public static final String COMMIT = read("commit");

    private NodeBuild() {}

    private static String read(String key) {
        Properties built = new Properties();
        try (InputStream resource = NodeBuild.class.getResourceAsStream("/io/omerta/cli/build.properties")) {
            if (resource != null) {
                built.load(resource);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return built.getProperty(key, "unknown");
    }
}
