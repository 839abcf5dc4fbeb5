package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LendingSettingsTest {
    @TempDir
    private Path folder;

    private static LendingSettings filled(NodeConfig config, String form) throws IOException {
        return new LendingForm(LendingSettings.of(config), 4, 8L << 30)
                .read(
                        new JsonMapper().readTree(form.replace('\'', '"')),
                        name -> Optional.of("no member is called " + name).filter(why -> name.equals("eve")));
    }

    private String edited(String text, String form) throws IOException {
        Path path = Files.writeString(folder.resolve("omerta.yaml"), text);
        ConfigFile file = ConfigFile.read(path);
        LendingSettings wanted = filled(file.config(), form);
        wanted.writeTo(file).save();
        assertEquals(wanted, LendingSettings.of(NodeConfig.read(path)), text);
        return Files.readString(path);
    }

    static Stream<Arguments> edits() {
        return Stream.of(
                Arguments.of("", "{'cores':2}", "machines:\n  cpus: 2\n"),
                Arguments.of("# mine", "{'cores':2}", "# mine\nmachines:\n  cpus: 2\n"),
                Arguments.of(
                        "name: a # \uD83D\uDE00\r\n",
                        "{'cores':2}",
                        "name: a # \uD83D\uDE00\r\nmachines:\r\n  cpus: 2\r\n"),
                Arguments.of("\uFEFFmachines.cpus:  '3'  # x", "{'cores':2}", "machines.cpus:  2  # x"),
                Arguments.of(
                        "machines:\r  free_for:\r  - ann\r", "{'free_for':'bob'}", "machines:\r  free_for:\r  - bob\r"),
                Arguments.of("machines: {}", "{'price':'free'}", "machines: {price: 0}"),
                Arguments.of("machines: {memory: 1024MiB}", "{'memory_mib':1024}", "machines: {memory: 1024MiB}"),
                Arguments.of(
                        "machines:\n    when:\n      on_battery: no # x\n\n# y\nname: a\n",
                        "{'hours':'22:00-7:00'}",
                        "machines:\n    when:\n      on_battery: no # x\n      hours: \"22:00-07:00\"\n\n# y\nname: a\n"),
                Arguments.of(
                        "machines:\n  free_for:\n  - 'ann' # x\n  # y\n  - bob # z\n  - cy\n",
                        "{'free_for':['ann','lab']}",
                        "machines:\n  free_for:\n  - 'ann' # x\n  # y\n  # z\n  - lab\n"),
                Arguments.of(
                        "machines: {price: 2}", "{'lends':true}", "machines: {price: 2, kind: qemu, own_use: true}"),
                Arguments.of("machines: {kind: qemu}", "{'lends':false}", "machines: {kind: qemu, count: 0}"),
                Arguments.of(
                        NodeConfig.template(),
                        "{'cores':2}",
                        NodeConfig.template(Map.of(ConfigKey.MACHINES_CPUS, "2"))));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void onlyTheCharactersOfAValueChange(String before, String form, String after) throws IOException {
        assertEquals(after, edited(before, form));
    }

    @ParameterizedTest
    @ValueSource(strings = {"machines:\n  price: | # why\n    3\n", "machines:\n  price: !!python/int 3\n"})
    void anEditThatWouldLoseACommentOrMeetsAForeignTagIsRefused(String text) throws IOException {
        InvalidConfigException refusal = assertThrows(InvalidConfigException.class, () -> edited(text, "{'price':5}"));

        assertTrue(refusal.getMessage().contains("add machines.price: 5 yourself"), refusal::getMessage);
        assertEquals(text, Files.readString(folder.resolve("omerta.yaml")));
    }

    @Test
    void aSectionWhoseKeysAreAllCommentedOutIsNamedAsEmpty() {
        InvalidConfigException refusal =
                assertThrows(InvalidConfigException.class, () -> edited("machines:\n#  cpus: 1\n", "{}"));

        assertTrue(refusal.getMessage().contains("the section machines has no keys"), refusal::getMessage);
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** "@" stands for a place where a comment may be. */
    private static String layout(Random random) {
        boolean isFlow = random.nextBoolean();
        List<String> entries = new ArrayList<>(List.of(
                "kind: " + any(random, "qemu", "none", "'qemu'"),
                "cpus:" + any(random, " 1", "   \"3\"", "@\n     2"),
                "memory: " + any(random, "512 MiB", "1GB", isFlow ? "2 GiB" : ">-\n    2 GiB\n"),
                "price: " + any(random, "0.50", "2 cr"),
                "disk:   none",
                any(random, "when.hours: always", "when: {on_battery: no}", "when: {hours: '8:00-17:00'}", "when: { }"),
                "free_for:"
                        + (isFlow || random.nextBoolean()
                                ? any(random, " none", " ", " []", " bob", " [ann,@\n    'bob' ,@\n   ]")
                                : any(random, "@\n  - ann@\n  - \"bob\"", "@\n      - bob@\n@\n      - ann"))));
        Collections.shuffle(entries, random);
        List<String> given = entries.subList(0, random.nextInt(entries.size() + 1));
        String machines = isFlow
                ? "machines: {" + String.join(any(random, ", ", ",@\n  "), given) + "}@\n"
                : given.isEmpty()
                        ? ""
                        : "machines:@\n  " + String.join(any(random, "@\n  ", "\n\n@\n  "), given) + "@\n";
        String text = any(random, "", "\uFEFF")
                + any(random, "", "@\n", "---\n")
                + any(random, "", "name:  ann@\n")
                + machines
                + any(random, "", "\n@\n", "log: {level:   warn}", "relay:\n    enabled: no@\n");
        return Pattern.compile("@")
                .matcher(text)
                .replaceAll(at -> random.nextBoolean() ? "" : " # " + at.start() + " \u00e9\uD83D\uDE00 cpus: [9], \"")
                .replace("\n", any(random, "\n", "\r\n"));
    }

    /** Comments, and the keys that no form sets. */
    private static List<String> untouched(String text) {
        return Pattern.compile("---|#.*|name:  ann|disk:   none|log: \\{level:   warn}|    enabled: no|on_battery: no")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void everyLayoutKeepsItsCommentsOrderAndLineEnds() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("omerta.seeds", 200); seed++) {
            Random random = new Random(seed);
            String before = layout(random);
            String form = "{'lends':true,'cores':%s,'memory_mib':'%s','hours':'%s','price':'%s','free_for':%s}"
                    .formatted(
                            any(random, "1", "4"),
                            any(random, "512", "3072"),
                            any(random, "always", "22:00-07:00"),
                            any(random, "0", "0.5", "7"),
                            any(random, "[]", "['bob']", "['lab','bob','null']", "['bob','ann','j\u00f6rg']"));

            String after = edited(before, form);

            assertEquals(untouched(before), untouched(after), before + "\n became \n" + after);
            assertTrue(!before.contains("\r\n") || !after.replace("\r\n", "").matches("(?s).*[\r\n].*"), after);
            assertEquals(after, edited(after, form));
        }
    }

    @Test
    void everyWrongFieldIsNamedWithWhatIsAllowed() {
        Map<String, String> problems = assertThrows(
                        InvalidFieldsException.class,
                        () -> filled(
                                NodeConfig.initial(),
                                "{'vms':0,'cores':5,'memory_mib':'99999999999999','hours':'nights','price':'0,5','free_for':'bob, eve'}"))
                .problems();

        Map<String, String> expected = Map.of(
                "vms", "1 to 1000",
                "cores", "1 to 4 cores",
                "memory_mib", "128 to 8192 MiB",
                "hours", "22:00-07:00",
                "price", "0.5",
                "free_for", "eve");
        assertEquals(expected.keySet(), problems.keySet());
        expected.forEach((field, part) -> assertTrue(("" + problems.get(field)).contains(part), problems.get(field)));
    }

    @Test
    void aValueThatTheOwnerWroteByHandDoesNotBlockOtherChanges() throws IOException {
        assertEquals(
                "machines: {cpus: 64, free_for: [eve], price: 2}",
                edited("machines: {cpus: 64, free_for: [eve]}", "{'cores':64,'free_for':['eve'],'price':2}"));
    }

    @Test
    void aFileThatWasEditedMeanwhileIsLeftAlone() throws IOException {
        Path path = Files.writeString(folder.resolve("omerta.yaml"), "name: ann\n");
        ConfigFile file = ConfigFile.read(path);
        ConfigFile changed = filled(file.config(), "{'cores':2}").writeTo(file);
        Files.writeString(path, "name: ann # mine\n");

        assertThrows(ConfigFile.EditedException.class, changed::save);

        assertEquals("name: ann # mine\n", Files.readString(path));
        assertNotEquals(file.revision(), ConfigFile.read(path).revision());
    }

    @Test
    void aReadOnlyFileIsLeftAlone() throws IOException {
        Path path = Files.writeString(folder.resolve("omerta.yaml"), "name: ann\n");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("r--r--r--"));
        ConfigFile file = ConfigFile.read(path);

        IOException refusal = assertThrows(
                IOException.class, filled(file.config(), "{'cores':2}").writeTo(file)::save);

        assertEquals("it is read-only", FileTrouble.reason(refusal));
        assertEquals("name: ann\n", Files.readString(path));
    }

    @Test
    void aLinkToAFileThatIsAwayIsNotReplaced() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("omerta.yaml"), folder.resolve("unmounted/node.yaml"));
        ConfigFile file = ConfigFile.read(link);

        assertThrows(IOException.class, filled(file.config(), "{'cores':2}").writeTo(file)::save);

        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void aFileThatRootEditsKeepsItsOwnerAndGroup() throws IOException {
        Path path = Files.writeString(folder.resolve("omerta.yaml"), "");
        Files.setAttribute(path, "unix:uid", 4_321);
        Files.setAttribute(path, "unix:gid", 4_322);

        edited("name: ann", "{'cores':2}");

        assertEquals(Map.of("uid", 4_321, "gid", 4_322), Files.readAttributes(path, "unix:uid,gid"));
    }

    @Test
    void theFileKeepsItsPermissions() throws IOException {
        Path path = Files.writeString(folder.resolve("omerta.yaml"), "");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r-----"));

        edited("name: ann", "{'cores':2}");

        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
    }
}
