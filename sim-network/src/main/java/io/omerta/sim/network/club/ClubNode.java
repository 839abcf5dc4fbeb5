package io.omerta.sim.network.club;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.v3.LedgerSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A member's node from one start to the next. Restored or not, it acts at once. */
final class ClubNode implements Machine {
    private static final int COMPACTED_FROM_ENTRIES = 1_000;

    private final Club club;
    private final Member member;
    private final Peer.Setup setup;
    private final Runnable afterInput;
    private final Peer peer;

    ClubNode(Club club, Member member, Peer.Setup setup, PeerObserver observer, Runnable afterInput) {
        this.club = club;
        this.member = member;
        this.setup = setup;
        this.afterInput = afterInput;
        if (member.isCopy) {
            member.isCopy = false;
            member.restoredMinute = club.minute();
            LedgerSetup.markRestored(member.store);
        }
        this.peer = new Peer(setup, observer, UnaryOperator.identity(), club.programs);
    }

    @Override
    public void on(long nowNanos, Input input, Effects host) {
        if (input instanceof Input.Start) {
            start(nowNanos, new OwnEffects(host));
        } else if (!(input instanceof Input.MessageReceived message) || member.neighbours.get(message.from())) {
            peer.on(nowNanos, input, new OwnEffects(host));
        }
        afterInput.run();
    }

    private void start(long nowNanos, Effects effects) {
        if (member.journal.size() > Math.max(COMPACTED_FROM_ENTRIES, 2 * member.compactedEntries)) {
            member.journal = new ArrayList<>(new JournalThinning(setup).thinned(member.journal, bytes -> true));
            member.compactedEntries = member.journal.size();
        }
        member.peer = peer;
        member.obstacle = "it replays its journal";
        peer.on(nowNanos, new Input.Start(List.copyOf(member.journal)), effects);
        member.obstacle = "";
    }

    /** Writes to the member's disk, and sends only over its connections. */
    private final class OwnEffects extends ForwardedEffects {
        private final Effects host;

        OwnEffects(Effects host) {
            super(host);
            this.host = host;
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload));
        }

        @Override
        public void send(int to, Parcel payload) {
            if (member.neighbours.get(to)) {
                host.send(to, payload);
            }
        }

        @Override
        public void append(byte[] entry) {
            member.journal.add(entry);
        }

        @Override
        public boolean keepsEntries() {
            return true;
        }
    }
}
