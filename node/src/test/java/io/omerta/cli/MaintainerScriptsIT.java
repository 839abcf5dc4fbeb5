package io.omerta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package's scripts, with stand-ins for systemd and the node. {@link PackageTest} uses the real ones. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class MaintainerScriptsIT {
    private static final String DRAIN = "stop --drain --data /srv/my node\n";
    private static final String STOP = "stop omerta-provider.service\n";
    private static final String START = "start omerta-provider.service\n";

    @TempDir
    Path root;

    /** After a first line of input it has a child process, until a second line. */
    private Process node;

    @BeforeEach
    void install() throws IOException {
        node = new ProcessBuilder("sh", "-c", "read x; (echo; read x); read x", "--data", "/srv/my node").start();
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.writeString(root.resolve("calls"), "");
        standIn("adduser", "");
        standIn("install", "");
        standIn("deb-systemd-helper", "");
        standIn("deb-systemd-invoke", "exec systemctl \"$@\"");
        standIn(
                "systemctl",
                """
                case $* in
                    *provider*MainPID*) echo %d ;;
                    *MainPID*) echo 0 ;;
                    start* | stop*) echo "$*" >>calls ;;
                esac
                """
                        .formatted(node.pid()));
        standIn(
                "setpriv",
                """
                until [ "$1" = node ]; do shift; done
                shift
                [ "$1" != status ] || exec cat status
                echo "$*" >>calls
                [ "$1" != stop ] || drain
                """);
        standIn("drain", "rm status");
    }

    @AfterEach
    void stop() {
        node.destroy();
    }

    @Test
    void aProviderIsDrainedBeforeUnpackingAndStartedOnceAfterIt() throws Exception {
        assertEquals(DRAIN + STOP, calls(0, upgrade("offer: open, free")));
        calls(0, script("postinst configure"));
        assertEquals(DRAIN + STOP + START, calls(0, script("postinst configure")));
    }

    @Test
    void aFailedUpgradeStartsTheOldNodeAgain() throws Exception {
        calls(0, upgrade("offer: open, free"));
        assertEquals(DRAIN + STOP, calls(0, script("postrm upgrade")));
        assertEquals(DRAIN + STOP + START, calls(0, script("postrm abort-upgrade")));
    }

    @Test
    void aNodeThatOffersNothingRunsOn() throws Exception {
        assertEquals("", calls(0, upgrade("offer: none (machines.kind)")));
    }

    @Test
    void aNodeThatItsOwnerWasDrainingStaysStopped() throws Exception {
        calls(0, upgrade("offer: withdrawn: draining; the node stops after its last rental"));
        assertEquals(DRAIN + STOP, calls(0, script("postinst configure")));
    }

    @Test
    void anUnfinishedDrainCancelsTheUpgradeAndRestoresTheOffer() throws Exception {
        standIn("drain", "exit 3");
        assertEquals(DRAIN + "resume --data /srv/my node\n", calls(1, upgrade("offer: open, free")));
    }

    @Test
    void anInterruptedUpgradeKeepsTheOwnersPause() throws Exception {
        standIn("drain", "kill $SCRIPT");
        assertEquals(
                DRAIN + "resume --data /srv/my node\npause --data /srv/my node\n",
                calls(1, upgrade("offer: withdrawn: paused until")));
    }

    @Test
    void aNodeThatCannotDrainIsStoppedAfterItsLastVm() throws Exception {
        sendLine();
        assertEquals('\n', node.getInputStream().read());
        standIn("sleep", ": >waiting; /bin/sleep 0.1");
        Process upgrade = upgrade("ready: true");
        while (!Files.exists(root.resolve("waiting"))) {
            assertFalse(upgrade.waitFor(20, TimeUnit.MILLISECONDS));
        }
        assertEquals("", Files.readString(root.resolve("calls")));
        sendLine();
        assertEquals(STOP, calls(0, upgrade));
    }

    private void sendLine() throws IOException {
        node.getOutputStream().write('\n');
        node.getOutputStream().flush();
    }

    private Process upgrade(String status) throws IOException {
        Files.writeString(root.resolve("status"), status);
        return script("preinst upgrade");
    }

    private Process script(String call) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "export SCRIPT=$$; exec sh \"$0\"/" + call + " 0.3",
                Project.ROOT.resolve("node/package/debian").toString());
        builder.environment().put("DPKG_ROOT", root.toString());
        builder.environment().put("PATH", root + ":/usr/bin:/bin");
        return builder.directory(root.toFile()).redirectErrorStream(true).start();
    }

    private String calls(int status, Process script) throws Exception {
        String output = new String(script.getInputStream().readAllBytes(), UTF_8);
        assertEquals(status, script.waitFor(), output);
        return Files.readString(root.resolve("calls"));
    }

    private void standIn(String program, String script) throws IOException {
        Path file = Files.writeString(root.resolve(program), "#!/bin/sh\n" + script);
        assertTrue(file.toFile().setExecutable(true) && Files.isExecutable(file));
    }
}
