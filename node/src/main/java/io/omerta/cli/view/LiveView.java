package io.omerta.cli.view;

import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.FolderReplay;
import io.omerta.node.recording.Replay;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.reports.view.Recording;
import io.omerta.reports.view.Stretch;
import io.omerta.scenarios.builtin.SeenSteps;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.view.RecordedSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What live nodes recorded, as one recording: their machines take all inputs again, and what one node sent is found again at the
 * one that received it. Nodes on several computers are as far apart in it as their clocks are.
 */
final class LiveView {
    private final List<Path> folders;
    private final List<PeerId> peers = new ArrayList<>();
    private final List<Seen> steps = new ArrayList<>();

    /** A step of a machine by the clock of its node. */
    private record Seen(long nowNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {}

    /** What a message is known by at both ends. */
    private record Route(Hash session, int from, int to, String message) {}

    private LiveView(List<Path> folders) {
        this.folders = folders;
    }

    /** Whether a folder is that of a node, or holds such folders. */
    static boolean isOfNodes(Path folder) {
        return Files.isDirectory(folder) && !folders(folder).isEmpty();
    }

    private static List<Path> folders(Path folder) {
        if (isNode(folder)) {
            return List.of(folder);
        }
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.filter(LiveView::isNode).sorted().toList();
        } catch (IOException e) {
            throw new InvalidInputException("cannot read " + folder + ": " + FileTrouble.reason(e), e);
        }
    }

    private static boolean isNode(Path folder) {
        NodeFolder node = new NodeFolder(folder);
        return Files.exists(node.config()) && node.hasIdentity();
    }

    /**
     * Folders of nodes that have a recording: the folder itself, or those in it.
     *
     * @throws InvalidInputException if none of them has recorded anything
     */
    static List<Path> nodes(Path folder) {
        List<Path> recorded = folders(folder).stream()
                .filter(each -> Files.exists(new NodeFolder(each).recording()))
                .toList();
        if (recorded.isEmpty()) {
            throw new InvalidInputException(folder + ": nothing was recorded here; set recording.enabled to true in "
                    + new NodeFolder(folders(folder).get(0)).config() + " and start the node again");
        }
        return recorded;
    }

    /**
     * @param folders of the nodes
     * @param passphrase that seals their identities, or null
     */
    static Recording of(List<Path> folders, char @Nullable [] passphrase, Showing showing) {
        LiveView view = new LiveView(folders);
        try (ProgressLine line = new ProgressLine(showing.terminal())) {
            for (int node = 0; node < folders.size(); node++) {
                view.replay(node, passphrase, line);
            }
        }
        return view.recording(showing.stretch());
    }

    private void replay(int node, char @Nullable [] passphrase, ProgressLine line) {
        NodeFolder folder = new NodeFolder(folders.get(node));
        peers.add(folder.peerId(passphrase));
        Watcher watcher = new Watcher(node);
        Runnable progress = ShownProgress.ofInputs(line, "node " + (node + 1) + " of " + folders.size() + ": ");
        Replay.Result result = new FolderReplay(folder)
                .run(folder.recording(), NodeConfig.read(folder.config()), passphrase, watcher, now -> {
                    watcher.nowNanos = now;
                    progress.run();
                });
        if (result.difference() != null) {
            line.println(folders.get(node) + " diverges from its recording here: " + result.difference());
        }
    }

    private Recording recording(Stretch stretch) {
        steps.sort(Comparator.comparingLong(Seen::nowNanos));
        long begin = steps.isEmpty() ? 0 : steps.get(0).nowNanos();
        Recording recording = new Recording(
                new Recording.Stage(
                        folders.size() == 1 ? "A live node" : folders.size() + " live nodes",
                        folders.get(0).toAbsolutePath().getParent() + ", " + steps.size() + " state machine steps",
                        List.of("nodes"),
                        List.of("nodes"),
                        new int[folders.size()],
                        folders.stream()
                                .map(folder -> folder.getFileName().toString())
                                .toList()),
                stretch);
        SeenSteps seen = new SeenSteps(
                Stream.of(ShippedTransactions.values())
                        .map(ShippedTransactions::compile)
                        .toList(),
                new SeenSteps.Peers(
                        peers::get,
                        peer -> IntStream.of(peers.indexOf(peer))
                                .filter(node -> node >= 0)
                                .findFirst(),
                        nanos -> (begin + nanos) / 1_000_000),
                new RecordedSteps(recording));
        Map<Route, Deque<Long>> sent = new LinkedHashMap<>();
        for (Seen step : steps) {
            long time = step.nowNanos() - begin;
            if (step.input() instanceof MachineInput.Received received) {
                int from = peers.indexOf(received.sender());
                Deque<Long> times = sent.get(new Route(
                        step.session().session(),
                        from,
                        step.node(),
                        received.message().name()));
                Long since = times == null ? null : times.poll();
                if (since != null) {
                    recording.message(
                            since, time, from, step.node(), received.message().name(), 0, "");
                }
            }
            seen.stepped(time, step.node(), step.session(), step.input(), step.outcome());
            for (MachineEffect effect : step.outcome().effects()) {
                int to = effect instanceof MachineEffect.Send send ? peers.indexOf(send.to()) : -1;
                if (to >= 0 && to != step.node()) {
                    String message = ((MachineEffect.Send) effect).message().name();
                    sent.computeIfAbsent(
                                    new Route(step.session().session(), step.node(), to, message),
                                    any -> new ArrayDeque<>())
                            .add(time);
                }
            }
        }
        return recording;
    }

    /** Keeps the steps of one node. */
    private final class Watcher implements PeerObserver {
        private final int node;
        private long nowNanos;

        Watcher(int node) {
            this.node = node;
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            steps.add(new Seen(nowNanos, node, session, input, outcome));
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {}

        @Override
        public void refused(PeerRefusal reason, String detail) {}
    }
}
