package io.omerta.node.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.NetworkKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.NodeList;

@Timeout(60)
class LoginStartIT {
    private static final String AWKWARD = "a b'\"$HOME`x`\\n%u=&<;#";

    @TempDir
    private Path home;

    private Path launcher;

    @BeforeEach
    void install() throws IOException {
        launcher = Files.writeString(
                Files.createDirectories(home.resolve("program " + AWKWARD)).resolve("omerta"),
                "printf '%s\\n' \"$@\" >\"$HOME/draft\" && mv \"$HOME/draft\" \"$HOME/arguments\"\n");
        assertTrue(launcher.toFile().setExecutable(true));
    }

    private LoginStart start(String name, String system, char @Nullable [] passphrase) {
        NodeFolder folder = new NodeFolder(home.resolve(name));
        var unused = folder.create(new NetworkKey(new byte[NetworkKey.BYTES]), passphrase, new SecureRandom());
        return new LoginStart(folder.root(), launcher, system, Map.of("HOME", home.toString(), "XDG_CONFIG_HOME", ""));
    }

    private Path entry(String folder) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(folder))) {
            List<Path> all = files.toList();
            assertEquals(1, all.size());
            return all.get(0);
        }
    }

    private void run(String... command) throws Exception {
        assumeTrue(Files.exists(Path.of(command[0])), "this needs desktop-file-utils and libglib2.0-bin");
        Path log = home.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", home + ":/usr/bin:/bin"));
        assertEquals(0, builder.start().waitFor(), Files.readString(log));
    }

    /** Returns the words that a script has written. */
    private List<String> logIn(String systemdRun) throws Exception {
        assertTrue(Files.writeString(home.resolve("systemd-run"), "#!/bin/sh\n" + systemdRun)
                .toFile()
                .setExecutable(true));
        assertTrue(start(AWKWARD, "Linux", null).set(true).path("on").asBoolean());

        run("/usr/bin/desktop-file-validate", entry(".config/autostart").toString());
        run("/usr/bin/gio", "launch", entry(".config/autostart").toString());
        while (Files.notExists(home.resolve("arguments"))) {
            Thread.sleep(20);
        }
        return Files.readAllLines(home.resolve("arguments"));
    }

    @Test
    void withoutSystemdADesktopRunsTheEntryWithItsPathsIntact() throws Exception {
        assertEquals(List.of("node", "start", "--data=" + home.resolve(AWKWARD), "--detach"), logIn("exit 1"));
    }

    @Test
    void withSystemdTheNodeIsTheMainProcessOfAUnitThatHasTimeForItsNotice() throws Exception {
        List<String> words = logIn(Files.readString(launcher));

        assertTrue(
                words.containsAll(List.of(
                        "--user", "--property=KillMode=mixed", "--property=TimeoutStopSec=90", "--setenv=HOME")),
                words.toString());
        assertEquals(
                Stream.of("/bin/sh", launcher.toString(), "node", "start", "--data=" + home.resolve(AWKWARD))
                        .map(word -> word.replace("$", "$$"))
                        .toList(),
                words.stream().dropWhile(word -> word.startsWith("--")).toList());
    }

    @Test
    void anEntryThatIsOnFollowsTheProgramIntoAnotherFolder() throws IOException {
        Path moved =
                Files.copy(launcher, Files.createDirectory(home.resolve("new")).resolve("omerta"));
        for (String system : List.of("Linux", "Mac OS X")) {
            LoginStart before = start(system, system, null);
            LoginStart after = new LoginStart(home.resolve(system), moved, system, Map.of("HOME", home.toString()));
            after.followInstallation();
            assertEquals(false, after.state().path("on").asBoolean());
            before.set(true);
            Path entry = entry(system.equals("Linux") ? ".config/autostart" : "Library/LaunchAgents");
            String edited = Files.readString(entry) + "\n";
            Files.writeString(entry, edited);

            before.followInstallation();
            assertEquals(edited, Files.readString(entry));
            after.followInstallation();
            assertTrue(Files.readString(entry).contains(moved.toString()));
        }
    }

    @Test
    void eachNodeHasASwitchThatFollowsTheDesktopsOwnSettings() throws IOException {
        LoginStart first = start("first", "Linux", null);
        LoginStart second = start("second", "Linux", null);
        first.set(true);
        assertFalse(second.state().path("on").asBoolean());
        second.set(true);
        assertFalse(first.set(false).path("on").asBoolean());
        assertTrue(second.state().path("on").asBoolean());

        Files.writeString(entry(".config/autostart"), "Hidden=true\n", StandardOpenOption.APPEND);

        assertFalse(second.state().path("on").asBoolean());
        assertTrue(second.set(true).path("on").asBoolean());
    }

    @Test
    void aLaunchAgentIsWellFormedAndHasTheCommand() throws Exception {
        start(AWKWARD, "Mac OS X", null).set(true);

        NodeList words = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(entry("Library/LaunchAgents").toFile())
                .getElementsByTagName("array")
                .item(0)
                .getChildNodes();

        assertEquals(
                List.of(launcher.toString(), "node", "start", "--data=" + home.resolve(AWKWARD), "--detach"),
                IntStream.range(0, words.getLength())
                        .mapToObj(i -> words.item(i).getTextContent())
                        .toList());
    }

    @Test
    void aNodeThatNeedsAPassphraseIsRefused() {
        LoginStart sealed = start("node", "Linux", "secret".toCharArray());

        assertFalse(sealed.state().path("supported").asBoolean());
        assertTrue(("" + assertThrows(IOException.class, () -> sealed.set(true)).getMessage()).contains("passphrase"));
    }
}
