package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** One move of two nodes, with what is refused on the way. {@link MigrationIT} has the long cases. */
class MigrationCommandIT {
    @Test
    void untilItSwitchesANodeOnlyTrades(@TempDir Path temporary) throws Exception {
        try (MovingNetwork net = new MovingNetwork(temporary, Instant.now().plusSeconds(60))) {
            net.found("ann", "bob");
            String bob = net.id("bob").toHex();
            net.ask("ann", "migrate");
            assertRefused("nothing was changed", () -> net.ask("ann", "migrate", "base", "00"));
            assertFalse(Files.exists(temporary.resolve("ann/base")));

            Path annsTerms = net.block("ann", "terms");
            Path bobsTerms = net.block("bob", "terms");
            net.migrate("ann");
            for (Executable command : List.<Executable>of(
                    () -> net.ask("ann", "admit", "peer", bob),
                    () -> net.ask("ann", "supply", "reserve", "50"),
                    () -> net.ask("ann", "supply", "grant", "130"),
                    () -> net.ask("ann", "pay", "peer", bob, "amount", "1", "from_reserve", true),
                    () -> net.ask("ann", "grace", "days", 30, "hours", 1),
                    () -> net.ask("ann", "handover", "peer", bob))) {
                assertRefused("has not switched yet", command);
            }
            net.payUnderV2("ann", "bob", "7");
            Invite ofV2 = InviteLink.parse(net.invite("bob"), Instant.now());
            net.unblock(annsTerms);
            net.unblock(bobsTerms);
            net.awaitSwitch("ann", "bob");
            assertEquals(107_000_000, net.balanceMicros("ann", "bob"));

            // The steward names itself as any command lets it.
            String ann = net.id("ann").toHex().toUpperCase(Locale.ROOT);
            assertEquals(
                    "1",
                    net.ask("ann", "migrate", "settle", ann + "=1")
                            .path("created_credits")
                            .asText());

            // A member that the steward's old ledger never knew is not in the base.
            net.join("carol", "ann");
            net.ask("ann", "migrate", "settle", net.id("carol").toHex() + "=2");
            net.await("bob sees both additions", () -> net.balanceMicros("bob", "carol") == 2_000_000);
            String added = net.ask("bob", "status").path("added_by_steward").asText();
            assertTrue(added.contains("1 credits for") && added.contains("2 credits for"), added);
            net.stop("carol");

            // An older invite does not take a restored node back to protocol v2.
            NodeBackup.write(net.folder("ann"), temporary.resolve("backup"), null, null);
            NodeBackup.restore(temporary.resolve("backup"), net.folder("copy"), List.of(), ofV2, null, null);
            assertEquals(
                    net.node("bob").peer().terms().base(),
                    net.folder("copy").networkTerms().base());

            // A second switch puts the old journal back.
            net.stop("bob");
            Files.delete(temporary.resolve("bob/carried"));
            assertFalse(net.folder("bob").origin().isCopy());
            V2Switch.finish(net.setup("bob"), step -> {});
            assertTrue(net.folder("bob").origin().isCopy());
            net.start("bob");
            assertEquals(107_000_000, net.balanceMicros("bob", "bob"));
        }
    }

    private static void assertRefused(String why, Executable command) {
        String message = assertThrows(NodeRefusedException.class, command).getMessage();
        assertTrue(message.contains(why), message);
    }
}
