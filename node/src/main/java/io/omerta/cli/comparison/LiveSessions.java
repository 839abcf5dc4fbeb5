package io.omerta.cli.comparison;

import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.Member;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Live nodes whose owners want what those of the simulated ones wanted, at the same times. */
final class LiveSessions implements AutoCloseable {
    private static final long REST_NANOS = 2_000_000_000;
    private static final long POLL_MILLIS = 50;

    private final List<Member> members;
    private final ScenarioClock clock;
    private final long sessionNanos;
    private final SessionTally tally;
    private final Set<Hash> used = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService owners =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "owners"));

    /** @param sessionNanos how long a consumer uses a machine */
    LiveSessions(Devnet devnet, ScenarioClock clock, long sessionNanos, SessionTally tally) {
        this.members = devnet.members();
        this.clock = clock;
        this.sessionNanos = sessionNanos;
        this.tally = tally;
        for (int node = 0; node < members.size(); node++) {
            members.get(node).peer().book().listen(new Owner(node));
        }
    }

    /** Lets the sessions begin, and reads the ledgers when nothing more can happen or the scenario has ended. */
    Ledgers live(List<SimulatedSessions.Lock> locks, long durationNanos) throws InterruptedException {
        long last = 0;
        for (SimulatedSessions.Lock lock : locks) {
            last = Math.max(last, lock.atNanos());
            owners.schedule(
                    () -> members.get(lock.consumer()).peer().command(lock.command()),
                    lock.atNanos() - clock.sinceNanos(),
                    TimeUnit.NANOSECONDS);
        }
        long busy = last;
        while (clock.sinceNanos() < durationNanos && clock.sinceNanos() - busy < REST_NANOS) {
            Thread.sleep(POLL_MILLIS);
            if (!members.stream().allMatch(member -> member.isAtRest() && isAllFirm(member))) {
                busy = Math.max(busy, clock.sinceNanos());
            }
        }
        Ledgers ledgers = tally.newLedgers();
        IntStream.range(0, members.size())
                .forEach(node -> new LiveLedger(members.get(node).peer()).read(own -> {
                    ledgers.read(node, own.node().history());
                    return true;
                }));
        return ledgers;
    }

    private static boolean isAllFirm(Member member) {
        return new LiveLedger(member.peer()).read(own -> own.node()
                .history()
                .firm()
                .hasAccountsOf(own.node().history().ledger()));
    }

    @Override
    public void close() {
        owners.shutdownNow();
    }

    private final class Owner implements SessionBook.Listener {
        private final int node;

        Owner(int node) {
            this.node = node;
        }

        @Override
        public void moved(SessionKey session, Configuration machine) {
            if (session.transaction().equals(ShippedTransactions.METERING.id())
                    && session.role().equals("Consumer")
                    && machine.state().name().equals("METERED")
                    && used.add(session.session())) {
                SessionCommand end = new SessionCommand.Trigger(session, "stop", List.of(new Value.EnumMember("DONE")));
                owners.schedule(() -> members.get(node).peer().command(end), sessionNanos, TimeUnit.NANOSECONDS);
            }
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            tally.stepped(clock.sinceNanos(), node, session, input, outcome);
        }
    }
}
