package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.store.FileJournal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node as its operator meets it: made, started, asked and stopped by commands. */
class NodeCommandTest {
    private static final String CONFIG = """
            listen: {address: 127.0.0.1, port: 0}
            recording: {enabled: true}
            admin: {http: off}
            """;

    @TempDir
    Path temporary;

    private Transcript transcript = Transcript.ofFiles();

    private int run(String... arguments) {
        transcript = Transcript.ofFiles();
        return Omerta.run(transcript.terminal(), arguments);
    }

    private int node(String command, Path folder, String... more) {
        List<String> arguments = new ArrayList<>(List.of("node", command, "--data", folder.toString()));
        arguments.addAll(Arrays.asList(more));
        return run(arguments.toArray(String[]::new));
    }

    private Path made(String name) throws IOException {
        Path folder = temporary.resolve(name);
        assertEquals(0, node("init", folder), transcript.err());
        Files.writeString(new NodeFolder(folder).config(), CONFIG);
        return folder;
    }

    /** Runs a node in this process, beside what the test does; its exit code. */
    private Thread started(Path folder, List<Integer> exits) throws InterruptedException {
        Transcript log = Transcript.ofFiles();
        Thread thread =
                new Thread(() -> exits.add(Omerta.run(log.terminal(), "node", "start", "--data", folder.toString())));
        thread.start();
        while (thread.isAlive() && !log.err().contains("started: peer")) {
            Thread.sleep(20);
        }
        assertTrue(thread.isAlive(), log.err());
        return thread;
    }

    @Test
    void aNodeIsMadeStartedAskedStoppedAndReplayed() throws Exception {
        Path folder = made("node");
        List<Integer> exits = new ArrayList<>();
        Thread thread = started(folder, exits);
        assertEquals(0, node("status", folder, "--json"), transcript.err());
        JsonNode status = new JsonMapper().readTree(transcript.out());
        assertEquals("v3", status.path("protocol").asText());
        assertEquals(0, node("chain", folder), transcript.err());
        assertTrue(transcript.out().contains("GENESIS"), transcript.out());
        assertEquals(0, node("peers", folder));
        assertEquals("no peers", transcript.out().strip());
        assertEquals(0, node("nat", folder), transcript.err());
        assertTrue(transcript.out().contains("unknown"), transcript.out());
        assertEquals(0, node("relay", folder), transcript.err());
        assertTrue(transcript.out().contains("enabled: true"), transcript.out());
        assertEquals(3, node("ping", folder, "1234567812345678"));
        assertTrue(transcript.err().contains("omerta node peers"), transcript.err());
        assertEquals(3, node("ping", folder));
        assertTrue(transcript.err().contains("missing required parameter: 'PEER'"), transcript.err());
        assertEquals(3, node("chain", folder, "many"));
        assertEquals(0, node("wallet", folder, "--json"), transcript.err());
        assertEquals(
                "320",
                new JsonMapper().readTree(transcript.out()).path("free_credits").asText());
        assertEquals(3, node("pay", folder, "1234567812345678", "5"));
        assertTrue(transcript.err().startsWith("error: no peer \"1234567812345678\" is known"), transcript.err());
        assertEquals(0, node("stop", folder), transcript.err());
        assertFalse(new NodeFolder(folder).isInUse());
        thread.join();
        assertEquals(List.of(0), exits);
        assertEquals(0, node("replay", folder), transcript.err() + transcript.out());
        assertTrue(transcript.out().startsWith("identical: "), transcript.out());
    }

    @Test
    void anInviteLeadsToTheSameNetworkAndAReloadSaysWhatNeedsARestart() throws Exception {
        Path folder = made("node");
        List<Integer> exits = new ArrayList<>();
        Thread thread = started(folder, exits);
        assertEquals(0, node("invite", folder, "127.0.0.1:9999"), transcript.err());
        String invite = transcript.out().lines().findFirst().orElseThrow().replace("invite: ", "");
        Files.writeString(new NodeFolder(folder).config(), CONFIG + "gossip: {neighbours: 3}\n");
        assertEquals(0, node("reload", folder), transcript.err());
        assertEquals(
                "keys needing a restart: gossip.neighbours", transcript.out().strip());
        node("stop", folder);
        thread.join();
        assertEquals(
                0,
                run("node", "join", invite, "--data", temporary.resolve("other").toString()));
        String network = new NodeFolder(folder).network().networkId();
        assertTrue(transcript.out().contains("network: " + network), transcript.out());
        assertArrayEquals(
                Files.readAllBytes(folder.resolve("terms")),
                Files.readAllBytes(temporary.resolve("other").resolve("terms")));
    }

    @Test
    void whoAsksForAnIdentityTwiceIsToldTheKeyThatIsThere() throws IOException {
        Path later = temporary.resolve("later");
        assertEquals(0, node("identity", later), transcript.err());
        String key = transcript.out().strip().replace("peer: ", "");

        assertEquals(3, node("identity", later));

        assertTrue(transcript.err().contains("stays as it is; its key is " + key), transcript.err());
    }

    @Test
    void initIsCreate() {
        Path folder = temporary.resolve("founder");

        assertEquals(0, node("init", folder, "--grant", "1 000 cr", "--grace", "7"), transcript.err());

        assertEquals(1_000_000_000, new NodeFolder(folder).networkTerms().grantMicros());
        assertTrue(transcript.out().contains("grace period: 7 days"), transcript.out());
        assertEquals("", transcript.err());
    }

    @Test
    void aFounderPaysANewcomerWhichSetsItsTrust() throws Exception {
        Path founder = temporary.resolve("founder");
        assertEquals(0, node("init", founder, "--grant", "100"), transcript.err());
        String key = transcript.out().lines().findFirst().orElseThrow().replace("peer: ", "");
        Files.writeString(new NodeFolder(founder).config(), CONFIG);

        List<Integer> exits = new CopyOnWriteArrayList<>();
        Thread first = started(founder, exits);
        node("status", founder, "--json");
        String port = new JsonMapper().readTree(transcript.out()).path("port").asText();
        assertEquals(0, node("invite", founder, "127.0.0.1:" + port), transcript.err());
        String invite = transcript.out().lines().findFirst().orElseThrow().replace("invite: ", "");
        Path newcomer = temporary.resolve("newcomer");
        assertTrue(transcript.out().contains("the newcomer runs \"omerta node join -\""), transcript.out());
        InputStream input = System.in;
        try {
            System.setIn(InputStream.nullInputStream());
            assertEquals(3, node("join", newcomer, "-"));
            assertTrue(transcript.err().contains("standard input has no invite"), transcript.err());
            System.setIn(new ByteArrayInputStream((invite + "\n").getBytes(StandardCharsets.UTF_8)));
            assertEquals(0, node("join", newcomer, "-"), transcript.err());
        } finally {
            System.setIn(input);
        }
        String payee = transcript.out().lines().findFirst().orElseThrow().replace("peer: ", "");
        Files.writeString(new NodeFolder(newcomer).config(), CONFIG);
        Thread second = started(newcomer, exits);
        while (node("ping", founder, payee) != 0) {
            Thread.sleep(50);
        }
        assertEquals(3, node("pay", founder, payee, "100"));
        assertTrue(transcript.err().startsWith("error: this node can spend 99.989 credits now"), transcript.err());
        assertEquals(0, node("pay", founder, payee, "2.5 cr"), transcript.err());
        assertTrue(transcript.out().startsWith("paid: "), transcript.out());
        long until = System.nanoTime() + 30_000_000_000L;
        String free;
        do {
            assertEquals(0, node("wallet", newcomer, "--json"), transcript.err());
            free = new JsonMapper()
                    .readTree(transcript.out())
                    .path("free_credits")
                    .asText();
        } while (free.equals("0") && System.nanoTime() - until < 0);
        assertEquals("2.5", free);
        assertEquals(3, node("trust", newcomer, key));
        assertTrue(transcript.err().startsWith("error: trust is set by PEER=AMOUNT"), transcript.err());
        assertEquals(3, node("trust", newcomer, key + "=-1"));
        assertEquals(3, node("trust", newcomer, payee + "=1"));
        assertTrue(transcript.err().contains("is this node itself"), transcript.err());
        assertEquals(0, node("trust", newcomer, key + "=7.5"), transcript.err());
        assertTrue(transcript.out().contains("trusted for credits: 7.5"), transcript.out());
        assertEquals(0, node("trust", newcomer, key + "=0"), transcript.err());
        assertEquals(0, node("wallet", newcomer, "--json"), transcript.err());
        assertEquals(
                List.of("0"),
                new JsonMapper().readTree(transcript.out()).get("trust").findValuesAsText("trusted_for_credits"),
                transcript.out());
        node("stop", founder);
        node("stop", newcomer);
        first.join();
        second.join();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--grant | 1,000 | --grant: in \"1,000\" the comma may mean two things",
                "--grant | lots | --grant: an amount of credits is written like 2, 0.25 or 0.25 cr, but was \"lots\"",
                "--grant | 0 | --grant must be above 0",
                "--grace | soon | --grace: a grace period is 7 to 30 whole days",
                "--grace | 31 | --grace: a grace period is 7 to 30 whole days"
            })
    void aNetworkWithoutProperTermsIsNotFounded(String option, String value, String reason) {
        Path folder = temporary.resolve("none");
        assertEquals(3, node("init", folder, option, value));
        assertTrue(transcript.err().startsWith("error: " + reason), transcript.err());
        assertFalse(Files.exists(folder));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node init --money 100          | --money" was removed | --grant
            node create --money=100        | --money" was removed | omerta node admit
            node init --founder ab=5       | --founder" was removed | omerta node admit
            node init --grant 5 --reserve  | --reserve" was removed | omerta node admit
            node init --grace 0            | --grace: a grace period is        | 7 to 30
            node create --grace 6          | --grace: a grace period is        | 7 to 30
            devnet --ledger v2             | --ledger v2" was removed | leave it out
            devnet --ledger=V2             | --ledger v2" was removed | leave it out
            """)
    void whatOnlyProtocolV2HadIsRefusedWithItsSuccessor(String line, String refusal, String successor) {
        Path folder = temporary.resolve("none");
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.add("--data=" + folder);

        assertEquals(3, run(arguments.toArray(String[]::new)));

        assertTrue(transcript.err().contains(refusal) && transcript.err().contains(successor), transcript.err());
        assertFalse(Files.exists(folder));
    }

    @Test
    void aWrongKeyInTheConfigurationIsShownAtItsPlace() throws IOException {
        Path folder = made("node");
        Path config = new NodeFolder(folder).config();
        Files.writeString(config, "listen: {prot: 1}\n");
        assertEquals(3, node("start", folder));
        assertEquals(
                config + ":1:10: error: unknown key listen.prot; did you mean listen.port?",
                transcript.err().strip());
    }

    @Test
    void aFolderWithSomethingElseInItStaysAsItIs() throws IOException {
        Path folder = Files.createDirectory(temporary.resolve("documents"));
        Files.writeString(folder.resolve("letter"), "Dear");
        var permissions = Files.getPosixFilePermissions(folder);
        assertEquals(3, node("init", folder));
        assertTrue(transcript.err().contains("the folder is not empty"), transcript.err());
        assertEquals(permissions, Files.getPosixFilePermissions(folder));
    }

    @Test
    void whoAsksANodeThatDoesNotRunIsToldHowToStartIt() throws IOException {
        Path folder = made("node");
        assertEquals(3, node("status", folder));
        assertTrue(transcript.err().contains("omerta node start --data " + folder), transcript.err());
        assertEquals(3, node("init", folder));
        assertTrue(transcript.err().contains("there is a node already"), transcript.err());
    }

    @Test
    void aDevnetNeedsACabalAndTwoParties() {
        assertEquals(3, run("devnet", "--ledger", "v3", "--nodes", "6"));
        assertTrue(transcript.err().startsWith("error: a devnet has 7 to 64 nodes"), transcript.err());
    }

    @Test
    void aLongDevnetSessionIsRefusedOnlyForOtherReasons() throws IOException {
        String taken = Files.createFile(temporary.resolve("file")).toString();
        for (String machines : List.of("process", "qemu")) {
            assertEquals(3, run("devnet", "--seconds", "7200", "--machines", machines, "--data", taken));
            assertTrue(transcript.err().contains(taken), transcript.err());
            assertEquals(machines.equals("process"), transcript.err().contains("ends after 3500 s"), transcript.err());
        }
        assertEquals(3, run("devnet", "--seconds", "-1"));
        assertTrue(transcript.err().contains("--seconds cannot be negative"), transcript.err());
    }

    @Test
    void anIdentityThatWasPreparedInClearIsSealedWithItsNode() throws IOException {
        Path folder = temporary.resolve("node");
        String passphrase =
                Files.writeString(temporary.resolve("passphrase"), "secret").toString();
        String peer = new NodeFolder(folder).prepare(null, new SecureRandom()).toHex();

        assertEquals(0, node("init", folder, "--passphrase-file", passphrase), transcript.err());

        assertTrue(transcript.out().contains("peer: " + peer), transcript.out());
        assertTrue(new NodeFolder(folder).isSealed());
    }

    @Test
    void aNodeWhoseMakingWasCutOffIsNoneAndIsMadeAgainWithItsIdentity() throws IOException {
        Path folder = temporary.resolve("node");
        String peer = new NodeFolder(folder)
                .create(new NetworkKey(new byte[NetworkKey.BYTES]), null, new SecureRandom())
                .peerId()
                .toHex();
        Files.createFile(folder.resolve("chain"));

        assertEquals(3, node("start", folder));
        assertTrue(transcript.err().contains("run it again"), transcript.err());
        assertEquals(0, node("init", folder), transcript.err());
        assertTrue(transcript.out().contains("peer: " + peer), transcript.out());
    }

    @Test
    void aNodeThatHasLostItsChainIsNotTakenForOneThatWasCutOff() throws IOException {
        Path folder = made("node");
        Files.delete(folder.resolve("chain"));

        assertEquals(3, node("init", folder));
        assertTrue(transcript.err().contains("the folder is not empty"), transcript.err());
    }

    @Test
    void nothingIsSealedWithAnEmptyPassphrase() throws IOException {
        String empty =
                Files.writeString(temporary.resolve("passphrase"), "\nsecret\n").toString();
        assertEquals(3, node("init", temporary.resolve("sealed"), "--passphrase-file", empty));
        assertTrue(transcript.err().contains("its first line is empty"), transcript.err());
        Path backup = temporary.resolve("backup");
        assertEquals(3, node("backup", made("node"), backup.toString(), "--seal-file", empty));
        assertFalse(Files.exists(backup));
    }

    @Test
    void aPassphraseIsTheSameHoweverItsFileWasSaved() throws IOException {
        Path file = temporary.resolve("passphrase");
        assertArrayEquals(
                "größe".toCharArray(), NodeIdentityOptions.firstLine(Files.writeString(file, "\uFEFFgröße\r\n")));
        Files.writeString(file, "größe", StandardCharsets.UTF_16);
        assertEquals(3, node("init", temporary.resolve("sealed"), "--passphrase-file", file.toString()));
        assertTrue(transcript.err().contains("not UTF-8 text"), transcript.err());
    }

    @Test
    void aRecordingWithoutInputsIsNotCalledIdentical() throws Exception {
        Path folder = made("node");
        Thread thread = started(folder, new ArrayList<>());
        node("stop", folder);
        thread.join();
        Files.delete(new NodeFolder(folder).recording());
        FileJournal.open(new NodeFolder(folder).recording()).close();
        assertEquals(2, node("replay", folder), transcript.out());
    }

    @Test
    void theFolderOfImagesMayBeNamedBeforeTheirCommand() throws IOException {
        Path folder = made("node");
        String part = Files.writeString(temporary.resolve("part"), "x").toString();
        assertEquals(0, run("machine", "image", "--data", folder.toString(), "list"), transcript.err());
        assertEquals(
                0,
                run(
                        "machine",
                        "image",
                        "--data",
                        folder.toString(),
                        "add",
                        "own",
                        "--kernel",
                        part,
                        "--initramfs",
                        part),
                transcript.err());
        assertTrue(Files.exists(folder.resolve("images/own.json")));
    }
}
