package io.omerta.node.devnet;

import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** Does what the owners of a devnet's nodes do, and waits for what should follow, but not for ever. */
final class Owners {
    /** What is waited for. */
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    private static final long POLL_MILLIS = 10;

    private final List<Member> members;
    private final long patienceMillis;

    Owners(List<Member> members, long patienceMillis) {
        this.members = members;
        this.patienceMillis = patienceMillis;
    }

    void trigger(int member, SessionKey session, String trigger, Value... arguments) throws StepFailedException {
        SessionCommand command = new SessionCommand.Trigger(session, trigger, List.of(arguments));
        require(members.get(member).peer().command(command), members.get(member).name() + " takes no command");
    }

    /** Waits for a machine to be in one of some states; fails at once when it has ended in another one. */
    void awaitState(int member, SessionKey session, String... states) throws InterruptedException, StepFailedException {
        Member who = members.get(member);
        List<String> wanted = List.of(states);
        List<String> other = new ArrayList<>();
        await(who.name() + " comes to " + String.join(" or ", wanted) + " in " + session, () -> {
            String state = who.state(session);
            boolean ended = who.peer()
                    .book()
                    .machine(session)
                    .filter(machine -> machine.state().terminal())
                    .isPresent();
            if (ended && !wanted.contains(who.state(session))) { // it may have ended since the first look
                other.add(state);
            }
            return ended || wanted.contains(state);
        });
        require(
                other.isEmpty(),
                who.name() + " has ended " + session + " with " + String.join("", other) + " instead of "
                        + String.join(" or ", wanted) + reason(member, session));
    }

    /** Why a machine has ended, if it says so. */
    private String reason(int member, SessionKey session) {
        Value reason = variable(member, session, "reason");
        return reason instanceof Value.EnumMember named
                ? ", because of " + named.name()
                : reason instanceof Text text ? ", because " + text.text() : "";
    }

    void await(String what, Condition condition) throws InterruptedException, StepFailedException {
        long until = System.nanoTime() + patienceMillis * 1_000_000;
        while (!condition.holds()) {
            if (System.nanoTime() - until > 0) {
                throw new StepFailedException("this did not happen in " + patienceMillis / 1_000 + " s: " + what);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** A variable of a machine; absent if there is no such machine. */
    Value variable(int member, SessionKey session, String name) {
        return members.get(member)
                .peer()
                .book()
                .machine(session)
                .map(machine -> machine.variable(name))
                .orElse(Value.Absent.INSTANCE);
    }

    static void require(boolean condition, String otherwise) throws StepFailedException {
        if (!condition) {
            throw new StepFailedException(otherwise);
        }
    }

    /** Looks at a member between two inputs. */
    static <T> T look(Member member, Function<Peer, T> question) throws InterruptedException {
        try {
            return member.peer().look(question).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(member.name() + " does not answer: " + e.getMessage(), e);
        }
    }
}
