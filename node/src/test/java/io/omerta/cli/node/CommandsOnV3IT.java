package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs each command of {@code omerta node} on protocol v3, and reads each metric. A new one fails here until it has a call. */
@Timeout(900)
class CommandsOnV3IT {
    private static final JsonMapper JSON = new JsonMapper();

    /** These depend on the ledger in each option, so each option needs a call. */
    private static final List<String> ABOUT_MONEY = List.of("wallet", "pay", "supply", "witnesses", "history");

    private final Set<String> called = new TreeSet<>();

    @TempDir
    private Path temporary;

    private LocalNetwork network;
    private int httpPort;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void everyCommandAndMetricWorks() throws Exception {
        found();
        lookAround();
        pay();
        rent();
        readTheWallet();
        raiseTheGrant();
        changeTheWitnesses();
        readMetricsAndThePage();
        maintain();
        changeTheMembers();

        Set<String> missing = new TreeSet<>();
        CommandLine group = NodeCommand.commandLine(Transcript.ofFiles().terminal());
        group.getSubcommands().forEach((name, command) -> {
            missing.add(name);
            if (ABOUT_MONEY.contains(name)) {
                command.getCommandSpec().options().forEach(option -> missing.add(name + " " + option.longestName()));
            }
        });
        missing.removeAll(called);
        missing.removeIf(call -> call.matches(".* --(data|help)"));
        assertEquals(Set.of(), missing, "never called on protocol v3");
    }

    @Test
    void aPaymentThatWaitsForMoneyIsNotCalledPaid() throws Exception {
        String backup = temporary.resolve("bob.backup").toString();
        network.create("ann", "create", "--grant", "100");
        network.start("ann");
        network.join("bob", "ann");
        run("ann", "admit", network.key("bob")).succeeded();
        network.await("the grant", () -> network.credits("bob", "free").equals("100"));
        run("bob", "backup", backup).succeeded();
        run("bob", "pay", network.key("ann"), "80").succeeded();
        network.await("a firm payment", () -> network.credits("ann", "firm").equals("180"));
        network.close();
        Files.move(network.folder("bob").root(), temporary.resolve("lost"));
        run("bob", "restore", backup).succeeded();
        network.configure("bob", "{kind: process}");
        network.start("bob");
        String[] pay = {"pay", network.key("ann"), "50", "--id", "rent"};
        run("bob", pay).succeeded();
        network.start("ann");
        network.await("the debt", () -> network.warnings("bob").contains("in debt"));

        LocalNetwork.Result waiting = run("bob", pay);

        assertEquals(
                new LocalNetwork.Result(
                        2,
                        "not paid yet: this payment is signed, but this node lacks the money for it, and it counts as"
                                + " soon as enough has come in; do not pay again\n",
                        ""),
                waiting);
        LocalNetwork.Result asJson = run("bob", "pay", network.key("ann"), "50", "--id", "rent", "--json");
        JsonNode answer = JSON.readTree(asJson.out());
        assertEquals("2 waiting", asJson.status() + " " + answer.path("state").asText());
        assertTrue(run("bob", "tx", answer.path("session").asText()).succeeded().contains("WAITING"));

        run("ann", "pay", network.key("bob"), "40").succeeded();
        network.await("the debt is paid", () -> run("bob", pay).status() == 0);
        assertEquals("9.998", network.credits("bob", "free"));
    }

    private void found() throws Exception {
        run("ann", "create", "--grant", "100").succeeded();
        network.configure("ann", "{kind: process}");
        network.start("ann");
        run("bob", "identity").succeeded();
        for (String member : List.of("bob", "lab", "eve")) {
            run(member, "join", network.invite("ann")).succeeded();
            network.configure(member, "{kind: process, price: 36}");
            if (member.equals("lab")) {
                serveHttp(member);
            } else if (member.equals("eve")) {
                Files.writeString(
                        network.folder(member).config(), "recording: {enabled: true}\n", StandardOpenOption.APPEND);
            }
            network.start(member);
            run("ann", "name", network.key(member) + "=" + member).succeeded();
        }
        run("bob", "pay", network.key("ann"), "1").refused("can spend 0 credits", "omerta node admit");
        run("ann", "admit", "bob", "lab", "eve").succeeded();
        for (String member : List.of("bob", "lab", "eve")) {
            network.await("the grant", () -> network.credits(member, "firm").equals("100"));
        }
    }

    private void serveHttp(String member) throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            httpPort = free.getLocalPort();
        }
        Path config = network.folder(member).config();
        Files.writeString(
                config,
                Files.readString(config)
                        .replace(
                                "http: off",
                                "http: \"127.0.0.1:" + httpPort + "\", status_page: true, money_metrics: true"));
    }

    private void lookAround() throws Exception {
        network.await(
                "a quiet ledger",
                () -> json("bob", "status").path("ledger").asText().equals("no known gaps"));
        JsonNode status = json("bob", "status");
        assertEquals(
                "100 credits; this node has received 100", status.path("grant").asText());
        assertEquals(4, status.path("witnesses").asText().split(", ", -1).length, status.toString());
        assertEquals(0, status.path("warnings").size() + status.path("notes").size(), status.toString());
        assertEquals(3, json("ann", "peers").path("peers").size());
        assertEquals(4, json("ann", "members").path("members").size());
        for (String command : List.of("nat", "relay", "chain", "invite", "reload", "machines", "pause", "resume")) {
            run("ann", command).succeeded();
        }
        run("ann", "ping", "bob").succeeded();
        run("ann", "connect", "127.0.0.1:" + network.running("bob").port()).succeeded();
    }

    private void pay() throws Exception {
        assertEquals(
                "paid: lab can spend it now\n", run("ann", "pay", "lab", "20").succeeded());
        network.stop("eve");
        JsonNode first = json("ann", "pay", "eve", "7.5", "--id", "invoice 7");
        network.stop("ann");
        run("ann", "pay", "eve", "7.5", "--id", "invoice 7").refused("no node runs here");
        network.start("ann");

        JsonNode again = json("ann", "pay", "eve", "7.5", "--id", "invoice 7");

        assertEquals(first.path("statement"), again.path("statement"));
        assertTrue(again.path("paid_before").asBoolean()
                && !first.path("paid_before").asBoolean(true));
        assertTrue(run("ann", "tx", first.path("session").asText()).succeeded().contains("PAID"));
        run("ann", "pay", "eve", "8", "--id", "invoice 7").refused("belongs to the payment of 7.5 credits");
        run("ann", "pay", "eve", "72.498").refused("can spend 72.487 credits", "keeps 0.011 for fees");
        run("ann", "pay", "eve", "0").refused("0 credits");
        assertEquals("72.498", network.credits("ann", "free"));
        network.start("eve");
        network.await(
                "the absent payee's money", () -> network.credits("eve", "free").equals("107.5"));
    }

    private void rent() throws Exception {
        SessionRental rental = SessionRental.begin(network.running("bob"), network.id("lab"));
        network.await("a receipt", () -> micros("lab", "incoming") > 0 && micros("bob", "spent") > 0);
        JsonNode renting = json("bob", "wallet");
        assertEquals("goes on", renting.at("/payments/0/state").asText());
        assertFalse(renting.at("/payments/0/locked_until").asText().isEmpty());
        assertTrue(micros("bob", "locked") > 0);
        assertTrue(run("bob", "history").succeeded().contains("an open lock of "));
        rental.stop();
        network.await("the closing", () -> micros("lab", "earned") > 0 && micros("bob", "locked") == 0);
    }

    private void readTheWallet() throws Exception {
        network.pass(Duration.ofMinutes(10));
        network.passUntil("firm income", () -> micros("lab", "firm") == micros("lab", "free"));
        JsonNode wallet = json("lab", "wallet");
        long earned = micros("lab", "earned");
        assertEquals(micros("bob", "spent"), earned);
        assertEquals(120_000_000 + earned, micros("lab", "free"));
        assertEquals(
                "100 20",
                wallet.path("grant_credits").asText() + " "
                        + wallet.path("gifts_received_credits").asText());
        assertEquals(earned / 35e6, wallet.path("hours_lent").asDouble(), 0.011);
        assertEquals("0 27.5", network.credits("ann", "spent") + " " + network.credits("ann", "gifts_given"));

        assertEquals(
                "3",
                json("lab", "trust", network.key("bob") + "=3")
                        .path("trusted_for_credits")
                        .asText());
        assertTrue(json("lab", "wallet").path("trust").toString().contains("\"trusted_for_credits\":\"3\""));

        String statement = run("ann", "history", "lab").succeeded();
        assertTrue(statement.endsWith("balance: " + network.credits("lab", "free") + "\n"), statement);
        assertTrue(statement.contains(" an hour"), statement);
        run("ann", "history", "nobody").refused("no account of \"nobody\"");
        assertEquals(
                micros("lab", "free"),
                network.checkedHistory("ann")
                        .at("/firm/balances/" + network.key("lab"))
                        .asLong(),
                statement);
        called.add("history --json");
    }

    private void raiseTheGrant() {
        run("ann", "migrate", "--settle", "bob=1").refused("nothing to move");
        run("ann", "supply", "--grant", "99").refused("can only rise");
        run("bob", "supply", "--grant", "110").refused("only the steward");

        JsonNode raised = json("ann", "supply", "--grant", "110");

        assertEquals(
                "440 0",
                raised.path("granted_credits").asText() + " "
                        + raised.path("owed_credits").asText());
        assertEquals("held", run("bob", "supply", "--audit", network.key("ann")).field("verdict"));
    }

    private void changeTheWitnesses() throws Exception {
        run("bob", "witnesses", network.key("lab")).refused("only the steward");
        run("ann", "witnesses", "--replace", network.key("ann")).refused("always a witness");
        run("ann", "witnesses", "--force").refused("--force is not needed");
        assertTrue(json("ann", "witnesses").path("unsealed_slots").asInt() > 0);

        JsonNode alone = json("ann", "witnesses", "--replace", "eve");

        assertEquals(1, alone.path("witnesses").size(), "three would need unanimity");
        assertEquals(0, alone.path("unsealed_slots").asInt(-1), "it seals first");
        assertTrue(run("ann", "witnesses", "bob").field("warning").contains("each must testify"));
        run("ann", "witnesses", "bob", "lab", "eve").succeeded();
        network.await(
                "the list spreads",
                () -> json("lab", "witnesses").path("witnesses").size() == 4);
    }

    private void readMetricsAndThePage() throws IOException {
        Set<String> missing = metricsIn(Files.readString(Path.of("../docs", "operations.md")));
        String metrics = get("metrics");
        assertTrue(missing.containsAll(metricsIn(metrics)), metrics);
        missing.removeAll(metricsIn(metrics));
        // Most counters without a count are not served, and there is no reserve.
        missing.removeIf(
                name -> name.matches("omerta_(reserve_.*|(?!statement_).*(refusals|rejections|dropped)_total)"));
        assertEquals(Set.of(), missing);
        assertFalse(
                Pattern.compile("invariant_broken\\{\\S* 1").matcher(metrics).find(), metrics);
        assertTrue(metrics.contains("omerta_statement_refusals_total{reason=\"foreign\"} 0.0"), metrics);
        assertEquals("ok\nok\n", get("healthz") + get("readyz").replace("ready", "ok"));
        String page = get("");
        assertTrue(
                page.contains("Hours lent") && page.contains("<td>" + network.credits("lab", "earned") + "</td>"),
                page);
        assertTrue(page.contains(" an hour") && !page.contains("Reserve"), page);
    }

    private static Set<String> metricsIn(String text) {
        return new TreeSet<>(Pattern.compile("(?<!# (HELP|TYPE) )omerta_[a-z_]+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList());
    }

    private String get(String path) throws IOException {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + httpPort + "/" + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void maintain() throws Exception {
        String backup = temporary.resolve("eve.backup").toString();
        String free = network.credits("eve", "free");
        network.stop("eve");
        assertEquals(free, run("eve", "history").field("balance"));
        for (String command : List.of("repair", "replay", "doctor")) {
            run("eve", command).succeeded();
        }
        run("eve", "backup", backup).succeeded();
        Files.move(network.folder("eve").root(), temporary.resolve("lost"));
        run("eve", "restore", backup).succeeded();
        network.configure("eve", "{kind: process}");
        network.spawn(
                "eve",
                LocalNetwork.java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        Omerta.class.getName(),
                        "node",
                        "start",
                        "--data",
                        network.folder("eve").root().toString()));
        called.add("start");

        assertEquals(free, network.credits("eve", "free"));
    }

    private void changeTheMembers() throws Exception {
        run("ann", "expel", "eve").succeeded();
        run("eve", "stop").succeeded();
        network.stop("eve");
        network.await(
                "eve is gone",
                () -> json("ann", "status").path("peers_connected").asInt() == 2);
        run("ann", "pay", "eve", "1").refused("nothing was paid", "expelled");
        network.await("the handover", () -> run("ann", "handover", "bob").status() == 0);
        network.await(
                "bob is the steward",
                () -> json("bob", "status").path("steward").asText().equals("this node"));
        run("lab", "rekey", "--force").succeeded();
        run("fresh", "init").succeeded();
    }

    private long micros(String name, String field) {
        return Amount.micros(network.credits(name, field));
    }

    private LocalNetwork.Result run(String name, String... words) {
        called.add(words[0]);
        Stream.of(words).forEach(word -> called.add(words[0] + " " + word));
        return network.run(name, words);
    }

    private JsonNode json(String name, String... words) {
        LocalNetwork.Result result =
                run(name, Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new));
        assertTrue(result.status() == 0 || result.status() == 2, result.err());
        try {
            return JSON.readTree(result.out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
