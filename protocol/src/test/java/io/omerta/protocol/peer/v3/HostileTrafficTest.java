package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Mutants;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * A whole rental, and before each of its messages is delivered, in whichever state its recipient is by then, all that can be made of it
 * without keys, and what the recipient and others were sent before.
 */
class HostileTrafficTest {
    private static final long SEED = 7;

    /** Frames of earlier deliveries that are sent again. */
    private static final int REPLAYS = 6;

    private record Delivery(Resident to, byte[] frame) {}

    private final Town town = Town.founded(7, 1);
    private final Mutants mutants = new Mutants(SEED);
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final List<Delivery> delivered = new ArrayList<>();
    private final Set<String> changes = new LinkedHashSet<>();
    private final Set<String> messages = new TreeSet<>();
    private long attacks;
    private long refused;

    private void before(Resident to, Input.MessageReceived message) {
        if (!Town.isOfSession(message.parcel())) {
            return;
        }
        String name = Frame.mail(message.parcel()).message();
        messages.add(name);
        mutants.of(message.payload()).forEach(mutant -> attack(to, message.from(), mutant, "mutant of " + name));
        for (int i = 0; i < Math.min(REPLAYS, delivered.size()); i++) {
            Delivery earlier = delivered.get(random.nextInt(delivered.size()));
            attack(to, message.from(), earlier.frame(), earlier.to() == to ? "replay" : "message for another");
        }
        // What is refused, or waits for an exchange, comes for the first time when it comes again.
        int entries = to.journal.size();
        town.after(0, () -> {
            if (to.journal.size() > entries) {
                delivered.add(new Delivery(to, message.payload()));
            }
        });
    }

    private void attack(Resident to, int from, byte[] frame, String what) {
        List<Object> before = kept(to);
        int refusalsBefore = to.refusals.size() + to.sessionRefusals;
        to.take(new Input.MessageReceived(from, frame));
        attacks++;
        refused += to.refusals.size() + to.sessionRefusals > refusalsBefore ? 1 : 0;
        if (!before.equals(kept(to))) {
            changes.add(what + " to peer " + to.index);
        }
    }

    /** Its machines, chain, journal, statements and the timers of its sessions. */
    private static List<Object> kept(Resident resident) {
        return List.of(
                resident.peer().fingerprint(),
                resident.journal.size(),
                resident.node().archive().digest(),
                resident.timers.entrySet().stream()
                        .filter(timer -> timer.getKey() >= 0)
                        .map(Map.Entry::getValue)
                        .toList());
    }

    private Rental rent() {
        town.beforeDelivery = this::before;
        return town.get(0).rent(town.get(1), 10 * Town.CREDIT, town.ids(2, 7).toArray(PeerId[]::new));
    }

    @Test
    void nothingThatIsMadeOfMessagesWithoutKeysChangesAnything() {
        Rental rental = rent();
        town.run(60);
        rental.trigger("leave", new Value.Int(Town.CREDIT), new Value.Timestamp(town.nowMillis + 1_000L * Town.HOUR));
        town.run(900);
        rental.stop();
        town.run(60);

        assertEquals("PAID", rental.closingState());
        assertEquals(Set.of(), changes, "seed " + SEED);
        assertEquals(attacks, refused, "each is counted");
        assertTrue(attacks > 5_000, attacks + " attacks");
        assertTrue(messages.size() > 10, messages::toString);
    }

    /** The control: whoever believes every signature is moved by what was made up. */
    @Test
    void withoutSignaturesTheSameTrafficDoesChangeSomething() {
        town.get(1).programs = Programs.of(Town.TRANSACTIONS, town.hasher, (signer, hash, signature) -> true, 16, 16);
        town.get(1).restart();
        rent();
        town.run(20);

        assertFalse(changes.isEmpty(), attacks + " attacks changed nothing");
    }
}
