package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.machine.MachineSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeConfigTest {
    private static String refusal(String content) {
        return assertThrows(InvalidConfigException.class, () -> NodeConfig.read("omerta.yaml", content))
                .getMessage();
    }

    @Test
    void whatIsNotGivenIsInitial() {
        NodeConfig config = NodeConfig.read("omerta.yaml", "listen:\n  port: 7\nbootstrap: [a:1, b:2]\n");
        assertEquals(7, config.get(ConfigKey.LISTEN_PORT));
        assertEquals(
                List.of(new BootstrapPeer("", "a", 1), new BootstrapPeer("", "b", 2)), config.get(ConfigKey.BOOTSTRAP));
        assertEquals(25_000, config.get(ConfigKey.MACHINES_NOTICE));
    }

    @Test
    void theTemplateMeansTheSameWithAndWithoutItsComments() {
        String without = NodeConfig.template().replaceAll("(?m)^#(?!#)", "");
        for (String template : List.of(NodeConfig.template(), without)) {
            NodeConfig config = NodeConfig.read("omerta.yaml", template);
            assertEquals(List.of(), NodeConfig.initial().needingRestart(config));
        }
        assertEquals(
                7,
                NodeConfig.read("omerta.yaml", without.replace("port: 9999", "port: 7"))
                        .get(ConfigKey.LISTEN_PORT));
    }

    @Test
    void anUnknownKeyIsRefusedWithItsPlaceAndTheNearestOne() {
        assertEquals(
                "omerta.yaml:2:3: error: unknown key listen.prt; did you mean listen.port?",
                refusal("listen:\n  prt: 7\n"));
    }

    @Test
    void everyProblemIsTold() {
        assertEquals(
                "omerta.yaml:1:11: error: listen.port cannot be \"70000\": a port is a number from 0 to 65535\n"
                        + "omerta.yaml:2:12: error: machines.turn_notice cannot be \"15\": a duration is written like"
                        + " \"15 s\", in ms, s, min, h or d, and at least 1",
                refusal("listen: { port: 70000 }\nmachines: {turn_notice: 15}\n"));
    }

    @Test
    void whatIsNoYamlIsRefusedWithItsPlace() {
        assertEquals("omerta.yaml:1:7: error: ", refusal("listen:\n]\n").substring(0, 24));
    }

    @Test
    void valuesMayBeWrittenAsPeopleWriteThem() {
        NodeConfig config = NodeConfig.read(
                "omerta.yaml",
                "log: {level: DEBUG}\r\nrelay: {enabled: No, per_second: 2 MB}\r\n"
                        + "machines: {notice: 2 Minutes, turn_notice: 120s}\r\nadmin: {http: OFF}\r\n");
        assertEquals(ConfigKey.LogLevel.DEBUG, config.get(ConfigKey.LOG_LEVEL));
        assertEquals(false, config.get(ConfigKey.RELAY));
        assertEquals(2_000_000L, config.get(ConfigKey.RELAY_RATE));
        assertEquals(120_000L, config.get(ConfigKey.MACHINES_NOTICE));
        assertEquals(120_000L, config.get(ConfigKey.MACHINES_TURN_NOTICE));
        assertEquals(true, config.get(ConfigKey.HTTP).isEmpty());
    }

    @Test
    void anAliasIsRefusedWithItsPlace() {
        String refusal = refusal("machines: {notice: &pause 15 s, turn_notice: *pause}\n");
        assertEquals(true, refusal.contains("write the value itself here"), refusal);
    }

    @Test
    void aKeyGivenTwiceIsRefused() {
        assertEquals(true, refusal("bootstrap: []\nbootstrap: []\n").contains("uplicate"));
    }

    @Test
    void onlyWhatARunningNodeCannotTakeNeedsARestart() {
        NodeConfig initial = NodeConfig.initial();
        NodeConfig other = initial.with(ConfigKey.LISTEN_PORT, 1).with(ConfigKey.LOG_LEVEL, ConfigKey.LogLevel.DEBUG);
        assertEquals(List.of("listen.port"), initial.needingRestart(other));
    }

    @Test
    void aValueThatWouldNotBeKeptIsRefused() {
        assertTrue(refusal("machines: {memory: 127 MiB}").endsWith("at least 128 MiB"));
        assertTrue(refusal("machines: {disk: 63 MiB}").endsWith("64 MiB to 16384 GiB"));
        assertTrue(refusal("machines: {disk: 16385 GiB}").endsWith("64 MiB to 16384 GiB"));
        assertTrue(refusal("machines: {names: off}").contains("it is system or address:port"));
        assertTrue(refusal("listen:\n  address:\n").contains("an address is written like"));
    }

    @Test
    void theSmallestAndTheLargestSizesAreThoseOfAMachine() {
        for (String disk : List.of("none", "64 MiB", "16384 GiB")) {
            NodeConfig config = NodeConfig.read("omerta.yaml", "machines: {memory: 128 MiB, disk: " + disk + "}");
            MachineSize size =
                    new MachineSize(1, config.get(ConfigKey.MACHINES_MEMORY), config.get(ConfigKey.MACHINES_DISK));
            assertEquals(MachineSize.MEMORY_BYTES_MIN, size.memoryBytes());
        }
    }

    @Test
    void theForgivenShareIsTheOwnersChoice() {
        NodeConfig config = NodeConfig.read("omerta.yaml", "renting: {forgiven_share: 25%}");
        assertEquals(25, config.get(ConfigKey.FORGIVEN_PERCENT));
        for (String share : List.of("51 %", "0.1", "1", "-1 %")) {
            assertTrue(refusal("renting: {forgiven_share: " + share + "}").endsWith("from 0 to 50"), share);
        }
    }

    @Test
    void keysOfEarlierReleasesAreNamedAndHaveNoEffect() {
        NodeConfig config = NodeConfig.read(
                "omerta.yaml", "gossip: {keepalive: 3 s, neighbours: 9}\nstart: {listen: 0}\nwitnesses: {enabled: on}");

        assertEquals(List.of("gossip.keepalive", "start.listen", "witnesses.enabled"), config.removedKeys());
        assertEquals(List.of("gossip.neighbours"), NodeConfig.initial().needingRestart(config));
    }

    /** {@code -Domerta.update=true} rewrites the table. */
    @Test
    void theManualListsEveryKey() throws IOException {
        Path page = Path.of("../docs", "configuration.md");
        String rows = ConfigKey.all().stream()
                .map(key -> "| `" + key.path() + "` | " + (key.initial().isEmpty() ? "empty" : key.initial())
                        + (key.reloadable() ? "" : " (restart)") + " |\n")
                .collect(Collectors.joining());
        String table = "| key | default |\n|---|---|\n" + rows;
        String expected =
                Files.readString(page).replaceFirst("(?s)\\| key \\|.*?(?=\n## )", Matcher.quoteReplacement(table));
        if (Boolean.getBoolean("omerta.update")) {
            Files.writeString(page, expected);
        }
        assertTrue(Files.readString(page).contains(table), "run this test with -Domerta.update=true");
    }

    /** The manual leaves this to the file. */
    @Test
    void theTemplateGivesTheMeaningAndTheValuesOfEveryKey() {
        String template = NodeConfig.template();
        for (ConfigKey<?> key : ConfigKey.all()) {
            assertTrue(template.contains("## " + key.prose() + " (" + key.kind()), key.path());
        }
    }

    @Test
    void noKeyIsPassedOver() {
        assertTrue(refusal("log: {level: warn}\n---\nmachines: {price: 7}\n").contains("one document"));
        assertTrue(refusal("machines.price: 7\nmachines: {price: 2}\n").contains("given in line 1 already"));
        assertEquals(
                7,
                NodeConfig.read("omerta.yaml", "---\nlisten: {port: 7}\n---\n").get(ConfigKey.LISTEN_PORT));
    }
}
