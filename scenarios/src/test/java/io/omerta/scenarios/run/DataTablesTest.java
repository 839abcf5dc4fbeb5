package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static io.omerta.scenarios.run.DataRuns.value;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.RecordedChurn;
import io.omerta.sim.network.measured.SessionTable.Session;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables of delays, hosts, links and churn give the right values, or a message that names the cause. */
class DataTablesTest {
    private static final String MATRIX = "ms,oslo,lima,pune / oslo,0,30,50 / lima,30,0,70 / pune,50,70,0";
    private static final String HOSTS = network("hosts: t.csv");
    private static final String LINKS = network("") + ", overlay: {type: file, path: t.csv}";

    private DataRuns data;

    @BeforeEach
    void open(@TempDir Path folder) {
        data = new DataRuns(folder);
        data.write("d.csv", MATRIX);
    }

    private static String network(String keys) {
        return "preset: {delays: d.csv, measured: one-way, " + keys + "}, nodes: measured";
    }

    private static String churn(String keys) {
        return "faults=[{type: recorded-churn, at: 0 s, nodes: all, file: t.csv, " + keys + "}]";
    }

    /** Ways to save a table that must not change its meaning. */
    private static List<String> savedForms(String table) {
        String text = table.replace(" / ", "\n");
        String header = text.lines().findFirst().orElseThrow();
        String body = text.substring(header.length());
        String reversed = text.lines()
                .map(line -> {
                    List<String> fields = Arrays.asList(line.split(",", -1));
                    Collections.reverse(fields);
                    return String.join(",", fields);
                })
                .collect(Collectors.joining("\n"));
        List<String> layouts = List.of(
                text,
                reversed,
                "Survey of March\n\nexported,2024-03-01\n" + text,
                "Survey,,\n,,\n" + text,
                "# a comment\n" + text,
                "# " + text,
                header.toUpperCase(Locale.ROOT) + body,
                header + "\n---,---,---" + body,
                text + "\n" + header,
                text.replace("\n", "\n,,\n \n"),
                text.replaceAll("(?m)$", ","),
                text.replaceAll("(?m)^", ","),
                text.replace(",", " , "),
                text.replaceAll("[^,\n]+", "\"$0\""),
                header + ",remark" + body.replaceAll("(?m)(?<=.)$", ",seen"));
        return layouts.stream()
                .flatMap(each -> Stream.of(
                        each,
                        "\uFEFF" + each.replace(',', ';').replace('.', ',').replace("\n", "\r\n"),
                        each.replace(',', '\t'),
                        each.replace(',', '|')))
                .toList();
    }

    private void assertAllFormsAgree(String file, String table, Supplier<Object> read) {
        data.write(file, table);
        Object expected = read.get();
        for (String form : savedForms(table)) {
            data.write(file, form);
            assertEquals(expected, assertDoesNotThrow(read::get, form), form);
        }
    }

    @Test
    void everyKindOfTableMeansTheSameHoweverItIsSaved() {
        assertAllFormsAgree(
                "t.csv",
                "host,upload_mbps,loss % / lima,2.5,0.5 / pune,40,1",
                () -> data.load(HOSTS).subject());
        assertAllFormsAgree(
                "t.csv",
                "source,target,since / lima,pune,2019 / oslo,pune,2021",
                () -> data.load(LINKS).subject());
        assertAllFormsAgree("t.csv", "host,start_s,duration_s / lima,1.5,20 / pune,4,30", () -> sessions(""));
        assertAllFormsAgree(
                "d.csv", "host_" + MATRIX, () -> data.load(network("")).subject());
        assertAllFormsAgree(
                "d.csv",
                "from,to,delay_us / a,b,20.5 / a,c,40 / b,c,61",
                () -> data.load(network("")).subject());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            src,dst,min,avg,max / a,b,3,7,9 ! unit: ms ! 7
            src,dst,min,avg,max / a,b,3,7,9 ! unit: ms, columns: {delay: max} ! 9
            src,dst,length_km,meanLatencyMs / a,b,900,7 ! `` ! 7
            from,to,Latency (µs) / a,b,7000 ! `` ! 7
            from,to,delay / a,b,7000 us ! `` ! 7
            from,to,latency / a,b,0.21 ! unit: s ! 210
            from,to,latency_ms_us / a,b,210 ! unit: ms ! 210
            from,to,"RTT ms (60 s average)" / a,b,210 ! unit: ms, columns: {delay: RTT ms (60 s average)} ! 210
            delay_us,a,b / a,0,7000 / b,7000,0 ! `` ! 7
            from,to,Latency US / a,b,35 ! unit: ms ! 35
            from,to,delay_us_west / a,b,35 ! unit: ms, columns: {delay: delay_us_west} ! 35
            from,to,wire (us) / a,b,7000 ! columns: {delay: wire} ! 7
            airport/to (ms),a,b / a,0,7 / b,7,0 ! `` ! 7
            mapping (ms),a,b / a,0,7 / b,7,0 ! `` ! 7
            from,to,p99_us / a,b,7000 ! columns: {delay: p99} ! 7
            FROM,TO,ONE_WAY_DELAY_US / a,b,7000 ! `` ! 7
            von;nach;Laufzeit / a;b;1.250 ! unit: ms, decimal: comma, columns: {from: von, to: nach, delay: Laufzeit} ! 1250
            from;to;delay_ms / a;b;1,250 / b;a;1,5 ! `` ! 1.25
            from,to,delay_ms / a,b,"1,330.25" ! `` ! 1330.25
            from;to;delay_ms / a;b;1.330,25 ! `` ! 1330.25
            n,x,y,t / 1,a,b,7 ! unit: ms, columns: {from: x, to: "y", delay: t} ! 7
            a,b,1 / a,b,1 / a,b,NA / a,b,10 ! unit: ms, repeated: mean ! 4
            a,b,9 / a,b,1 / a,b,2 ! unit: ms, repeated: median ! 2
            a,b,-1 / a,c,3 / c,d,4 / d,b,5 ! unit: ms, gaps: detour ! 12
            a,b,0 / a,c,3 / c,b,5 ! unit: ms, gaps: mean ! 4
            z,a,9 / a,b,2 / a,c,3 / b,c,4 ! unit: ms, gaps: drop ! 2
            """)
    void delaysComeFromTheRightColumnInTheRightUnit(String table, String keys, double millis) {
        data.write("d.csv", table);
        assertEquals(
                millis,
                data.load(network(keys))
                        .mesh()
                        .network()
                        .preset()
                        .meanDelayMillis()
                        .get(0)
                        .get(1),
                1e-9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            from,to,km / a,b,900 ! `` ! line 1 ... "km" ... columns: {delay: NAME}
            from,to,km / a,b,900 ! columns: {delay: km} ! not a unit of delay
            from,to,min,max / a,b,1,2 ! `` ! columns: {delay: NAME}
            from,to,rtt_v4,rtt_v6 / a,b,1,2 ! `` ! "rtt_v4", "rtt_v6" ... columns
            from,to,avg / a,b,1 ! columns: {delay: agv} ! did you mean "avg"
            from,to,delay,latency / a,b,1,2 ! unit: ms ! "delay", "latency" ... columns: {delay: NAME}
            from,to,latency / a,b,0.21 ! `` ! line 2 ... has no unit ... unit: ms
            a,b,0.21 ! `` ! has no unit ... unit: ms
            ,a,b / a,0,7 / b,7,0 ! `` ! has no unit ... unit: ms
            from,to,latency_ms_us / a,b,210 ! `` ! "latency_ms_us" has no unit ... exactly one ... unit: ms
            from,to,"RTT ms (60 s average)" / a,b,210 ! `` ! the header is "from", "to", "RTT ms (60 s average)" ... columns: {delay: NAME}, and unit
            from,to,"RTT (60 s average)" / a,b,210 ! columns: {delay: RTT (60 s average)} ! has no unit
            from,to,rtt_min / a,b,210 ! columns: {delay: rtt_min} ! has no unit
            from,to,rtt_ms / a,b,1 ! `` ! "rtt_ms" contradicts measured: one-way
            rtt_us,a,b / a,0,7000 / b,7000,0 ! `` ! the corner "rtt_us" contradicts measured: one-way
            Ping (ms),a,b / a,0,9 / b,9,0 ! `` ! the corner "Ping (ms)" contradicts measured: one-way
            from,to,Latency US / a,b,35 ! `` ! "Latency US" has no unit ... unit: ms
            from,to,Latency (US) / a,b,35 ! `` ! has no unit ... unit: ms
            from,to,us_latency / a,b,35 ! `` ! has no unit ... unit: ms
            from,to,latency_to_us / a,b,35 ! columns: {delay: latency_to_us} ! has no unit
            from,to,delay_eu_us / a,b,35 ! columns: {delay: delay_eu_us} ! has no unit
            US,a,b / a,0,35 / b,35,0 ! `` ! has no unit ... unit: ms
            us-west,a,b / a,0,35 / b,35,0 ! `` ! has no unit ... unit: ms
            Anna's delays,a,b / a,0,35 / b,35,0 ! `` ! has no unit ... unit: ms
            from,to,delay_ms / a,b,5 / %c,b,4 ! `` ! line 3 ... a comment or data ... a blank after the %
            von;nach;Laufzeit / a;b;1 ! unit: ms ! header or data ... columns: {from: "von", to: "nach", delay: "Laufzeit"}
            a,b,5,20 / a,c,5,40 ! unit: ms ! no header ... columns: {from: NAME, to: NAME}
            from,to,delay_us / a,b,1 ! unit: ms ! is in us, but the scenario says ms
            Delays in microseconds / from,to,delay / a,b,1 ! `` ! line 3 ... set the key unit
            from,to,delay (ticks) / a,b,1 ! columns: {delay: delay (ticks)} ! has no unit
            from;to;delay / a;b;1,250 ! `` ! "1,250" ... decimal: comma
            from,to,delay / a,b,1,5 ! `` ! line 2: "5" is beyond
            São Paulo,b,1 / sao-paulo,c,1 ! `` ! line 2: a host is spelt in two ways
            a,b,1 / a,b,2 ! unit: ms ! repeated: mean
            a,b,1 / c,d,2 ! unit: ms, gaps: detour ! gaps: drop
            1,2,30 / 1,3,40 / 2,3,50 ! `` ! a list of three pairs
            """)
    void ambiguousDelaysAreRefusedWithTheKeyThatSettlesThem(String table, String keys, String message) {
        data.write("d.csv", table);
        data.assertRefused(message, network(keys));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            host,upload / lima,20 ! t.csv:2 ... "20" ... rate_unit
            host,loss / lima,0.5 ! t.csv:2 ... has no unit ... loss_unit: percent
            host,loss (fraction) / lima,5 ! t.csv:2 ... out of range
            host,peer,upload / lima,pune,1 Mbit/s ! "host", "peer" ... host_columns: {host: NAME}
            city,upload / lima,1 Mbit/s ! "city", "upload" ... host_columns: {host: "city"
            host,upload,max_download / lima,1 Mbit/s,2 Mbit/s ! "max_download" may hold it ... host_columns: {download: none}
            host,loss / Lima,0.1 ! "Lima" and "lima"
            host,loss / lina,0.1 ! did you mean "lima"
            host,upload,packets dropped / lima,1 Mbit/s,4 % ! "packets dropped" may hold it ... host_columns: {loss: NAME}
            host,loss,rate / lima,4 %,1 Mbit/s ! "rate" may hold it ... host_columns: {bandwidth: NAME}
            """)
    void wrongHostsAreRefused(String table, String message) {
        data.write("t.csv", table);
        data.assertRefused(message, HOSTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from,to,rtt_ms / #1,b,20 / b,c,40",
                "from;to;rtt_ms / b;c;40 / #N/A;b;20",
                "from to rtt_ms / b c 40 / #1 b 20"
            })
    void aRowThatBeginsLikeACommentIsRefused(String table) {
        data.write("d.csv", table);
        data.assertRefused("a comment or data ... a blank after the # ... in quotes", network(""));
    }

    @Test
    void aQuotedNameMayBeginLikeAComment() {
        data.write("d.csv", "#delays / from,to,delay_ms / \"#1\",b,20 / # a,b,30 / #measured twice");

        assertSays("1 row ... 2 hosts", RunSetup.lines(data.run(network(""))));
    }

    @Test
    void theScenarioNamesTheColumnsOfHostsAndTheUnitOfLoss() {
        data.write("t.csv", "host,upload_mbps,loss % / lima,2.5,0.5");
        Object expected = data.load(HOSTS).subject();
        data.write("t.csv", "city,out,max_download,loss / lima,2.5,9,0.5");

        assertEquals(
                expected,
                data.load(
                                network(
                                        "hosts: t.csv, rate_unit: Mbit/s, loss_unit: percent, host_columns: {host: city, upload: out, download: none}"))
                        .subject());
    }

    @Test
    void lossStaysWithItsHostWhateverTheShares() {
        data.write("t.csv", "host,loss / pune,40 %");
        assertEquals(
                0,
                value(
                        data.run(
                                HOSTS,
                                "network.preset.local_delay=1 ms",
                                "network.nodes=20",
                                "network.regions={oslo: 0.5, lima: 0.5}"),
                        "network.drop_rate"));
        assertEquals(
                0.4,
                value(
                        data.run(
                                HOSTS,
                                "network.preset.local_delay=1 ms",
                                "network.nodes=20",
                                "network.regions={pune: 1}"),
                        "network.drop_rate"),
                0.04);
    }

    @Test
    void theDelayWithinAHostIsGivenOrWarnedOf() {
        String[] together = {"network.nodes=4", "network.regions={oslo: 1}"};
        RunResult given = data.run(network("local_delay: 2 ms"), together);

        assertEquals(2, value(given, "network.delay_mean"), 0.01);
        assertEquals(List.of(), given.warnings());
        data.assertRefused("\"oslo\" ... local_delay", network(""), together);
    }

    @Test
    void aRunSaysHowItsFilesWereRead() {
        data.write("d.csv", "Survey / from,to,min,avg (ms),loss / a,b,1,2,0.1 / b,a,,,1");
        data.write("t.csv", "host,download,uplod / a,1 MB/s,3");
        RunResult result = data.run(HOSTS);

        assertSays(
                "1 title row skipped ... delay from \"avg (ms)\" (ms) ... 1 row without a delay dropped ... not used: \"min\", \"loss\" ... 1 of 2 hosts matched ... (MB/s)",
                RunSetup.lines(result));
        assertSays("d.csv: \"loss\" has no effect ... t.csv: \"uplod\" has no effect", result.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            from,to,delay_ms / 2,0,90 / 2,1,90 / 0,1,6 ! 0 1
            from,to,delay_ms / c,a,90 / c,b,90 / a,b,6 ! from,to / a,b
            from,to,delay_ms / c,a,90 / c,b,90 / a,b,6 ! graph [ node [ id 0 label "a" ] node [ id 1 label "b" ] edge [ source 0 target 1 ] ]
            """)
    void linksMatchHostsByName(String delays, String links) {
        data.write("d.csv", delays);
        data.write("t.csv", links);
        assertEquals(6, value(data.run(LINKS, "workload.targets=overlay"), "network.delay_mean"), 0.01);
    }

    private List<List<Session>> sessions(String keys) {
        return ((RecordedChurn)
                        data.load(network(""), churn(keys)).mesh().faults().get(0))
                .hosts();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            h 2 0 60 120 180 ! unit: s
            duration,peer_id,start / 60,h,0 / 60,h,120 ! unit: s
            host,start (min),end (min) / h,2,3 / h,0,1 ! ``
            h,1650000000,1650000060 / h,1650000120,1650000180 ! unit: s
            h,1650000000000,1650000060000 / h,1650000120000,1650000180000 ! unit: ms
            host,joined,left / h,2024-03-01T12:00:00Z,2024-03-01T13:01:00+01:00 / h,2024-03-01 12:02Z,2024-03-01 12:03Z ! ``
            h,500,560 / h,620,680 ! unit: s, origin: first
            h,1,2 / h,400,560 / h,620,680 ! unit: s, origin: 500 s
            h,0,60 / h,120,60 ! unit: s, columns: {duration: column 3}
            """)
    void sessionsMayBeRelativeUnixOrIso(String table, String keys) {
        data.write("t.csv", table);
        long minute = VirtualTime.MINUTE;
        assertEquals(List.of(List.of(new Session(0, minute), new Session(2 * minute, 3 * minute))), sessions(keys));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            h,900,950 / g,500,560 ! t.csv:2: the trace lies outside the run ... origin: first
            h,1650000000000,1650000060000 ! t.csv:1 ... unit: ms
            host,start,end / h,01/02/2024,02/02/2024 ! t.csv:2: "01/02/2024" is not a time
            h,7,10,20 ! columns: {host: NAME
            host,time,event,start,end / h,1,join,0,9 ! sessions or events
            OSLO,0,10 ! spelt in two ways
            """)
    void unusableTracesAreRefused(String table, String message) {
        data.write("t.csv", table);
        data.assertRefused(message, network(""), churn("unit: s"));
    }

    @Test
    void theTimesOfATraceNeedAUnit() {
        data.write("t.csv", "host,start,end / h,0,60");
        data.assertRefused("t.csv:2 ... has no unit ... unit: s", network(""), churn(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"measured", "3"})
    void churnFollowsTheNamesOfHosts(String nodes) {
        data.write("t.csv", "pune,0,0.001 / oslo,0,100 / kyiv,0,100");
        RunResult result = data.run(network(""), churn("unit: s"), "network.nodes=" + nodes);

        assertEquals(30, value(result, "network.delay_mean"), 0.01);
        assertSays("no node follows: \"kyiv\"", result.warnings());
        assertSays("which stay up ... faults[0].nodes", Runs.unmet(result));
    }

    @Test
    void aTraceThatIsReusedIsWarnedOfAndOneThatIsTooShortIsInconclusive() {
        data.write("t.csv", "h,0,50");
        RunResult result = data.run(network(""), churn("unit: s"));

        assertSays("3 nodes follow 1 host", result.warnings());
        assertSays("ends after 50", Runs.unmet(result));
    }

    @Test
    void damagedFilesAreReadOrRefusedButNeverCrash() {
        List<String> samples = List.of(
                MATRIX,
                "from,to,delay_ms / oslo,lima,2 / lima,pune,3 / oslo,pune,4",
                "host,upload,loss / oslo,1 Mbit/s,1 %",
                "host,start,end / oslo,2024-01-01T00:00Z,2024-01-02T00:00Z",
                "h 2 0 1 2 3 / g 1 0 4",
                "0,1 / 1,0",
                "1|2|-1 / 2|3|0",
                "1 @a (1) -> <2> =x r0",
                "graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 latency \"1 ms\" ] ]",
                "<graphml><graph><node id='a'/><node id='b'/><edge source='a' target='b'/></graph></graphml>");
        List<String> pieces = List.of(
                "", "", ",", ";", "\n", "\"", " ", "-", "0", "1e999", "[", "]", "<", "#", "%", "|", "oslo", ".");
        List<Supplier<Scenario>> readers = List.of(
                () -> data.load(network("gaps: drop").replace("d.csv", "t.csv")),
                () -> data.load(HOSTS),
                () -> data.load(LINKS),
                () -> data.load(network(""), churn("unit: s")),
                () -> data.load("preset: {topology: t.csv, edge_delay: 1 ms, component: largest}, nodes: 2"));
        Random random = new Random(1);
        int read = 0;
        for (int round = 0; round < Integer.getInteger("omerta.damaged.files", 200); round++) {
            StringBuilder text =
                    new StringBuilder(samples.get(round % samples.size()).replace(" / ", "\n"));
            for (int change = random.nextInt(3); change >= 0; change--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(6), pieces.get(random.nextInt(pieces.size())));
            }
            data.write("t.csv", text.toString());
            for (Supplier<Scenario> reader : readers) {
                try {
                    reader.get();
                    read++;
                } catch (InvalidInputException e) {
                    assertSays(
                            "t.csv",
                            String.valueOf(e.getMessage()).lines().findFirst().orElseThrow());
                }
            }
        }
        assertTrue(read > 20, "too few files were still readable to test anything");
    }
}
