package io.omerta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which units are enabled and run after dpkg has run the package's scripts, and those of earlier releases, in a scratch root. dpkg,
 * Debian's helpers and the links of systemctl are real. A unit "runs" if a file says so.
 */
@Timeout(120)
class PackagedUnitsIT {
    private static final String NODE = "enabled: omerta; running: omerta";
    private static final String PROVIDER = "enabled: omerta omerta-provider; running: omerta-provider";
    private static final String NOTHING = "enabled:; running:";
    private static final String PROVIDE = "systemctl enable --now omerta-provider.service";

    private static final String BUILD =
            """
            mkdir bin; cd bin
            for name in adduser install setpriv; do echo '#!/bin/sh' >$name; done
            printf %s "$SYSTEMCTL" >systemctl
            chmod +x *; cd ..
            for version in 0.3 0.4 0.5 0.6; do
                scripts=$NODE/src/test/resources/io/omerta/cli/debian/$version
                [ -d "$scripts" ] || scripts=$NODE/package/debian
                mkdir -p $version/DEBIAN $version/lib/systemd/system
                cp "$scripts"/p* $version/DEBIAN
                chmod 755 $version/DEBIAN $version/DEBIAN/*
                sed "s/..version../$version/; /Depends:/d" "$NODE/package/debian/control" >$version/DEBIAN/control
                cp "$NODE"/deploy/*.service $version/lib/systemd/system
                dpkg-deb -Znone --build $version $version.deb
            done
            """;

    private static final String SYSTEMCTL =
            """
            #!/bin/sh
            verb= units= options= now=
            for word; do
                case $word in
                    --now) now=1 ;;
                    --quiet) options=$word ;;
                    -*) ;;
                    *.service) units="$units $word" ;;
                    *) verb=${verb:-$word} ;;
                esac
            done
            cd "$ROOT/running" || exit
            start() { for unit; do rm -f ./*; : >"$unit"; echo "start $unit" >>../calls; done; }
            stop() { for unit; do [ ! -e "$unit" ] || echo "stop $unit" >>../calls; rm -f "$unit"; done; }
            case $verb in
                enable | disable | preset | is-enabled) /bin/systemctl --root="$ROOT" $options $verb $units || exit ;;
                is-active) [ -e $units ] || exit 3 ;;
                show) case $* in *MainPID*) if [ -e $units ] && [ -e ../provides ]; then cat ../provides; else echo 0; fi ;; esac ;;
            esac
            case $verb$now in
                start | restart | enable1) start $units ;;
                try-restart) for unit in $units; do [ ! -e $unit ] || start $unit; done ;;
                stop | disable1) stop $units ;;
            esac
            """;

    /** Release 0.3 looks for systemd in the real /run, and dpkg reads the computer's hooks; a mount namespace hides both. */
    private static final String SESSION =
            """
            mount -t tmpfs none /run
            mount -t tmpfs none /etc/dpkg
            mkdir -p /run/systemd/system
            dpkg() { command dpkg --root="$ROOT" --log=/dev/null --force-script-chrootless --force-unsafe-io "$@"; }
            put() { dpkg -i "$PACKAGES/$1.deb"; }
            forbid() { printf '#!/bin/sh\\ncase $2 in %s) exit 101 ;; esac\\n' "${1:-*}" >usr/sbin/policy-rc.d; chmod +x usr/sbin/policy-rc.d; }
            provide_vms() { sleep 100 >/dev/null 2>&1 & echo $! >provides; trap "kill $!" EXIT; }
            names() { for unit in omerta omerta-provider; do [ ! -L $1/$unit.service ] && [ ! -e $1/$unit.service ] || printf ' %s' $unit; done; }
            : >calls
            eval "$1"
            printf %s "enabled:$(names etc/systemd/system/multi-user.target.wants); running:$(names running)" >state
            """;

    @TempDir
    static Path packages;

    @TempDir
    Path root;

    @BeforeAll
    static void build() throws Exception {
        String probe = "command -v dpkg && command -v deb-systemd-helper && [ -x /bin/systemctl ] && unshare -rm true";
        assumeTrue(
                new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0,
                "needs Debian with systemctl, and mount namespaces");
        run(packages, "sh", "-ec", BUILD);
    }

    @BeforeEach
    void makeRoot() throws Exception {
        run(root, "mkdir", "-p", "var/lib/dpkg", "run/systemd/system", "usr/sbin", "usr/bin", "running");
        run(root, "cp", packages.resolve("bin/systemctl").toString(), "usr/bin"); // the helper looks for it there
    }

    @Test
    void theNodeRunsAgainAfterARemovalAndAPurgeLeavesNoTrace() throws Exception {
        assertEquals(NODE, after("put 0.5"));
        assertEquals("enabled: omerta; running:", after("dpkg -r omerta"));
        assertEquals(NODE, after("put 0.5"));
        assertEquals(NOTHING, after(PROVIDE + "; dpkg --purge omerta"));
        assertFalse(Files.exists(root.resolve("var/lib/systemd/deb-systemd-helper-enabled")));
        assertEquals(NODE, after("put 0.5"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4"})
    void theNodeRunsAgainAfterTheRemovalOfAnEarlierRelease(String old) throws Exception {
        assertEquals(NOTHING, after("put " + old + "; dpkg -r omerta"));
        assertEquals(NODE, after("put 0.6"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5"})
    void anUpgradeRestartsWhatRunsAndNothingElse(String old) throws Exception {
        after("put " + old);
        assertEquals(NODE, after("put 0.6"));
        assertEquals("start omerta.service\n", calls());
        assertEquals("enabled: omerta; running:", after("systemctl stop omerta.service; put 0.6"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5"})
    void aDisabledUnitStaysDisabled(String old) throws Exception {
        assertEquals(NOTHING, after("put " + old + "; systemctl disable --now omerta.service; put 0.6"));
        assertEquals(NOTHING, after("dpkg -r omerta; put 0.6"));
        assertEquals(NODE, after("dpkg --purge omerta; put 0.6"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5"})
    void aProviderStaysOne(String old) throws Exception {
        after("put " + old + "; " + PROVIDE);
        assertEquals(PROVIDER, after("provide_vms; put 0.6"));
        assertEquals("stop omerta-provider.service\nstart omerta-provider.service\n", calls());
        assertEquals(PROVIDER, after("dpkg -r omerta; put 0.6"));
        assertEquals("stop omerta-provider.service\nstart omerta-provider.service\n", calls());
    }

    @Test
    void aProviderThatRunsWithoutBeingEnabledIsBackAfterAnUpgrade() throws Exception {
        assertEquals(
                "enabled: omerta; running: omerta-provider",
                after("put 0.5; systemctl start omerta-provider.service; provide_vms; put 0.6"));
        assertTrue(calls().endsWith("stop omerta-provider.service\nstart omerta-provider.service\n"), calls());
    }

    @Test
    void aFirstInstallationThatWasInterruptedCanBeRepeated() throws Exception {
        assertEquals(NODE, after("dpkg --unpack $PACKAGES/0.5.deb; put 0.5"));
    }

    @Test
    void thePolicyCanForbidEveryStartAndStop() throws Exception {
        assertEquals("enabled: omerta; running:", after("forbid; put 0.5"));
        after(PROVIDE);
        assertEquals(PROVIDER, after("provide_vms; put 0.6; dpkg -r omerta; put 0.6"));
        assertEquals("", calls());
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "stop"})
    void aProviderIsDrainedWheneverThePolicyLetsItRestart(String forbidden) throws Exception {
        after("put 0.5; " + PROVIDE);
        assertEquals(PROVIDER, after("forbid " + forbidden + "; provide_vms; put 0.6"));
        assertEquals("stop omerta-provider.service\nstart omerta-provider.service\n", calls());
    }

    @Test
    void aPolicyAgainstRestartsKeepsAProviderRunning() throws Exception {
        after("put 0.5; " + PROVIDE);
        assertEquals(PROVIDER, after("forbid restart; provide_vms; put 0.6"));
        assertEquals("", calls());
    }

    @Test
    void whereSystemdDoesNotRunTheUnitIsOnlyEnabled() throws Exception {
        assertEquals("enabled: omerta; running:", after("rm -r run/systemd; put 0.5"));
    }

    private String after(String commands) throws Exception {
        run(root, "unshare", "--map-root-user", "--mount", "sh", "-ec", SESSION, "sh", commands);
        return Files.readString(root.resolve("state"));
    }

    private String calls() throws IOException {
        return Files.readString(root.resolve("calls"));
    }

    private static void run(Path folder, String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", packages.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("NODE", Project.ROOT.resolve("node").toString());
        builder.environment().put("PACKAGES", packages.toString());
        builder.environment().put("ROOT", folder.toString());
        builder.environment().put("SYSTEMCTL", SYSTEMCTL);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
