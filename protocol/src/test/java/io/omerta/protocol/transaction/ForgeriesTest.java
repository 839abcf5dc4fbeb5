package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.SessionHarness.CONSUMER;
import static io.omerta.protocol.transaction.SessionHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Each message of some sessions is refused if a field of it is changed or another sends it, save where a list says
 * otherwise: fields that are the sender's to choose, and what else is known of a quorum without the changed vote.
 */
class ForgeriesTest {
    private static final TransactionSpec ESCROW = ShippedTransactions.ESCROW_LOCK.compile();
    private static final TransactionSpec CABAL = ShippedTransactions.CABAL_ATTESTATION.compile();

    private static final String OF_A_LOCK = "believed-of-a-lock.txt";
    private static final String OF_A_SESSION = "believed-of-a-session.txt";

    /** Sessions in which everything that is said is forged as well, and the list of what is believed of it nevertheless. */
    private record Script(long seed, String list, Consumer<EscrowSession> script) {
        TreeSet<String> believed() {
            boolean isLock = list.equals(OF_A_LOCK);
            SessionHarness harness = new SessionHarness(
                    seed, SessionHarness.CANDIDATES, isLock ? List.of(ESCROW) : List.of(ESCROW, CABAL));
            Forgeries forgeries = new Forgeries(harness, Set.of("00", "01"));
            harness.forgeries = forgeries;
            script.accept(new EscrowSession(harness, harness.lock(300)));
            if (!isLock) {
                forgeries.believed.removeIf(line -> line.contains("Consumer.LOCKED "));
            }
            return forgeries.believed;
        }
    }

    private static Map<String, Script> scripts() {
        Map<String, Script> scripts = new LinkedHashMap<>();
        Map<String, Consumer<EscrowSession>> locks = new LinkedHashMap<>();
        locks.put("a top-up and a replacement", ForgeriesTest::lockTopUpAndReplace);
        locks.put("a release", ForgeriesTest::divideAndRelease);
        locks.put("a rejection", ForgeriesTest::reject);
        locks.put("a late preliminary", ForgeriesTest::hearLate);
        locks.put("a chain by witnesses", ForgeriesTest::learnFromWitnesses);
        locks.put("an early replacement", ForgeriesTest::replaceBeforeTheSession);
        locks.put("a mute witness", ForgeriesTest::replaceWhoHears);
        locks.put("a settlement", ForgeriesTest::settle);
        locks.put("an unheard top-up", session -> askDuringATopUp(session, "TOPUP_VOTE"));
        locks.put("an unsigned top-up", session -> askDuringATopUp(session, "TOPUP_RESULT_FOR_SIGNATURE"));
        locks.put("a top-up that only the provider hears of", session -> hideATopUp(session, "Witness"));
        locks.put("a top-up that only witnesses hear of", session -> hideATopUp(session, "Provider"));
        Map<String, Consumer<EscrowSession>> sessions = new LinkedHashMap<>();
        sessions.put("a use", ForgeriesTest::useAndEnd);
        sessions.put("a death", ForgeriesTest::die);
        sessions.put("an end by the provider", ForgeriesTest::endByProvider);
        sessions.put("a death unheard", ForgeriesTest::dieUnheard);
        sessions.put("an end unheard", session -> endUnheard(session, "VM_CANCELLED", "CANCEL_REQUEST"));
        for (String lost : List.of("OBSERVATION", "OBSERVATIONS_SEEN", "ATTESTATION_SHARE")) {
            sessions.put("a lost " + lost, session -> endUnheard(session, lost));
        }
        locks.forEach((name, script) -> scripts.put(name, new Script(scripts.size() + 1, OF_A_LOCK, script)));
        sessions.forEach((name, script) -> scripts.put(name, new Script(scripts.size() + 1, OF_A_SESSION, script)));
        return scripts;
    }

    /** Lines of a list beside this class; comments begin with #. */
    static TreeSet<String> listed(String list) throws IOException {
        TreeSet<String> listed = new TreeSet<>();
        try (InputStream stream = Objects.requireNonNull(ForgeriesTest.class.getResourceAsStream(list), list)) {
            new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(listed::add);
        }
        return listed;
    }

    static TreeSet<String> believed(String list) {
        TreeSet<String> believed = new TreeSet<>();
        for (Script script : scripts().values()) {
            if (script.list().equals(list)) {
                believed.addAll(script.believed());
            }
        }
        return believed;
    }

    private static void assertListed(String list) throws IOException {
        assertEquals(String.join("\n", listed(list)), String.join("\n", believed(list)));
    }

    private static void lockTopUpAndReplace(EscrowSession session) {
        session.untilDrawn();
        session.cabal()
                .subList(0, 2)
                .forEach(witness -> session.node(witness).knowledge.forgetChains());
        session.harness().runSeconds(10);
        begin(session);
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(10);
        session.silence(session.cabal().get(1));
        session.harness().runSeconds(400);
    }

    private static void divideAndRelease(EscrowSession session) {
        session.untilDrawn();
        for (int witness : session.cabal().subList(0, 2)) {
            session.node(witness).knowledge.learnBalance(session.harness().peer(CONSUMER), 0);
        }
        session.harness().runSeconds(1_000);
    }

    private static void reject(EscrowSession session) {
        session.untilDrawn();
        for (int witness : session.cabal()) {
            session.node(witness).knowledge.learnBalance(session.harness().peer(CONSUMER), 0);
        }
        session.harness().runSeconds(100);
    }

    /** A top-up of which the consumer tells those of a role nothing. */
    private static void hideATopUp(EscrowSession session, String role) {
        session.untilDrawn();
        session.harness().runSeconds(10);
        begin(session);
        session.harness()
                .network
                .lose(packet ->
                        packet.is("CONSUMER_SIGNED_TOPUP") && (packet.to() == PROVIDER) == role.equals("Provider"));
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(100);
    }

    /** A witness that hears one of the others late: recruits speak to it before it knows of them. */
    private static void hearLate(EscrowSession session) {
        session.untilDrawn();
        List<Integer> cabal = session.cabal();
        session.harness()
                .network
                .lose(packet -> packet.is("WITNESS_PRELIMINARY")
                        && packet.from() == cabal.get(0)
                        && packet.to() == cabal.get(4));
        for (int witness : cabal.subList(0, 3)) {
            session.node(witness).knowledge.learnBalance(session.harness().peer(CONSUMER), 0);
        }
        session.harness().runSeconds(100);
    }

    private static void learnFromWitnesses(EscrowSession session) {
        session.untilDrawn();
        session.lose("CONSUMER_CHAIN");
        session.node(session.cabal().get(3)).knowledge.forgetChains();
        session.harness().runSeconds(100);
    }

    /** Before the session begins, a witness is replaced; one member hears of it only from the others. */
    private static void replaceBeforeTheSession(EscrowSession session) {
        session.untilDrawn();
        session.harness().runSeconds(20);
        int silent = session.cabal().get(1);
        int deaf = session.cabal().get(3);
        session.silence(silent);
        session.harness().network.lose(packet -> packet.is("REPLACEMENT_VOTE") && packet.to() == deaf);
        session.harness().runSeconds(500);
        session.harness().network.heal();
        session.harness().runSeconds(300);
    }

    /** A witness that hears nothing of a top-up asks the others whether they are alive. */
    private static void askDuringATopUp(EscrowSession session, String lost) {
        session.untilDrawn();
        session.harness().runSeconds(10);
        int deaf = session.cabal().get(3);
        session.harness().network.lose(packet -> packet.is(lost) || packet.is("TOPUP_INTENT") && packet.to() == deaf);
        begin(session);
        session.harness().runSeconds(280);
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(100);
    }

    /** A witness that hears but is not heard learns that it was replaced. */
    private static void replaceWhoHears(EscrowSession session) {
        session.untilDrawn();
        session.harness().runSeconds(20);
        int mute = session.cabal().get(1);
        session.harness().network.lose(packet -> packet.is("LIVENESS_PONG") && packet.from() == mute);
        begin(session);
        session.harness().runSeconds(500);
    }

    private static void settle(EscrowSession session) {
        session.untilDrawn();
        session.harness().runSeconds(20);
        begin(session);
        session.cabal().subList(0, 2).forEach(witness -> session.trigger(witness, "Witness", "session_settled"));
        session.harness().runSeconds(20);
    }

    private static void begin(EscrowSession session) {
        session.trigger(CONSUMER, "Consumer", "session_started");
        session.trigger(PROVIDER, "Provider", "session_started");
        session.cabal().forEach(witness -> session.trigger(witness, "Witness", "session_started"));
    }

    private static void useAndEnd(EscrowSession escrow) {
        CabalSession session = running(escrow);
        session.trigger(
                PROVIDER,
                "Provider",
                "accuse",
                new Text("mining"),
                session.forge().hash(new Text("evidence")));
        session.harness().runSeconds(2);
        session.trigger(CONSUMER, "Consumer", "deny", session.forge().hash(new Text("evidence")));
        session.harness().runSeconds(3_700);
        session.cancelByConsumer("COMPLETED_NORMAL");
        session.harness().runSeconds(300);
    }

    private static void die(EscrowSession escrow) {
        CabalSession session = running(escrow);
        session.harness().runSeconds(100);
        session.node(PROVIDER).compute.running = false;
        session.harness().runSeconds(600);
    }

    private static void endByProvider(EscrowSession escrow) {
        CabalSession session = running(escrow);
        session.harness().runSeconds(100);
        session.cancelByProvider("PROVIDER_VOLUNTARY");
        session.harness().runSeconds(300);
    }

    /** The consumer's end, with a witness that does not hear some of what is said of it. */
    private static void endUnheard(EscrowSession escrow, String... lost) {
        CabalSession session = running(escrow);
        int deaf = session.cabal().get(4);
        for (String message : lost) {
            escrow.harness().network.lose(packet -> packet.to() == deaf && packet.is(message));
        }
        escrow.harness().network.lose(packet -> packet.to() == CONSUMER && packet.is("SESSION_TERMINATED"));
        session.cancelByConsumer("COMPLETED_NORMAL");
        session.harness().runSeconds(400);
    }

    /** A machine that dies, of which the witnesses' votes do not reach the parties. */
    private static void dieUnheard(EscrowSession escrow) {
        escrow.lose("SESSION_ABORTED");
        die(escrow);
    }

    private static CabalSession running(EscrowSession escrow) {
        escrow.harness().runSeconds(2);
        CabalSession session = new CabalSession(escrow, escrow.cabal());
        session.allocate();
        session.harness().runSeconds(2);
        return session;
    }

    @Test
    void whatIsForgedInALockIsNotBelieved() throws IOException {
        assertListed(OF_A_LOCK);
    }

    @Test
    void whatIsForgedInASessionIsNotBelieved() throws IOException {
        assertListed(OF_A_SESSION);
    }
}
