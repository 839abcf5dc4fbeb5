package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.BootstrapPeer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigFileTest {
    @TempDir
    private Path folder;

    static Stream<String> layouts() {
        return Stream.of(
                "",
                NodeConfig.template(),
                NodeConfig.template(Map.of(ConfigKey.LISTEN_PORT, "4000")),
                NodeConfig.template() + "listen: {port: 1}",
                "\uFEFFlisten:\r\n    map_port: false # mine\r\nbootstrap:\r\n  # mine\r\n  - a:1\r\n",
                "listen: {map_port: 'false', port: 1}\nbootstrap: ['a:1',\n  'b:2'] # mine",
                "bootstrap:\n- a:1\n",
                "bootstrap: a:1 # mine\n",
                "bootstrap: # mine\nname: ann",
                "{name: ann}",
                "bootstrap: [ ]");
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, line 1: byte 0xfc is not UTF-8",
        "UTF-16, line 1: the encoding is UTF-16BE",
        "UTF-16LE, line 1: the encoding is UTF-16LE"
    })
    void anotherEncodingIsNamed(Charset charset, String cause) throws IOException {
        Path file = Files.writeString(folder.resolve("omerta.yaml"), "# B\u00fcro\nname: office\n", charset);
        String expected = file + ": cannot be read: " + cause + "; save the file as UTF-8";

        assertEquals(
                expected,
                assertThrows(InvalidConfigException.class, () -> NodeConfig.read(file))
                        .getMessage());
        assertEquals(
                expected,
                assertThrows(InvalidConfigException.class, () -> ConfigFile.read(file))
                        .getMessage());
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void editsKeepCommentsAndOtherValues(String text) throws IOException {
        Path file = Files.createSymbolicLink(
                folder.resolve("link"), Files.writeString(folder.resolve("omerta.yaml"), text));
        NodeConfig before = NodeConfig.read(file);
        ConfigFile.enable(file, ConfigKey.MAP_PORT);
        for (String address : List.of("2001:db8::1", "bob.test", "[2001:db8::1]:9999")) {
            ConfigFile.addBootstrap(file, BootstrapPeer.parse(address, 9999));
        }
        NodeConfig after = NodeConfig.read(file);
        assertTrue(after.get(ConfigKey.MAP_PORT) && Files.isSymbolicLink(file));
        assertEquals(
                Stream.concat(
                                Stream.of("bob.test:9999", "[2001:db8::1]:9999").map(BootstrapPeer::parse),
                                before.get(ConfigKey.BOOTSTRAP).stream())
                        .toList(),
                after.get(ConfigKey.BOOTSTRAP));
        assertEquals(List.of(), before.needingRestart(after));
        assertEquals(text.split("# mine|## ", -1).length, Files.readString(file).split("# mine|## ", -1).length);
    }

    @Test
    void aFileThatCannotBeEditedSafelyIsLeftAlone() throws IOException {
        Path file = Files.writeString(folder.resolve("omerta.yaml"), "null");
        assertTrue(assertThrows(InvalidConfigException.class, () -> ConfigFile.enable(file, ConfigKey.MAP_PORT))
                .getMessage()
                .contains("add listen.map_port: true"));
        assertEquals("null", Files.readString(file));
    }
}
