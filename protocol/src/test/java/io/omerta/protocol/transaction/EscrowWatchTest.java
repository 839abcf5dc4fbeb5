package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.SessionHarness.CONSUMER;
import static io.omerta.protocol.transaction.SessionHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How witnesses watch over a lock: whom they replace, until when they hold it, and who is told that it grows. */
class EscrowWatchTest {
    private static final TransactionSpec ESCROW = ShippedTransactions.ESCROW_LOCK.compile();

    /** Fewer are not drawn from. */
    private static final int CANDIDATES_MIN = 10;

    private static final long LOCK_EXPIRY_SECONDS = 900;
    private static final long LOCK_LIFETIME_SECONDS = 1_470;

    private static EscrowSession begun(EscrowSession session) {
        session.harness().runSeconds(10);
        session.assertLocked();
        session.trigger(CONSUMER, "Consumer", "session_started");
        session.trigger(PROVIDER, "Provider", "session_started");
        session.cabal().forEach(witness -> session.trigger(witness, "Witness", "session_started"));
        return session;
    }

    private static List<Packet> noted(EscrowSession session, String message) {
        List<Packet> noted = new ArrayList<>();
        session.harness().network.lose(packet -> packet.is(message) && noted.add(packet) && false);
        return noted;
    }

    @Test
    void aCabalThatHasRunOutOfCandidatesWatchesOnWithoutTheSilentOne() {
        SessionHarness harness = new SessionHarness(31, CANDIDATES_MIN, List.of(ESCROW));
        EscrowSession session = begun(new EscrowSession(harness, harness.lock(300)));
        List<Integer> cabal = session.cabal();
        session.order().subList(4, CANDIDATES_MIN).forEach(session::silence);
        session.harness().runSeconds(4_000);
        int witness = cabal.get(0);
        assertEquals(
                CANDIDATES_MIN - cabal.size(),
                ((ValueList) session.variable(witness, "Witness", "replacements")).size());
        assertEquals(300, session.harness().held(witness));
        session.assertSound();
    }

    @Test
    void aWitnessThatNeverHearsOfTheSettlementLetsGoAfterItsTimeAndVotesForNoRelease() {
        TransactionSpec hasty = Variant.of(ShippedTransactions.ESCROW_LOCK)
                .parameter("ESCROW_FINALITY", new Value.Int(1_800_000))
                .compile();
        EscrowSession session = begun(EscrowSession.begin(32, 300, hasty));
        List<Packet> votes = noted(session, "LOCK_RELEASE_VOTE");
        session.harness().runSeconds(2_500);
        session.cabal().forEach(witness -> assertEquals(300, session.harness().held(witness)));
        session.harness().runSeconds(700);
        session.cabal().forEach(witness -> assertEquals(0, session.harness().held(witness)));
        assertEquals(List.of(), votes);
    }

    /** The first member of the cabal, whom nothing of the session reaches but that its lock was not used. */
    private static int lockedWithoutOne(EscrowSession session) {
        List<Integer> deaf = new ArrayList<>();
        session.harness().network.lose(packet -> {
            if (packet.is("WITNESS_REQUEST") && deaf.isEmpty()) {
                deaf.add(packet.to());
            }
            return deaf.contains(packet.to()) && !packet.is("LOCK_UNUSED");
        });
        session.harness().runUntil(60, () -> session.consumer().equals("LOCKED"));
        assertEquals("LOCKED", session.consumer());
        assertEquals(session.cabal().get(0), deaf.get(0));
        return deaf.get(0);
    }

    @Test
    void aWitnessThatHasNeverHeardOfALockHelpsToReleaseItWhenAnotherDoesNot() {
        EscrowSession session = EscrowSession.begin(36, 300, ESCROW);
        int deaf = lockedWithoutOne(session);
        int liar = session.cabal().get(1);
        session.harness().network.lose(packet -> packet.from() == liar && packet.is("LOCK_RELEASE_VOTE"));
        session.harness().runSeconds(1_100);
        assertEquals("RELEASED", session.consumer());
        assertEquals(0, session.harness().held(deaf));
        session.assertSound();
    }

    @Test
    void nobodyReleasesALockThatNoQuorumHasMade() {
        EscrowSession session = EscrowSession.begin(37, 300, ESCROW);
        int deaf = lockedWithoutOne(session);
        List<Packet> votes = noted(session, "LOCK_RELEASE_VOTE");
        EscrowForge forge = new EscrowForge(session);
        Struct result = (Struct) session.ofConsumer("result");
        forge.sendUnused(deaf, forge.result((Struct) Forge.field(result, "decision"), List.of()));
        session.harness().runSeconds(1);
        assertEquals(List.of(), votes);
        forge.sendUnused(deaf, result);
        session.harness().runSeconds(1);
        assertEquals(1, votes.size());
    }

    @Test
    void aWitnessThatHasNeverHeardOfALockReleasesOnlyOneOfItsCabalForItsConsumer() {
        EscrowSession session = EscrowSession.begin(39, 300, ESCROW);
        int deaf = lockedWithoutOne(session);
        List<Packet> votes = noted(session, "LOCK_RELEASE_VOTE");
        EscrowForge forge = new EscrowForge(session);
        Struct result = (Struct) session.ofConsumer("result");
        Struct decision = (Struct) Forge.field(result, "decision");
        Struct rejected = Forge.changed(decision, "status", new Value.EnumMember("REJECTED"));
        Forge any = new Forge(session.harness(), ESCROW, session.id());
        NodeIdentity provider = forge.identity(PROVIDER);

        forge.sendUnused(
                deaf, forge.agreed(Forge.changed(decision, "session_id", forge.hash(decision)), EscrowForge.ACCEPT));
        forge.sendUnused(deaf, forge.agreed(rejected, EscrowForge.REJECT));
        forge.send(provider, deaf, "Witness", any.make(provider, "LOCK_UNUSED", "result", result));
        forge.sendUnused(session.order().get(6), result);
        session.harness().runSeconds(1);
        assertEquals(List.of(), votes);

        forge.sendUnused(deaf, forge.agreed(decision, EscrowForge.ACCEPT));
        session.harness().runSeconds(1);
        assertEquals(1, votes.size());
    }

    @Test
    void whoMayHaveForgottenASessionReleasesNothing() {
        EscrowSession session = EscrowSession.begin(38, 300, ESCROW);
        int deaf = lockedWithoutOne(session);
        Struct result = (Struct) session.ofConsumer("result");
        session.harness().runSeconds(LOCK_EXPIRY_SECONDS + LOCK_LIFETIME_SECONDS);
        List<Packet> votes = noted(session, "LOCK_RELEASE_VOTE");
        new EscrowForge(session).sendUnused(deaf, result);
        session.harness().runSeconds(1);
        assertEquals(List.of(), votes);
    }

    @Test
    void aSessionDoesNotBeginUnderALockThatTheProviderHasNotSigned() {
        EscrowSession session = EscrowSession.begin(33, 300, ESCROW);
        session.lose("LOCK_ACKNOWLEDGEMENT");
        session.lose("LOCK_RELEASE_VOTE");
        session.harness().runSeconds(70);
        assertEquals("RELEASING", session.consumer());
        session.trigger(CONSUMER, "Consumer", "session_started");
        assertEquals("RELEASING", session.consumer());
    }

    @Test
    void aWitnessKeepsEarlyPreliminariesOfCandidatesOnlyAndOneOfEach() {
        EscrowSession session = EscrowSession.begin(34, 300, ESCROW).untilDrawn();
        session.lose("WITNESS_PRELIMINARY");
        int witness = session.cabal().get(0);
        session.harness().runUntil(10, () -> session.witness(witness).equals("COLLECTING_PRELIMINARIES"));
        EscrowForge forge = new EscrowForge(session);
        NodeIdentity candidate = forge.identity(session.order().get(6));
        for (NodeIdentity author : List.of(session.harness().stranger(1), candidate, candidate)) {
            forge.send(author, witness, "Witness", forge.preliminary(author, EscrowForge.ACCEPT));
        }
        assertEquals(1, ((ValueList) session.variable(witness, "Witness", "early")).size());
    }

    @Test
    void witnessesDoNotVoteForATopUpOfNothing() {
        EscrowSession session = begun(EscrowSession.begin(35, 300, ESCROW));
        int witness = session.cabal().get(0);
        EscrowForge forge = new EscrowForge(session);
        Forge any = new Forge(session.harness(), ESCROW, session.id());
        Chain chain = session.node(CONSUMER).host.chain();
        List<Packet> votes = noted(session, "TOPUP_VOTE");
        for (long amount = 0; amount <= 1; amount++) {
            assertEquals(List.of(), votes);
            Struct intent = any.make(
                    forge.consumer(),
                    "TOPUP_INTENT",
                    "lock_hash",
                    session.ofConsumer("lock_hash"),
                    "previous_total",
                    new Value.Int(300),
                    "additional_amount",
                    new Value.Int(amount),
                    "consumer_chain_head",
                    chain.checkpoint().hash(),
                    "chain_segment",
                    AuditForge.encoded(chain.page(0, chain.height()).blocks()));
            forge.send(forge.consumer(), witness, "Witness", intent);
            session.harness().runSeconds(1);
        }
        assertTrue(votes.size() > 0, "one more is worth a vote");
    }

    /** Who is answered by a node of those who ask whether it is alive: a member of the cabal, and one who is none. */
    private static void assertAnswersItsCabalOnly(EscrowSession session, EscrowForge forge, int asked, String role) {
        int member = session.cabal().get(asked == session.cabal().get(2) ? 3 : 2);
        int stranger = session.order().get(9);
        List<Integer> answered = new ArrayList<>();
        String state = session.state(asked, role);
        session.harness().network.lose(packet -> {
            if (packet.message().endsWith("LIVENESS_PONG") && packet.from() == asked) {
                answered.add(packet.to());
            }
            return false;
        });
        for (int node : List.of(stranger, member)) {
            forge.send(forge.identity(node), asked, role, forge.ping(forge.identity(node)));
        }
        assertEquals(List.of(member), answered, state);
        assertEquals(state, session.state(asked, role));
    }

    @Test
    void aWitnessAnswersItsCabalWhateverItIsDoing() {
        for (String lost : List.of("TOPUP_VOTE", "TOPUP_RESULT_FOR_SIGNATURE")) {
            EscrowSession session = begun(EscrowSession.begin(40, 300, ESCROW));
            EscrowForge forge = new EscrowForge(session);
            int witness = session.cabal().get(0);
            assertAnswersItsCabalOnly(session, forge, witness, "Witness");
            session.lose(lost);
            session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
            String expected = lost.equals("TOPUP_VOTE") ? "COLLECTING_TOPUP_VOTES" : "AWAITING_TOPUP_SIGNATURE";
            session.harness().runUntil(10, () -> session.witness(witness).equals(expected));
            assertAnswersItsCabalOnly(session, forge, witness, "Witness");
            session.harness().runUntil(400, () -> session.witness(witness).equals("COLLECTING_PONGS"));
            assertAnswersItsCabalOnly(session, forge, witness, "Witness");
        }
    }

    @Test
    void aConsumerAnswersTheCabalFromTheLockOn() {
        EscrowSession session = EscrowSession.begin(41, 300, ESCROW);
        session.harness().runSeconds(10);
        EscrowForge forge = new EscrowForge(session);
        assertAnswersItsCabalOnly(session, forge, CONSUMER, "Consumer");
        session.trigger(CONSUMER, "Consumer", "session_started");
        assertAnswersItsCabalOnly(session, forge, CONSUMER, "Consumer");
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        assertAnswersItsCabalOnly(session, forge, CONSUMER, "Consumer");
        assertEquals("AWAITING_TOPUP_RESULT", session.consumer());
    }

    @Test
    void votesForATopUpAreNoRefusals() {
        EscrowSession session = begun(EscrowSession.begin(39, 300, ESCROW));
        session.lose("TOPUP_RESULT_FOR_SIGNATURE");
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        EscrowForge forge = new EscrowForge(session);
        Forge any = new Forge(session.harness(), ESCROW, session.id());
        Value decision = any.hash(session.ofConsumer("topup"));
        for (NodeIdentity member : forge.cabal()) {
            Struct vote = any.make(
                    member,
                    "TOPUP_VOTE",
                    "witness",
                    member.peerId(),
                    "vote",
                    EscrowForge.ACCEPT,
                    "decision_hash",
                    decision,
                    "observed_balance",
                    new Value.Int(0));
            forge.send(member, CONSUMER, "Consumer", vote);
        }
        assertEquals("AWAITING_TOPUP_RESULT", session.consumer());
    }

    /** A lock that grows from 300 to 500, of which the consumer tells only some. */
    private static EscrowSession grownUnheard(long seed, boolean byProvider) {
        EscrowSession session = begun(EscrowSession.begin(seed, 300, ESCROW));
        session.harness()
                .network
                .lose(packet -> packet.is("CONSUMER_SIGNED_TOPUP") && (packet.to() == PROVIDER) == byProvider);
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(70);
        return session;
    }

    private static void assertGrown(EscrowSession session) {
        assertEquals(new Value.Int(500), session.variable(PROVIDER, "Provider", "total_escrowed"));
        session.cabal().forEach(witness -> assertEquals(500, session.harness().held(witness)));
        session.assertSound();
    }

    @Test
    void aProviderLearnsOfATopUpFromTheWitnesses() {
        assertGrown(grownUnheard(36, true));
    }

    @Test
    void witnessesLearnOfATopUpFromTheProvider() {
        assertGrown(grownUnheard(37, false));
    }

    @Test
    void aProviderCanProveATopUpByItsChain() {
        EscrowSession session = grownUnheard(38, true);
        Struct received = session.harness().block(PROVIDER, "TOPUP_RECEIVED");
        SessionHarness harness = session.harness();
        Value proved = ESCROW.function("IS_TOPPED_UP")
                .call(
                        List.of(
                                Forge.field(received, "result"),
                                Forge.field(received, "consumer_signature"),
                                harness.peer(CONSUMER),
                                session.ofConsumer("lock_hash"),
                                new Value.Int(300),
                                session.ofConsumer("witnesses")),
                        harness.hasher,
                        harness.verifier);
        assertEquals(Value.Bool.TRUE, proved);
        assertEquals(new Value.Int(500), Forge.field(received, "new_total"));
    }

    /** A session whose lock has grown to 500 and whose consumer now asks for 100 more, about which nobody hears votes. */
    private static EscrowSession growingAgain(long seed) {
        EscrowSession session = begun(EscrowSession.begin(seed, 300, ESCROW));
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(10);
        assertEquals(new Value.Int(500), session.ofConsumer("total_escrowed"));
        session.lose("TOPUP_VOTE");
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(100));
        assertEquals("AWAITING_TOPUP_RESULT", session.consumer());
        return session;
    }

    @Test
    void aLateResultOfTheTopUpBeforeDoesNotEndTheNext() {
        EscrowSession session = growingAgain(44);
        EscrowForge forge = new EscrowForge(session);
        NodeIdentity member = forge.cabal().get(0);
        Struct late = new Forge(session.harness(), ESCROW, session.id())
                .make(member, "TOPUP_RESULT_FOR_SIGNATURE", "result", session.ofConsumer("topup_result"));
        forge.send(member, CONSUMER, "Consumer", late);
        assertEquals("AWAITING_TOPUP_RESULT", session.consumer());
    }

    /** What a consumer makes of the refusals of two witnesses, more than a quorum can spare. */
    private static String refused(boolean thisTopUp) {
        EscrowSession session = growingAgain(45);
        EscrowForge forge = new EscrowForge(session);
        Forge any = new Forge(session.harness(), ESCROW, session.id());
        Value before = Forge.field(session.ofConsumer("topup_result"), "decision");
        for (NodeIdentity member : forge.cabal().subList(0, 2)) {
            Struct vote = any.make(
                    member,
                    "TOPUP_VOTE",
                    "witness",
                    member.peerId(),
                    "vote",
                    EscrowForge.REJECT,
                    "decision_hash",
                    any.hash(thisTopUp ? session.ofConsumer("topup") : before),
                    "observed_balance",
                    new Value.Int(0));
            forge.send(member, CONSUMER, "Consumer", vote);
        }
        return session.consumer();
    }

    @Test
    void refusalsOfTheTopUpBeforeDoNotCountAgainstTheNext() {
        assertEquals("AWAITING_TOPUP_RESULT", refused(false));
        assertEquals("IN_SESSION", refused(true));
    }

    @Test
    void aProviderLearnsWhoWasReplacedBeforeTheSessionBegins() {
        EscrowSession session = EscrowSession.begin(46, 300, ESCROW);
        session.harness().runSeconds(10);
        session.assertLocked();
        int next = session.order().get(5);
        session.silence(session.cabal().get(1));
        session.harness().runSeconds(400);
        assertEquals("SERVICE_PHASE", session.provider());
        assertEquals(next, session.cabal().get(1));
        assertEquals(session.ofConsumer("witnesses"), session.variable(PROVIDER, "Provider", "witnesses"));
    }

    @Test
    void aWitnessNotesWhenTheConsumerLastAnsweredIt() {
        EscrowSession session = begun(EscrowSession.begin(47, 300, ESCROW));
        int witness = session.cabal().get(0);
        session.harness().runUntil(400, () -> session.witness(witness).equals("COLLECTING_PONGS"));
        long asked = session.harness().nowMillis();
        session.harness().runSeconds(5);
        Value seen = session.variable(witness, "Witness", "consumer_last_seen");
        assertTrue(seen instanceof Value.Timestamp answered && answered.millis() >= asked, "last seen: " + seen);
    }

    /** What a witness does with its own vote for a top-up and three others with this verdict over the same decision. */
    private static String votedBy(Value verdict) {
        EscrowSession session = begun(EscrowSession.begin(48, 300, ESCROW));
        int witness = session.cabal().get(0);
        session.harness().network.lose(packet -> packet.is("TOPUP_VOTE") && packet.from() != packet.to());
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(5);
        assertEquals("COLLECTING_TOPUP_VOTES", session.witness(witness));
        EscrowForge forge = new EscrowForge(session);
        Forge any = new Forge(session.harness(), ESCROW, session.id());
        for (NodeIdentity member : forge.cabal().subList(1, 4)) {
            Struct vote = any.make(
                    member,
                    "TOPUP_VOTE",
                    "witness",
                    member.peerId(),
                    "vote",
                    verdict,
                    "decision_hash",
                    any.hash(session.ofConsumer("topup")),
                    "observed_balance",
                    new Value.Int(0));
            forge.send(member, witness, "Witness", vote);
        }
        return session.witness(witness);
    }

    @Test
    void refusalsDoNotMakeAQuorumForATopUp() {
        assertEquals("COLLECTING_TOPUP_VOTES", votedBy(EscrowForge.REJECT));
        assertEquals("AWAITING_TOPUP_SIGNATURE", votedBy(EscrowForge.ACCEPT));
    }

    /** A lock that grows to 500, after some time; one witness hears no votes, and none the consumer if it is mute. */
    private static EscrowSession grown(boolean mute, long seconds) {
        EscrowSession session = begun(EscrowSession.begin(49, 300, ESCROW));
        int deaf = session.cabal().get(0);
        session.harness()
                .network
                .lose(packet -> packet.is("TOPUP_VOTE") && packet.to() == deaf
                        || mute && packet.is("CONSUMER_SIGNED_TOPUP") && packet.to() != PROVIDER);
        session.trigger(CONSUMER, "Consumer", "initiate_topup", new Value.Int(200));
        session.harness().runSeconds(seconds);
        return session;
    }

    @Test
    void witnessesThatWaitForTheConsumersSignatureTakeItFromTheProviderAtOnce() {
        EscrowSession session = grown(true, 5);
        for (int witness : session.cabal().subList(1, 5)) {
            assertEquals(new Value.Int(500), session.variable(witness, "Witness", "total_escrowed"));
        }
    }

    @Test
    void aGrownLockIsHeldLongerThanTheVotesForItPromised() {
        for (boolean mute : List.of(false, true)) {
            EscrowSession session = grown(mute, 250);
            session.cabal()
                    .forEach(witness -> assertEquals(500, session.harness().held(witness), "mute: " + mute));
        }
    }
}
