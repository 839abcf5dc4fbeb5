package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineToolsTest {
    @TempDir
    private Path folder;

    private StandInDesk node;
    private RentedMachines machines;
    private MachineTools tools;

    @BeforeEach
    void begin() throws Exception {
        node = StandInDesk.open(folder.resolve("desk"));
        machines = new RentedMachines(folder.resolve("desk"));
        tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("local:8080"));
    }

    @AfterEach
    void end() throws Exception {
        machines.close();
        node.close();
    }

    private String call(String name, Map<String, Object> arguments) throws Exception {
        return Tools.action(tools.tools(folder.resolve("desk"), folder.resolve("out")), name)
                .run(new ToolArguments(arguments), line -> {});
    }

    private JsonNode json(String name, Map<String, Object> arguments) throws Exception {
        return new JsonMapper().readTree(call(name, arguments));
    }

    @Test
    void aMachineCostsNoMoreAnHourThanIsLeftForIt() throws Exception {
        JsonNode rented = json("machine_rent", Map.of("minutes", 120));
        assertEquals(
                4_998_500, // the rest is for the fees of three locks
                node.last("request").path("micros_per_hour_max").asLong());
        assertEquals("5.997", rented.path("credits_left").asText(), "it was had for 2 credits an hour");
        assertEquals(rented.path("id"), node.last("keep").path("id"));
    }

    @Test
    void anExtensionCountsAgainstTheLimitUnlessItIsRefusedOrReleased() throws Exception {
        String id = json("machine_rent", Map.of("minutes", 60)).path("id").asText();
        Map<String, Object> twoHours = Map.of("machine", id, "minutes", 120);
        assertEquals(
                "3.996", json("machine_extend", twoHours).path("credits_left").asText());
        assertEquals(
                2 * Credits.MICROS,
                node.last("extend").path("micros_per_hour_max").asLong());

        assertThrows(ToolException.class, () -> call("machine_extend", Map.of("machine", id, "minutes", 121)));
        assertThrows(
                ToolException.class,
                () -> call("machine_extend", Map.of("machine", node.rentedByHand(), "minutes", 1)));
        assertEquals(7_200, node.last("extend").path("seconds").asLong(), "the node was not asked");
        node.refuse("the price has risen");
        Map<String, Object> oneHour = Map.of("machine", id, "minutes", 60);
        assertThrows(RentException.class, () -> call("machine_extend", oneHour));
        assertEquals(
                "3.996", json("machine_list", Map.of()).path("credits_left").asText());
        node.burnsFees();
        assertThrows(RentException.class, () -> call("machine_extend", oneHour));
        assertThrows(RentException.class, () -> call("machine_extend", oneHour));
        assertEquals(
                "3.994", json("machine_list", Map.of()).path("credits_left").asText());

        call("machine_release", Map.of("machine", id));
        assertEquals("9.75", json("machine_list", Map.of()).path("credits_left").asText());
    }

    @Test
    void workOnALostVmEndsWithAnErrorOfItsOwnType() throws Exception {
        String id = json("machine_rent", Map.of("minutes", 10)).path("id").asText();
        node.end(id, "0", "its owner takes it back");
        Map<String, Object> arguments = Map.of(
                "machine", id, "command", "true", "path", "a", "local", "a", "handle", id + "-" + "0".repeat(16));

        for (String tool : List.of("machine_run", "machine_output", "machine_read_file", "machine_download")) {
            AgentTool found = tools.tools(folder.resolve("desk"), folder.resolve("out")).stream()
                    .filter(each -> each.name().equals(tool))
                    .findAny()
                    .orElseThrow();
            CallToolResult result = ToolCalls.call(found, new ToolArguments(arguments), line -> {});
            assertTrue(result.isError(), tool);
            assertEquals(
                    "vm_lost: its owner takes it back",
                    ((TextContent) result.content().get(0)).text(),
                    tool);
        }
    }

    @Test
    void aVmThatItsProviderHasEndedLeavesTheRestForAnotherOne() throws Exception {
        String id = json("machine_rent", Map.of("minutes", 299)).path("id").asText();
        assertEquals(
                "0.024333", json("machine_list", Map.of()).path("credits_left").asText());
        node.end(id, "0.012", "the provider has ended the session");

        JsonNode next = json("machine_rent", Map.of("minutes", 240));
        call("machine_release", Map.of("machine", next.path("id").asText()));

        assertEquals("1.981", next.path("credits_left").asText());
        assertEquals(
                "9.738", json("machine_list", Map.of()).path("credits_left").asText());
    }

    @Test
    void anAgentCanAskForFreeMachinesOnly() throws Exception {
        json("machine_rent", Map.of("minutes", 10, "price_max", "0"));
        assertEquals(0, node.last("request").required("micros_per_hour_max").asLong());
    }

    @Test
    void anAgentCanChooseADiskAndProviders() throws Exception {
        json("machine_rent", Map.of("minutes", 10, "disk_mib", 2048, "providers", List.of("ab".repeat(32))));
        assertEquals(2L << 30, node.last("request").path("scratch_bytes").asLong());
        assertEquals("ab".repeat(32), node.last("request").at("/from/0").asText());
        assertThrows(ToolException.class, () -> call("machine_rent", Map.of("minutes", 1, "providers", List.of("x"))));
    }

    @Test
    void anAgentCanChooseAProviderByName() throws Exception {
        json("machine_rent", Map.of("minutes", 10, "providers", List.of("lab")));
        assertEquals("cd".repeat(32), node.last("request").at("/from/0").asText());
    }

    @Test
    void whereMachinesMayGoIsTheOwnersWord() throws Exception {
        json("machine_rent", Map.of("minutes", 10, "allow", List.of("192.168.0.0/16")));
        assertEquals("[\"local:8080\"]", node.last("request").path("allow").toString());
    }

    @Test
    void theListHasTheMainDestinationsAndOneVmHasAll() throws Exception {
        String id = json("machine_rent", Map.of("minutes", 10)).path("id").asText();
        var destinations = node.entry(id).putArray("destinations");
        for (int port = 1; port <= 64; port++) {
            destinations.addObject().put("port", port).put("sent_bytes", 10);
        }

        JsonNode brief = json("machine_list", Map.of()).at("/machines/0");
        assertEquals(5, brief.path("destinations").size());
        assertEquals(590, brief.at("/other_destinations/sent_bytes").asLong());
        assertEquals(destinations, json("machine_list", Map.of("machine", id)).at("/machines/0/destinations"));
        assertThrows(ToolException.class, () -> call("machine_list", Map.of("machine", node.rentedByHand())));
    }

    @Test
    void machinesOfTheOwnerAreNeitherShownNorEnded() throws Exception {
        String own = node.rentedByHand();
        String id = json("machine_rent", Map.of("minutes", 10)).path("id").asText();
        JsonNode mine = json("machine_list", Map.of()).path("machines");
        assertEquals(1, mine.size());
        assertEquals(id, mine.get(0).path("id").asText());
        ToolException refused =
                assertThrows(ToolException.class, () -> call("machine_release", Map.of("machine", own)));
        assertEquals("you have no VM \"" + own + "\"; machine_list shows those you have", refused.getMessage());
        assertTrue(node.has(own));
        assertTrue(call("machine_release", Map.of("machine", id)).startsWith("VM " + id + " is released"));
        assertFalse(node.has(id));
    }

    @Test
    void aFileInBase64IsToldFromATextThatLooksSo() throws Exception {
        JsonMapper json = new JsonMapper();
        assertEquals(json.readTree("{\"base64\": \"/w==\"}"), MachineWork.content(new byte[] {-1}));
        assertEquals(json.readTree("{\"text\": \"/w==\"}"), MachineWork.content(new byte[] {'/', 'w', '=', '='}));
    }

    @Test
    void noSignOfOtherBase64IsLeftOut() {
        ToolException refused = assertThrows(
                ToolException.class,
                () -> call("machine_write_file", Map.of("machine", "a", "path", "f", "base64", "ab-_cd-_")));
        assertTrue(refused.getMessage().startsWith("base64: "), refused.getMessage());
    }

    @Test
    void aMachineThatCannotBeHadCostsNothing() throws Exception {
        node.refuse("nobody offers machines");
        assertThrows(RentException.class, () -> call("machine_rent", Map.of("minutes", 10)));
        assertEquals("10", json("machine_offers", Map.of()).path("credits_left").asText());
    }

    @Test
    void aMachineThatRanAndLetNobodyInCountsWithItsCost() throws Exception {
        node.refuseAfterBoot("the machine runs, but its SSH server does not answer");
        assertThrows(RentException.class, () -> call("machine_rent", Map.of("minutes", 30)));
        JsonNode before = json("machine_list", Map.of());
        assertEquals("8.999", before.path("credits_left").asText(), "until the node has ended it");
        node.end(before.at("/machines/0/id").asText(), "0.04", "it was released");
        assertEquals(
                "9.96", json("machine_offers", Map.of()).path("credits_left").asText());
    }

    @Test
    void jobsShareTheLimitAndTheEgressRulesOfVms() throws Exception {
        Map<String, Object> job = Map.of("command", "true", "sum", "6", "background", true);
        node.refuse("no offers");
        assertThrows(IOException.class, () -> call("swarm_run", job));
        node.refuse("");
        assertEquals("4", json("swarm_run", job).path("credits_left").asText());
        assertEquals(
                6 * Credits.MICROS, node.last("job_submit").path("micros_max").asLong());
        assertEquals(
                "local:8080", node.last("job_submit").at("/machine/allow/0").asText());
        assertRefused("4 are left", "swarm_run", job);
        assertRefused("you have no job", "swarm_end", Map.of("job", "job"));
        assertEquals(
                "9.5",
                json("swarm_end", Map.of("job", "job1")).path("credits_left").asText());
    }

    @Test
    void aCancelledCallEndsItsJob() {
        Thread.currentThread().interrupt();
        assertThrows(Exception.class, () -> call("swarm_run", Map.of("command", "true", "sum", "1")));
        assertEquals("job1", node.last("job_end").path("id").asText());
    }

    private void assertRefused(String reason, String tool, Map<String, Object> arguments) {
        String message =
                assertThrows(Exception.class, () -> call(tool, arguments)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void transfersAndInputsStayInTheResultsFolder() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "");
        Path out = Files.createDirectory(folder.resolve("out"));
        Files.createSymbolicLink(out.resolve("link"), folder);
        for (String local : List.of("../secret", "link/secret", secret.toString())) {
            assertRefused("none of the results", "machine_upload", Map.of("local", local));
            assertRefused("not inside", "machine_download", Map.of("local", local + "2"));
            assertRefused(
                    "none of the results",
                    "swarm_run",
                    Map.of("command", "true", "sum", "1", "inputs", List.of(local)));
        }
        assertRefused("leads out", "swarm_run", Map.of("command", "true", "sum", "1", "inputs", List.of(".")));
        assertRefused("already exists", "machine_download", Map.of("local", "."));
    }

    @Test
    void aHandleGivesTheErrorOfItsCallAndOpensNoVmOfTheOwner() throws Exception {
        node.refuse("no offers");
        String handle = json("machine_rent", Map.of("minutes", 5, "background", true))
                .path("handle")
                .asText();
        assertRefused("no offers", "machine_output", Map.of("handle", handle, "wait_seconds", 60));
        assertRefused("you have no VM", "machine_kill", Map.of("handle", node.rentedByHand() + "-" + "0".repeat(16)));
    }
}
