package io.omerta.node.rent.socket;

import io.omerta.node.api.JobRequests;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.ops.ShortPath;
import io.omerta.node.rent.RentException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * A node that has run since before an upgrade from release 0.5 or earlier. It ignores the fields that it lacks, so it is only asked to
 * wind down.
 *
 * @param controlSocket which only such a node has
 */
record OlderNode(Path controlSocket) {
    private static final Set<Class<?>> ENDING_WORK = Set.of(
            VmRequests.ListVms.class,
            VmRequests.Release.class,
            VmRequests.RentedOut.class,
            VmRequests.Reclaim.class,
            JobRequests.ListJobs.class,
            JobRequests.ListJobEnds.class,
            JobRequests.ViewJob.class,
            JobRequests.EndJob.class);

    /** The one that runs in the folder of a socket. Its own socket may also be left from a crash. */
    static Optional<OlderNode> beside(Path socket) {
        Path control = socket.resolveSibling("socket");
        if (control.equals(socket) || !Files.exists(control)) {
            return Optional.empty();
        }
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX);
                ShortPath path = new ShortPath(control)) {
            probe.configureBlocking(false);
            boolean unused = probe.connect(UnixDomainSocketAddress.of(path.get()));
            return Optional.of(new OlderNode(control));
        } catch (IOException nobodyListens) {
            return Optional.empty();
        }
    }

    /** Whether a request goes to the {@link #controlSocket}. */
    boolean controls(Request request) {
        return request instanceof NodeRequests.Stop || request instanceof NodeRequests.Drain;
    }

    /** @throws RentException unless the request may go to the usual socket */
    void requireKnown(Request request) {
        if (!ENDING_WORK.contains(request.getClass())) {
            throw new RentException(
                    "this node knows no command of this release, since it runs an older one; restart it with"
                            + " \"omerta node stop --drain\" and \"omerta node start\"");
        }
    }
}
