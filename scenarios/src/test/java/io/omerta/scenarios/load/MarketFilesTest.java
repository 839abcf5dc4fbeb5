package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.economics.market.HostRecord;
import io.omerta.sim.economics.market.MachineCatalogue;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.economics.market.TaskValueTable;
import io.omerta.sim.economics.market.book.ComputeMarketStudy;
import io.omerta.sim.schema.NamedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class MarketFilesTest {
    private static final String MACHINES =
            """
            name: mine
            title: Mine
            source: invented
            date: today
            licence: none
            classes:
              - key: one
                name: One
                price: 10 mcr
                datacentre: {capital: 5 mcr, used: 1 mcr, idle: 0 ucr}
                home: 1 mcr
                demand_share: 1
                home_share: 1
            """;

    @TestFactory
    Stream<DynamicTest> everyShippedFileCanBeNamed() {
        return Stream.of(
                        named("machines", MachineCatalogue.FILE),
                        named("hosts", HostRecord.FILE),
                        named("tasks", TaskValueTable.FILE))
                .flatMap(List::stream)
                .map(setting -> DynamicTest.dynamicTest(setting, () -> {
                    Scenario scenario = load(Path.of(""), setting);
                    assertTrue(scenario.inputs().size() >= 4, "files are not among the inputs: " + scenario.inputs());
                }));
    }

    private static List<String> named(String key, NamedFile<?> files) {
        return files.shipped().stream().map(name -> key + ": " + name).toList();
    }

    private static Scenario load(Path directory, String setting) {
        return ScenarioLoader.loadText(
                "test.yaml",
                "schema_version: 1\neconomy: {type: compute-market, " + setting + "}\n",
                directory,
                List.of());
    }

    private static String refusal(Path directory, String setting) {
        return String.valueOf(assertThrows(InvalidInputException.class, () -> load(directory, setting))
                .getMessage());
    }

    @Test
    void aFileOfOnesOwnTakesThePlaceOfAShippedOne(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), MACHINES);
        Subject.Economy economy =
                (Subject.Economy) load(directory, "machines: mine.yaml").subject();
        List<MachineClass> machines = ((ComputeMarketStudy) economy.study()).machines();
        assertEquals(10_000, machines.get(0).priceMicros());
        assertEquals(5_000, machines.get(0).datacentre().capitalMicros());
    }

    @Test
    void aMissingFileIsReportedWhereItIsNamed(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), MACHINES);
        String message = refusal(directory, "machines: mime.yaml");
        assertTrue(message.startsWith("test.yaml:2:"), message);
        assertTrue(message.contains("mime.yaml: no such file; did you mean"), message);
    }

    @Test
    void aMalformedFileIsReportedInThatFile(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("mine.yaml"),
                MACHINES.replace("price: 10 mcr", "price: 10").replace("home_share: 1", "home_share: 0.5"));
        String message = refusal(directory, "machines: mine.yaml");
        assertTrue(message.startsWith("mine.yaml:9:12: error: classes[0].price has no unit"), message);
    }

    @Test
    void sharesThatDoNotMakeAWholeAreRefused(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), MACHINES.replace("home_share: 1", "home_share: 0.5"));
        String message = refusal(directory, "machines: mine.yaml");
        assertTrue(message.contains("the home shares of classes must sum to 1; the sum is 0.5"), message);
    }

    @Test
    void aStudyOfOneMachineRefusesACatalogueOfSeveral() {
        String message = Examples.messageOf("schema_version: 1\neconomy: {type: cloud-impact, machines: omerta}\n");
        assertTrue(message.contains("economy.machines must have one hardware class; this catalogue has 5"), message);
    }
}
