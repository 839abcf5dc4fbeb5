package io.omerta.node.login;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.KeyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Whether the desktop starts the node of a folder at login. Each folder has a file of its own. */
public final class LoginStart {
    private static final Path SERVICE_FOLDER = Path.of("/var/lib/omerta");

    private final Path node;
    private final @Nullable Path launcher;
    private final String system;
    private final LoginFormat format;
    private final String id;
    private final Path file;

    /**
     * @param launcher null if the program was started without one
     * @param system as the property {@code os.name} has it
     */
    LoginStart(Path nodeFolder, @Nullable Path launcher, String system, Map<String, String> environment) {
        this.node = nodeFolder.toAbsolutePath().normalize();
        this.launcher = launcher;
        this.system = system;
        this.format = system.startsWith("Mac") ? LoginFormat.LAUNCH_AGENT : LoginFormat.XDG;
        this.id = UUID.nameUUIDFromBytes(node.toString().getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        Path config = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", ""));
        Path folder = format == LoginFormat.LAUNCH_AGENT
                ? home.resolve("Library/LaunchAgents")
                : (config.isAbsolute() ? config : home.resolve(".config")).resolve("autostart");
        this.file = folder.resolve(format.fileName(id));
    }

    /** For the user and the installation of this process. */
    public static LoginStart of(Path nodeFolder) {
        String home = System.getProperty("omerta.home");
        return new LoginStart(
                nodeFolder,
                home == null ? null : Path.of(home, "omerta").toAbsolutePath(),
                System.getProperty("os.name"),
                System.getenv());
    }

    /** {@code supported}, {@code on}, and {@code why} it is not supported. */
    public ObjectNode state() {
        String why = obstacle();
        return JsonNodeFactory.instance
                .objectNode()
                .put("supported", why.isEmpty())
                .put("on", isOn())
                .put("why", why);
    }

    private String obstacle() {
        if (system.startsWith("Windows")) {
            return "a start at login is not supported on Windows";
        }
        if (node.equals(SERVICE_FOLDER)) {
            return "this node is a system service, which starts with the computer";
        }
        if (launcher == null || !Files.isRegularFile(launcher)) {
            return "this node was not started by an installed omerta command; start it with \"omerta open\"";
        }
        return KeyFile.isSealed(node.resolve("identity.key"))
                ? "this node's identity needs a passphrase, which nobody can enter at login"
                : "";
    }

    private boolean isOn() {
        try {
            return !format.isDisabled(Files.readString(file));
        } catch (IOException none) {
            return false;
        }
    }

    /** Points an entry that is on to this installation. After an upgrade into another folder it would start the old release, or nothing. */
    public void followInstallation() throws IOException {
        if (launcher != null && isOn() && obstacle().isEmpty() && !format.runs(Files.readString(file), launcher)) {
            var unused = set(true);
        }
    }

    /**
     * Takes effect at the next login, and returns the new {@link #state}.
     *
     * @throws IOException with a message for the owner
     */
    public ObjectNode set(boolean on) throws IOException {
        String why = obstacle();
        if (on && !why.isEmpty()) {
            throw new IOException(why);
        }
        try {
            synchronized (LoginStart.class) {
                if (on && launcher != null) {
                    Files.createDirectories(file.getParent());
                    DurableFile.write(file, format.text(id, launcher, List.of("node", "start", "--data=" + node)));
                } else {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new IOException(file + ": cannot be changed: " + FileTrouble.reason(e), e);
        }
        return state();
    }
}
