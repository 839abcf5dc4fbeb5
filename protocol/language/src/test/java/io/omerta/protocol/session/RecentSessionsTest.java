package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** An input reaches the machines that it is for, whichever the nodes of a thread have used last. */
class RecentSessionsTest {
    private static final String HEARER =
            """
            actor %s (
              state IDLE initial idle
              state HEARING
              state DONE terminal
              trigger hear() in [IDLE]
              IDLE -> HEARING on hear
              HEARING -> HEARING on CALL
              HEARING -> DONE on timeout(PATIENCE)
            )
            """;
    private static final String CALLING =
            """
            transaction 07 "Calling"
            parameters ( PATIENCE = 10 seconds "How long one hears" )
            message CALL from Caller to [Left, Right] ( amount uint )
            actor Caller (
              state IDLE initial idle
              state DONE terminal
              trigger call(whom peer_id) in [IDLE]
              IDLE -> DONE on call ( SEND(whom, CALL { amount 1 }) )
            )
            """
                    + HEARER.replace("%s", "Left") + HEARER.replace("%s", "Right");
    private static final Hash SESSION = Hash.ofWords(1, -1, 3, 4);

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final Hasher hasher = new SimulatedHasher();
    private final Programs programs = Programs.of(
            List.of(TransactionSpec.compile(Checker.check(Source.of("calling.omt", CALLING), ImportSource.none())
                    .requireModel())),
            hasher,
            identities.verifier(),
            1,
            1);
    private final List<String> reached = new ArrayList<>();
    private int callers;

    private SessionHost node(String name, int identity) {
        Signer signer = identities.signer(identity);
        return new SessionHost(
                new SessionHost.Setup(
                        new NodeIdentity(signer, hasher, identities.verifier(), ByteString.EMPTY),
                        Chain.begin(0, signer, hasher),
                        programs,
                        peer -> OptionalInt.of(0),
                        ChainTrust.NONE,
                        NativeLibrary.empty(),
                        SessionLimits.DEFAULT),
                new SessionObserver() {
                    @Override
                    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
                        if (input instanceof MachineInput.Received || input instanceof MachineInput.Expired) {
                            reached.add(name + " " + session.role());
                        }
                    }

                    @Override
                    public void refused(SessionRefusal reason, String detail) {
                        reached.add(reason.name());
                    }
                });
    }

    private static void trigger(SessionHost node, Effects effects, String role, String trigger, Value... arguments) {
        node.on(
                0,
                new SessionCommand.Trigger(new SessionKey("07", SESSION, role), trigger, List.of(arguments)).toInput(),
                effects);
    }

    /** Whom a message from a new caller reaches at a node of identity 0. */
    private List<String> call(SessionHost node) {
        List<Parcel> sent = new ArrayList<>();
        Effects wire = new ForwardedEffects(new NoEffects()) {
            @Override
            public void send(int to, byte[] payload) {
                sent.add(new Parcel.Bytes(payload));
            }

            @Override
            public void send(int to, Parcel payload) {
                sent.add(payload);
            }
        };
        trigger(
                node("caller", ++callers),
                wire,
                "Caller",
                "call",
                identities.signer(0).peerId());
        return give(node, new Input.MessageReceived(callers, sent.get(0)));
    }

    private List<String> give(SessionHost node, Input input) {
        reached.clear();
        node.on(0, input, new NoEffects());
        return List.copyOf(reached);
    }

    @Test
    void aMessageForSeveralRolesReachesThoseThatTheNodeHasJustThen() {
        SessionHost node = node("node", 0);
        trigger(node, new NoEffects(), "Left", "hear");
        assertEquals(List.of("node Left"), call(node));
        trigger(node, new NoEffects(), "Right", "hear");
        assertEquals(List.of("node Left", "node Right"), call(node));
        assertEquals(List.of("node Right"), give(node, new Input.TimerFired(1)));
        assertEquals(List.of("node Left"), call(node));
        assertEquals(List.of("node Left"), give(node, new Input.TimerFired(0)));
        assertEquals(List.of("NO_SESSION"), call(node));
    }

    @Test
    void twoNodesOfOneIdentityKeepTheirMachinesApart() {
        SessionHost one = node("one", 0);
        SessionHost twin = node("twin", 0);
        trigger(one, new NoEffects(), "Left", "hear");
        assertEquals(List.of("NO_SESSION"), call(twin));
        trigger(twin, new NoEffects(), "Left", "hear");
        assertEquals(List.of("one Left"), call(one));
        assertEquals(List.of("twin Left"), call(twin));
        assertEquals(List.of("NO_TIMER"), give(one, new Input.TimerFired(5 * (1L << 40))));
        assertEquals(List.of("twin Left"), give(twin, new Input.TimerFired(0)));
    }
}
