package io.omerta.protocol.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Reduction;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.trace.Counterexample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Violations that take one particular run, which no reduction may leave out. */
class OverlookedRunsTest {
    private static void assertViolated(String property, Setup setup, Faults faults) {
        for (Reduction reduction : Reduction.values()) {
            Counterexample found = new Explorer(setup)
                    .explore(faults, Bounds.NONE, reduction, Progress.NONE)
                    .counterexample();
            assertEquals(property, found == null ? "nothing" : found.violation().property(), reduction.name());
        }
    }

    /** One sends ONE to a receiver and tells another, who sends TWO, for which the receiver is not ready before ONE. */
    private static Setup twoSenders(String receiver) {
        return Protocols.setup(
                """
                        transaction 87 "Two senders"
                        parameters ( PATIENCE = 5 seconds )
                        message GO from First to [Second] ( receiver peer_id )
                        message ONE from First to [Receiver] ( receiver peer_id )
                        message TWO from Second to [Receiver] ( receiver peer_id )
                        message LAST from Second to [Receiver] ( receiver peer_id )
                        actor Receiver ( %s )
                        actor First (
                            trigger go(receiver peer_id, second peer_id) in [IDLE]
                            state IDLE initial idle
                            state DONE terminal
                            IDLE -> DONE on go ( SEND(receiver, ONE)  SEND(second, GO) )
                        )
                        actor Second (
                            store ( receiver peer_id )
                            state IDLE initial idle
                            state SENT
                            state DONE terminal
                            IDLE -> SENT on GO ( store receiver  SEND(receiver, TWO) )
                            SENT -> DONE on timeout(PATIENCE) ( SEND(receiver, LAST) )
                        )
                        invariant Unhurt ( ALL(Receiver, r => r.state != Receiver.HURT) )
                        """
                        .formatted(receiver));
    }

    @Test
    void aMessageThatWaitsOutlastsAStateThatIgnoresIt() {
        Setup setup = twoSenders(
                """
                state IDLE initial idle
                state DEAF
                state OPEN idle
                state HURT terminal
                ignore TWO in [DEAF]
                IDLE -> DEAF on ONE
                DEAF -> OPEN on timeout(PATIENCE)
                OPEN -> HURT on TWO
                """);
        for (Setup.Timers timers : Setup.Timers.values()) {
            assertViolated("invariant Unhurt", setup.withTimers(timers), Faults.NONE);
        }
    }

    @Test
    void oneCrashLosesTheMessagesOfTwoSenders() {
        Setup setup = twoSenders(
                """
                state IDLE initial idle
                state GOT_ONE idle
                state HURT idle
                state DONE terminal
                IDLE -> GOT_ONE on ONE
                GOT_ONE -> DONE on TWO
                IDLE -> HURT on LAST
                HURT -> DONE on TWO
                """);
        assertViolated("invariant Unhurt", setup.withTimers(Setup.Timers.LATE), new Faults(0, 0, 1, 0));
    }

    @Test
    void aRepetitionInAnOrderedChannelMayComeAfterALaterMessage() {
        Setup setup = Protocols.setup(
                        """
                        transaction 87 "Repetition"
                        message ONE from Sender to [Receiver] ( receiver peer_id )
                        message TWO from Sender to [Receiver] ( receiver peer_id )
                        actor Receiver (
                            state IDLE initial idle
                            state GOT_ONE idle
                            state GOT_TWO idle
                            state HURT terminal
                            ignore ONE in [GOT_ONE]
                            IDLE -> GOT_ONE on ONE
                            GOT_ONE -> GOT_TWO on TWO
                            GOT_TWO -> HURT on ONE
                        )
                        actor Sender (
                            store ( receiver peer_id )
                            trigger one(receiver peer_id) in [IDLE]
                            trigger two() in [BETWEEN]
                            state IDLE initial idle
                            state BETWEEN idle
                            state DONE terminal
                            IDLE -> BETWEEN on one ( store receiver  SEND(receiver, ONE) )
                            BETWEEN -> DONE on two ( SEND(receiver, TWO) )
                        )
                        invariant Unhurt ( ALL(Receiver, r => r.state != Receiver.HURT) )
                        """)
                .withOrderedChannels(true);
        assertViolated("invariant Unhurt", setup, new Faults(0, 1, 0, 0));
    }

    /** Workers fall asleep by themselves; the invariant is violated only if a certain one of two has. */
    private static Setup sleepers(String invariant) {
        return Protocols.setup(
                        """
                        transaction 88 "Sleepers"
                        parameters ( PATIENCE = 5 seconds )
                        actor Worker (
                            state AWAKE initial
                            state ASLEEP terminal
                            AWAKE -> ASLEEP on timeout(PATIENCE)
                        )
                        invariant Holds ( %s )
                        """
                                .formatted(invariant))
                .withInstances(Protocols.counts("Worker", 2));
    }

    @Test
    void instancesThatAreMappedToAListWhoseOrderMattersAreNotInterchangeable() {
        for (String first : List.of("AWAKE", "ASLEEP")) {
            String invariant = "COUNT(Worker, w => w.state == Worker.AWAKE) != 1"
                    + " or MAP(Worker, w => w.state == Worker." + first + ")[0]";
            assertViolated("invariant Holds", sleepers(invariant), Faults.NONE);
        }
    }

    /** The boss must not choose, by its place in a list, the worker that has greeted first. */
    private static Setup chosen(String call, String list, int place) {
        return Protocols.setup(
                        """
                        transaction 88 "Chosen"
                        native function workers() -> list<peer_id> "omerta.test"
                        message HELLO from Worker to [Boss] ( n uint )
                        actor Worker (
                            trigger greet(boss peer_id) in [IDLE]
                            state IDLE initial idle
                            state DONE terminal
                            IDLE -> DONE on greet ( SEND(boss, HELLO { n 1 }) )
                        )
                        actor Boss (
                            store ( first peer_id  chosen peer_id )
                            trigger choose(%s) in [GREETED]
                            state IDLE initial idle
                            state GREETED idle
                            state DONE terminal
                            IDLE -> GREETED on HELLO ( first = message.sender )
                            GREETED -> DONE on choose ( chosen = %s[%d] )
                        )
                        invariant Other ( ALL(Boss, b => b.chosen == null or b.chosen != b.first) )
                        """
                                .formatted(call, list, place))
                .withInstances(Protocols.counts("Worker", 2));
    }

    @Test
    void membersAreNotInterchangeableIfACallListsThemInAnOrderThatMatters() {
        for (int place = 0; place < 2; place++) {
            assertViolated("invariant Other", chosen("workers list<peer_id>", "workers", place), Faults.NONE);
        }
    }

    @Test
    void membersAreNotInterchangeableIfAnAnswerListsThemInAnOrderThatMatters() {
        for (int place = 0; place < 2; place++) {
            Setup setup = chosen("", "workers()", place);
            assertViolated("invariant Other", setup, Faults.NONE);
            assertViolated("invariant Other", setup.withAnswers(Map.of("workers", List.of("Worker"))), Faults.NONE);
        }
    }

    /** Who is told first depends on who has greeted first, and a crash may keep the two others from being told. */
    @Test
    void theOrderOfABroadcastMattersToACrash() {
        for (int number = 1; number <= 3; number++) {
            Setup setup = Protocols.setup(
                            """
                            transaction 89 "News"
                            parameters ( PATIENCE = 5 seconds )
                            message HELLO from Worker to [Boss] ( n uint )
                            message NEWS from Boss to [Worker] ( n uint )
                            actor Boss (
                                store ( all list<peer_id> )
                                trigger tell() in [IDLE]
                                state IDLE initial idle
                                state TELLING
                                state DONE terminal
                                IDLE -> IDLE on HELLO ( APPEND(all, message.sender) )
                                IDLE -> TELLING on tell when all != null and LENGTH(all) == 3 (
                                    BROADCAST(all, NEWS { n 1 })
                                )
                                TELLING -> DONE on timeout(PATIENCE)
                            )
                            actor Worker (
                                store ( n uint )
                                trigger greet(boss peer_id, n uint) in [IDLE]
                                state IDLE initial idle
                                state WAITING idle
                                state TOLD terminal
                                IDLE -> WAITING on greet ( store n  SEND(boss, HELLO) )
                                WAITING -> TOLD on NEWS
                            )
                            invariant NotAlone (
                                ANY(Worker, w => (w.state == Worker.TOLD) != (w.n == %d))
                                    or ANY(Boss, b => b.state != Boss.DONE)
                            )
                            """
                                    .formatted(number))
                    .withInstances(Protocols.counts("Worker", 3))
                    .withCalls(List.of(
                            "Worker[1].greet(Boss, 1)",
                            "Worker[2].greet(Boss, 2)",
                            "Worker[3].greet(Boss, 3)",
                            "Boss.tell()"))
                    .withTimers(Setup.Timers.LATE);
            assertViolated("invariant NotAlone", setup, new Faults(0, 0, 1, 0));
        }
    }

    @Test
    void theOrderOfAListMattersWhereItIsTheKeyOfAMap() {
        for (String key : List.of("[1, 2]", "[2, 1]")) {
            Setup setup = Protocols.setup(
                    """
                    transaction 89 "Keys"
                    function marked(key list<uint>) -> map<list<uint>, bool> ( marks = {}  marks[key] = true  RETURN marks )
                    actor Keeper (
                        store ( seen list<uint>  hurt bool )
                        trigger one() in [IDLE]
                        trigger two() in [IDLE]
                        trigger look() in [IDLE]
                        state IDLE initial idle
                        IDLE -> IDLE on one ( APPEND(seen, 1) )
                        IDLE -> IDLE on two ( APPEND(seen, 2) )
                        IDLE -> IDLE on look when seen != null ( hurt = marked(%s)[seen] )
                    )
                    invariant Unhurt ( ALL(Keeper, k => k.hurt == null) )
                    """
                            .formatted(key));
            assertViolated("invariant Unhurt", setup, Faults.NONE);
        }
    }

    @Test
    void aLiarMayLeaveAnOptionalFieldEmpty() {
        Setup setup = Protocols.setup(Protocols.QUESTION
                        .replace("to [Client] ( number uint )", "to [Client] ( number optional<uint> )")
                        .replace("( number = message.number )", "( number = MIN(message.number, 9) )")
                        .replaceAll("(?s)invariant.*", ""))
                .withByzantine(Protocols.counts("Server", 1));
        assertViolated("no fault", setup, new Faults(0, 0, 0, 1));
    }

    @Test
    void aBoundOfDepthLeavesOutNoRunThatIsShortEnough() {
        Setup setup = Protocols.setup(
                """
                transaction 88 "Short"
                parameters ( PATIENCE = 5 seconds )
                actor Slow (
                    state A initial  state B  state C  state DONE terminal
                    A -> B on timeout(PATIENCE)
                    B -> C on timeout(PATIENCE)
                    C -> DONE on timeout(PATIENCE)
                )
                actor Hasty (
                    state AWAKE initial  state HURT terminal
                    AWAKE -> HURT on timeout(PATIENCE)
                )
                invariant Unhurt ( ALL(Hasty, h => h.state != Hasty.HURT) )
                """);

        Report report = new Explorer(setup).explore(Faults.NONE, new Bounds(1_000, 2), true, Progress.NONE);

        assertEquals(Report.Verdict.VIOLATED, report.verdict());
    }

    /** After a while First sends ONE and OPEN to a receiver, and tells Second, who may send it TWO. */
    private static Setup relayed(String receiver, String second) {
        return Protocols.setup(
                """
                transaction 87 "Relayed"
                parameters ( SHORT = 1 second  PATIENCE = 5 seconds )
                native function lucky() -> bool "omerta.test"
                message GO from First to [Second] ( receiver peer_id )
                message ONE from First to [Receiver] ( receiver peer_id )
                message OPEN from First to [Receiver] ( receiver peer_id )
                message TWO from Second to [Receiver] ( receiver peer_id )
                actor Receiver ( %s )
                actor Second ( store ( receiver peer_id ) %s )
                actor First (
                    store ( receiver peer_id  second peer_id )
                    trigger go(receiver peer_id, second peer_id) in [IDLE]
                    state IDLE initial idle
                    state WAITING
                    state DONE terminal
                    IDLE -> WAITING on go ( store receiver, second )
                    WAITING -> DONE on timeout(PATIENCE) ( SEND(receiver, ONE)  SEND(receiver, OPEN)  SEND(second, GO) )
                )
                invariant Unhurt ( ALL(Receiver, r => r.state != Receiver.HURT) )
                """
                        .formatted(receiver, second));
    }

    private static final String RELAY =
            """
            state IDLE initial idle
            state DONE terminal
            IDLE -> DONE on GO ( store receiver  SEND(receiver, TWO) )
            """;

    @Test
    void messagesThatMustWaitForALateTimerDoSoInEitherOrder() {
        Setup setup = relayed(
                """
                state IDLE initial idle
                state BUSY
                state READY idle
                state DONE terminal
                state HURT terminal
                IDLE -> BUSY on OPEN
                BUSY -> READY on timeout(PATIENCE)
                READY -> DONE on ONE
                READY -> HURT on TWO
                """,
                RELAY);
        assertViolated("invariant Unhurt", setup.withTimers(Setup.Timers.LATE), Faults.NONE);
        assertViolated("invariant Unhurt", setup.withTimers(Setup.Timers.TICKS), Faults.NONE);
    }

    @Test
    void aMessageThatMustWaitInAnOrderedChannelMayDoSoBehindThatOfAnother() {
        Setup setup = relayed(
                """
                state IDLE initial idle
                state READY idle
                state DONE terminal
                state HURT terminal
                IDLE -> READY on OPEN
                READY -> DONE on ONE
                READY -> HURT on TWO
                """,
                RELAY);
        assertViolated("invariant Unhurt", setup.withOrderedChannels(true), Faults.NONE);
    }

    @Test
    void aTimerThatWaitsForItsGuardSendsWhileOtherMessagesAreInFlight() {
        Setup setup = relayed(
                """
                state IDLE initial idle
                state DONE terminal
                state HURT terminal
                IDLE -> DONE on ONE
                IDLE -> DONE on OPEN
                IDLE -> HURT on TWO
                """,
                """
                state IDLE initial idle
                state DONE terminal
                IDLE -> IDLE on GO ( store receiver )
                IDLE -> DONE on timeout(SHORT) when receiver != null ( SEND(receiver, TWO) )
                """);
        assertViolated("invariant Unhurt", setup.withTimers(Setup.Timers.TICKS), Faults.NONE);
    }

    /** A receiver whose timer runs out before its guard holds, and which awaits no TWO. */
    private static Setup wakened(String guard, String more) {
        return relayed(
                        """
                        store ( since timestamp )
                        state NEW initial
                        state IDLE idle
                        state DONE terminal
                        state HURT terminal
                        NEW -> IDLE auto ( since = NOW() )
                        IDLE -> HURT on timeout(SHORT) when NOW() - since >= PATIENCE and (%s)
                        %s
                        """
                                .formatted(guard, more),
                        RELAY)
                .withTimers(Setup.Timers.TICKS);
    }

    @Test
    void aMessageThatNobodyAwaitsLetsATimerTryItsGuardAgain() {
        assertViolated("invariant Unhurt", wakened("true", "IDLE -> DONE on ONE  IDLE -> DONE on OPEN"), Faults.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lucky()", "not lucky()"})
    void aMessageIsNotInVainIfAHostCanAnswerOtherwise(String guard) {
        assertViolated(
                "invariant Unhurt", wakened(guard, "IDLE -> DONE on stop  trigger stop() in [IDLE]"), Faults.NONE);
    }

    @Test
    void aMessageMayLeaveJustAfterItsRecipientHasCrashed() {
        Setup setup = Protocols.setup(
                        """
                        transaction 87 "After the crash"
                        message MORE from Sender to [Sender] ( receiver peer_id )
                        message ONE from Sender to [Receiver] ( receiver peer_id )
                        message TWO from Sender to [Receiver] ( receiver peer_id )
                        actor Sender (
                            store ( receiver peer_id )
                            trigger go(receiver peer_id) in [IDLE]
                            state IDLE initial idle
                            state BETWEEN idle
                            state DONE terminal
                            IDLE -> BETWEEN on go ( store receiver  SEND(receiver, ONE)  SEND(peer_id, MORE) )
                            BETWEEN -> DONE on MORE ( SEND(receiver, TWO) )
                        )
                        actor Receiver (
                            state IDLE initial idle
                            state DONE terminal
                            state HURT terminal
                            IDLE -> DONE on ONE
                            IDLE -> HURT on TWO
                        )
                        invariant Unhurt ( ALL(Receiver, r => r.state != Receiver.HURT) )
                        """)
                .withOrderedChannels(true);
        assertViolated("invariant Unhurt", setup, new Faults(0, 0, 1, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void ofTwoVotesOfOneVoterEitherMayBeTheFirst(int own) {
        Setup setup = Protocols.setup(
                """
                transaction 87 "Two votes"
                message VOTE from Voter to [Clerk] ( voter peer_id  n uint )
                actor Voter (
                    trigger vote(clerk peer_id) in [IDLE]
                    state IDLE initial idle
                    state DONE terminal
                    IDLE -> DONE on vote ( SEND(clerk, VOTE { voter peer_id, n 1 })  SEND(clerk, VOTE { voter peer_id, n 2 }) )
                )
                actor Clerk (
                    store ( members list<peer_id>  votes list<VOTE> )
                    state NEW initial
                    state KEEPING idle
                    state READY idle
                    state COUNTING idle
                    state HURT terminal
                    trigger count() in [READY]
                    NEW -> KEEPING auto ( votes = [{ voter peer_id, n %d }] )
                    KEEPING -> KEEPING on VOTE ( members = [peer_id, message.sender]  APPEND(votes, message) )
                    KEEPING -> READY auto when LENGTH(votes) == 3
                    READY -> COUNTING on count
                    COUNTING -> HURT collect VOTE from members until 2 by voter on message.n into votes
                )
                invariant Unhurt ( ALL(Clerk, c => c.state != Clerk.HURT) )
                """
                        .formatted(own));
        assertViolated("invariant Unhurt", setup, Faults.NONE);
    }
}
