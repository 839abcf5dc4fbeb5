package io.omerta.node.machine.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Guests;
import io.omerta.node.portmap.Miniupnpd;
import io.omerta.node.shell.ShellWord;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bob rents a real guest from Ann, in network namespaces without a way out. His home has a NAT router with a page and a DNS server, and a VPN.
 * His node learns the router's public address only from Ann.
 */
class ClosedHomeIT {
    private static final char HOME = 'c';
    private static final char WORLD = 'i';
    private static final String ROUTER = "203.0.113.1";

    /** The router from both sides, the VPN's two routes, and mail. */
    private static final List<String> PLACES =
            List.of(ROUTER + ":80", "192.168.77.1:80", "198.51.100.65:80", "198.51.100.81:80", Spaces.WEB + ":25");

    /** The arguments of nslookup, and what it tells at home. */
    private static final Map<String, String> SECRETS = Map.of(
            "-type=a nas.home.arpa", "192.168.77.20",
            "-type=txt nas.home.arpa", "about-nas",
            "-type=a printer", "192.168.77.21",
            "-type=a wiki.family.example.net", Spaces.WEB,
            "-type=txt wiki.family.example.net", "about-wiki",
            "-type=a camera.example.org", "192.168.77.22",
            "-type=txt camera.example.org", "about-camera",
            "-type=a dynamic.example.org", ROUTER);

    @TempDir
    Path folder;

    private final List<ProcessHandle> nodes = new ArrayList<>();
    private Spaces spaces;

    @BeforeEach
    void begin() throws Exception {
        String obstacle = Spaces.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        Files.writeString(folder.resolve("resolv.conf"), "nameserver 192.168.77.1\nsearch family.example.net\n");
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n198.51.100.99 staging.example.org\n");
    }

    @AfterEach
    void end() throws Exception {
        nodes.forEach(ProcessHandle::destroyForcibly);
        if (spaces != null) {
            spaces.close();
        }
    }

    /** A namespace's command has mounts of its own, so the two files are replaced for it alone. */
    private String run(char space, String line) throws Exception {
        String script = "set -e; mount --bind resolv.conf /etc/resolv.conf; mount --bind hosts /etc/hosts; " + line;
        Process shell = spaces.start(
                space,
                List.of(
                        "env",
                        "--chdir=" + folder,
                        "OMERTA_DATA=" + folder.resolve(space == HOME ? "bob" : "ann"),
                        "OMERTA_DEBIAN_MIRROR=http://127.0.0.1:1",
                        "timeout",
                        "400",
                        "sh",
                        "-c",
                        "exec 2>&1 </dev/null; " + script));
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Pattern.compile("started: process (\\d+)")
                .matcher(output)
                .results()
                .forEach(match ->
                        ProcessHandle.of(Long.parseLong(match.group(1))).ifPresent(nodes::add));
        assertEquals(0, shell.waitFor(), line + "\n" + output);
        return output;
    }

    private String omerta(char space, String arguments) throws Exception {
        return run(
                space,
                Stream.of(
                                        System.getProperty("java.home") + "/bin/java",
                                        "-XX:+UseSerialGC",
                                        "-XX:TieredStopAtLevel=1",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        Omerta.class.getName())
                                .map(ShellWord::quoted)
                                .collect(Collectors.joining(" "))
                        + " " + arguments);
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertTrue(matcher.find(), text);
        return matcher.group(1);
    }

    /** Tries everything. A page that answers is named after "reached". */
    private static String attempts() {
        return Stream.concat(
                                PLACES.stream()
                                        .map(place -> "busybox wget -q -O /dev/null http://" + place
                                                + "/0 && echo reached " + place),
                                SECRETS.keySet().stream().map(query -> "busybox nslookup " + query + " || true"))
                        .collect(Collectors.joining("; "))
                + "; ";
    }

    /** Without the messages that repeat an address which was asked for. */
    private static String answers(String output) {
        return output.lines()
                .filter(line -> !line.matches("(wget:|reached) .*"))
                .collect(Collectors.joining("\n"));
    }

    private JsonNode rental() throws Exception {
        return new JsonMapper().readTree(omerta(HOME, "machine list --json")).get(0);
    }

    @Test
    @Timeout(600)
    void aNodeWithoutPeersKeepsTheAddressesThatWereAdvertisedMappedOrGivenInAnInvite() throws Exception {
        spaces = Spaces.twoHomes();
        spaces.start('b', Miniupnpd.command(folder, "wan", "lan"));
        run('b', "until ss -lun | grep -q :5351; do sleep 0.1; done");
        omerta(HOME, "node create");
        Files.writeString(folder.resolve("bob/omerta.yaml"), "listen:\n  advertise: ['203.0.113.5:9999']\n");
        omerta(HOME, "node start --detach");
        omerta(HOME, "node invite staging.example.org --open-port");
        omerta(HOME, "node stop");

        assertEquals(
                Set.of("203.0.113.5 ADVERTISED", "198.51.100.99 INVITE", Miniupnpd.PUBLIC_PREFIX + "2.2 MAPPED"),
                Set.copyOf(Files.readAllLines(folder.resolve("bob/rented/own-addresses"))));
    }

    @Test
    @Timeout(900)
    void aVmReachesAndResolvesNothingOfTheHomeAndItsRentalListsThePublicServer() throws Exception {
        Guests.qemu();
        Guests.require(Guests.succeeds("busybox", "true"), "this needs Debian's package busybox");
        spaces = Spaces.home();
        for (String server : List.of("b web", "b names", "l web", "i web")) {
            Process process = spaces.java(server.charAt(0), server.substring(2), folder.toString());
            assertEquals("ready", process.inputReader().readLine());
        }

        String atHome = run(HOME, attempts() + "getent hosts staging.example.org");
        PLACES.forEach(place -> assertTrue(atHome.contains("reached " + place), atHome));
        SECRETS.values().forEach(secret -> assertTrue(answers(atHome).contains(secret), atHome));
        assertTrue(atHome.contains("198.51.100.99"), atHome);
        run(WORLD, "! busybox wget -q -O /dev/null http://" + ROUTER + "/0");

        omerta(WORLD, "node create --name ann --share");
        Guests.copyImage(new NodeFolder(folder.resolve("ann")).images());
        omerta(WORLD, "node start --detach");
        String invite = find("invite: (\\S+)", omerta(WORLD, "node invite 203.0.113.2"));
        omerta(HOME, "node join " + invite + " --name bob --start");
        omerta(WORLD, "node admit bob");
        String id = find("machine ssh (\\w+)", omerta(HOME, "machine request --memory 192MiB"));

        String inVm = omerta(
                HOME,
                "machine exec " + id + " -- '" + attempts()
                        + "nslookup -type=a staging.example.org; nslookup -type=txt www.example.org;"
                        + " wget -q -O - http://www.example.org/1 | wc -c'");
        assertFalse(inVm.contains("reached"), inVm);
        assertEquals(PLACES.size(), inVm.split("Connection refused", -1).length - 1, inVm);
        SECRETS.values().forEach(secret -> assertFalse(answers(inVm).contains(secret), inVm));
        assertFalse(inVm.contains("198.51.100.99"), inVm);
        assertTrue(inVm.contains("about-www") && inVm.contains("1048576"), inVm);

        omerta(HOME, "machine release " + id);
        JsonNode before = rental();
        assertEquals(1, before.path("destinations").size(), before.toString());
        Stream.concat(PLACES.stream(), Stream.of("nas.home.arpa", "camera.example.org", "staging.example.org"))
                .forEach(place -> assertTrue(before.path("refused_places").has(place), before.toString()));

        omerta(HOME, "node stop");
        omerta(HOME, "node start --detach");
        assertEquals(before.path("destinations"), rental().path("destinations"));
        String list = omerta(HOME, "machine list");
        assertTrue(
                list.contains(id + " went to 198.51.100.7:80/tcp (www.example.org): 79 bytes sent, 1,048,620 received"),
                list);
        assertTrue(list.contains(id + " was blocked from " + ROUTER + ":80"), list);

        String opened = omerta(
                HOME,
                "machine run --memory 192MiB --allow 192.168.77.20 --allow " + String.join(" --allow ", PLACES)
                        + " -- sh -c '" + attempts() + "true'");
        PLACES.forEach(place -> assertTrue(opened.contains("reached " + place), opened));
        assertTrue(opened.contains("192.168.77.20") && !opened.contains("192.168.77.22"), opened);
    }
}
