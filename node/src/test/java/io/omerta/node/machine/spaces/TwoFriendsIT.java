package io.omerta.node.machine.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Project;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Guests;
import io.omerta.node.portmap.Miniupnpd;
import io.omerta.node.shell.ShellWord;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * Runs the guides for operators and consumers as written, with Ann and Bob behind two NAT routers in network namespaces. On a free lease it then
 * checks that no packet leaves at the provider, over UDP or TCP, and nothing stays after {@code kill -9}. {@code -Domerta.launcher=FILE} names an
 * installed program to run instead of these classes.
 */
class TwoFriendsIT {
    private static final String ANN_PUBLIC = Miniupnpd.PUBLIC_PREFIX + "1.2";
    private static final String BOB_PUBLIC = Miniupnpd.PUBLIC_PREFIX + "2.2";
    private static final String ANN = "192.168.1.2";
    private static final String ANNS_ROUTER = "192.168.1.1";

    /** The mesh, port mapping, and what routers send to the provider: multicasts, and errors for Bob's LAN address. */
    private static final String EXPECTED_PACKETS = String.join(
            " or ",
            "arp",
            "(udp port 9999)",
            "(tcp port 9999 and host " + BOB_PUBLIC + ")",
            "(udp port 5351 and host " + ANNS_ROUTER + ")",
            "(src host " + ANNS_ROUTER + " and dst net 224.0.0.0/4)",
            "(dst host " + ANN + " and icmp[icmptype] = icmp-unreach)");

    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)```");
    private static final Pattern COMMAND = Pattern.compile("(ann|bob|)\\$ (.*)");

    @TempDir
    Path folder;

    private final List<ProcessHandle> nodes = new ArrayList<>();
    private Spaces spaces;
    private String invite = "";
    private String id = "";

    @BeforeEach
    void install() throws IOException {
        String obstacle = Spaces.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        Guests.qemu();
        String launcher = System.getProperty("omerta.launcher");
        List<String> program = launcher != null
                ? List.of(launcher)
                : List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Omerta.class.getName());
        assertTrue(Files.writeString(
                        folder.resolve("omerta"),
                        "#!/bin/sh\nexec "
                                + program.stream().map(ShellWord::quoted).collect(Collectors.joining(" "))
                                + " \"$@\"\n")
                .toFile()
                .setExecutable(true));
        spaces = Spaces.twoHomes();
    }

    @AfterEach
    void end() throws Exception {
        nodes.forEach(ProcessHandle::destroyForcibly);
        if (spaces != null) {
            spaces.close();
        }
    }

    private static Optional<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    private String run(String friend, String line) throws Exception {
        Process shell = spaces.start(
                Map.of("ann", 'p', "bob", 'c', "router", 'a').get(friend),
                List.of(
                        "env",
                        "PATH=" + folder + ":" + System.getenv("PATH"),
                        "OMERTA_DATA=" + folder.resolve(friend),
                        "OMERTA_DEBIAN_MIRROR=http://127.0.0.1:1",
                        "timeout",
                        "300",
                        "sh",
                        "-c",
                        line.replace(" ID", " " + id) + " 2>&1"));
        try (Writer pasted = shell.outputWriter()) {
            pasted.write(line.contains(" join - ") ? invite : "");
        }
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        find("started: process (\\d+)", output)
                .map(Long::valueOf)
                .flatMap(ProcessHandle::of)
                .ifPresent(nodes::add);
        invite = find("invite: (\\S+)", output).orElse(invite);
        id = find("machine ssh (\\w+)", output).orElse(id);
        assertEquals(0, shell.waitFor(), line + "\n" + output);
        return output;
    }

    /** Returns the number of commands. In the output shown, "..." stands for any text. */
    private int follow(String page, int firstBlock, int blocks) throws Exception {
        List<String> lines = BLOCK.matcher(
                        Files.readString(Project.ROOT.resolve("docs").resolve(page)))
                .results()
                .skip(firstBlock)
                .limit(blocks)
                .flatMap(block -> block.group(1).lines())
                .map(line -> line.replace("203.0.113.1", ANN_PUBLIC).replace("198.51.100.2", BOB_PUBLIC))
                .toList();
        String output = "";
        int commands = 0;
        for (String line : lines) {
            Matcher command = COMMAND.matcher(line);
            if (command.matches()) {
                output = run(command.group(1).isEmpty() ? "bob" : command.group(1), command.group(2));
                commands++;
                if (line.contains("--share")) { // the namespace has no package mirror to build it from
                    Guests.copyImage(new NodeFolder(folder.resolve(command.group(1))).images());
                }
            } else {
                String shown = Pattern.quote(line).replace("...", "\\E.*\\Q");
                assertTrue(
                        output.lines().anyMatch(printed -> printed.matches(shown)), line + "\nis not in:\n" + output);
            }
        }
        return commands;
    }

    @Test
    @Timeout(900)
    void theGuidesWorkAsWrittenAndAFreeLeaseLeavesNothingAtItsProvider() throws Exception {
        spaces.start('a', Miniupnpd.command(folder, "wan", "lan"));
        run("router", "until ss -lun | grep -q :5351; do sleep 0.1; done; true");
        assertEquals(5, follow("first-network.md", 0, 1));
        assertEquals(4, follow("renting.md", 0, Integer.MAX_VALUE));

        run("bob", "omerta machine request");
        assertEquals(
                "ready",
                spaces.java('i', "web", folder.toString()).inputReader().readLine());
        assertNoPacketLeavesAtTheProvider();
        spaces.blockUdp();
        assertNoPacketLeavesAtTheProvider();
        assertTrue(run("bob", "omerta node status").contains("0 over UDP, 1 over TCP"));

        List<ProcessHandle> vm = nodes.get(0).descendants().toList();
        assertTrue(vm.stream()
                .anyMatch(process -> process.info().command().orElse("").contains("qemu-system")));
        nodes.get(0).destroyForcibly();
        while (vm.stream().anyMatch(process -> process.info().command().isPresent())) {
            Thread.sleep(50);
        }
        Files.writeString(
                folder.resolve("ann/omerta.yaml"),
                "admin: {http: '0.0.0.0:9464', status_page: true}",
                StandardOpenOption.APPEND);
        run("ann", "omerta node start --detach");
        String get =
                "bash -c 'exec 3<>/dev/tcp/$0/9464; printf \"GET / HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n\" >&3; cat <&3' ";
        assertTrue(run("ann", get + "127.0.0.1").contains("Earned"));
        assertTrue(run("router", get + ANN).startsWith("HTTP/1.1 403"), "balances are not shown to other computers");
        try (Stream<Path> left = Files.list(folder.resolve("ann/machines"))) {
            assertEquals(List.of(), left.filter(Files::isDirectory).toList());
        }
        assertTrue(run("router", "nft list table inet upnp").contains(ANN));
        run("ann", "omerta node stop");
        run("router", "while nft list table inet upnp | grep -q " + ANN + "; do sleep 0.1; done; true");
    }

    @Test
    @Timeout(900)
    void twoHomesConnectWithoutTheHelpOfARouter() throws Exception {
        assertEquals(6, follow("first-network.md", 1, 1));
        String log = Files.readString(folder.resolve("bob/node.log"));
        assertTrue(log.contains("no answer from a member at " + ANN_PUBLIC + ":9999"), log);
        assertTrue(run("bob", "omerta node connect " + ANN_PUBLIC + ":4000; test $? = 75")
                .contains("connected: false"));
        String doctor = run("bob", "omerta node doctor");
        assertTrue(doctor.contains(ANN_PUBLIC + ":4000 for ") && doctor.contains("--open-port"), doctor);
        String refused = run("ann", "omerta node invite --open-port");
        assertTrue(refused.contains("router: ") && refused.contains("invite: "), refused);
        assertTrue(NodeConfig.read(folder.resolve("ann/omerta.yaml")).get(ConfigKey.MAP_PORT));
    }

    private void assertNoPacketLeavesAtTheProvider() throws Exception {
        BufferedReader capture = spaces.start(
                        'p', List.of("sh", "-c", "exec tcpdump -i any -nn -l 'not (" + EXPECTED_PACKETS + ")' 2>&1"))
                .inputReader();
        assertTrue(capture.lines().anyMatch(line -> line.startsWith("listening on")));

        String said = run(
                "bob",
                "omerta machine exec ID -- 'for at in "
                        + String.join(" ", ANNS_ROUTER, ANN, "192.168.2.2")
                        + "; do wget -O - http://$at/1; timeout 1 nslookup x.test $at >/dev/null 2>&1; ping -c 1 -W 1 $at; done; wget -q -O - http://"
                        + Spaces.WEB + "/1 | wc -c'");
        assertEquals(
                3,
                said.lines().filter(line -> line.contains("Connection refused")).count(),
                said);
        assertTrue(said.contains("1048576"), said);

        spaces.start('p', List.of("bash", "-c", "echo >/dev/udp/" + ANNS_ROUTER + "/4242"))
                .waitFor();
        String first = capture.readLine();
        assertTrue(first.contains(ANNS_ROUTER + ".4242"), "a packet left before the test's own: " + first);
    }
}
