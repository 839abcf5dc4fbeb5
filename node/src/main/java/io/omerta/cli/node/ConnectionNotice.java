package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.Addresses;
import io.omerta.node.neighbours.ConnectionFinding;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the owner of a new or newly started node whether it reaches its network. */
final class ConnectionNotice {
    private static final int POLLS_MAX = 24;
    private static final long POLL_MILLIS = 500;

    private ConnectionNotice() {}

    /** Starts the node in the background, and waits until it has a peer or knows an obstacle. Returns the exit status. */
    static int afterStart(NodeIdentityOptions node, Terminal terminal) throws InterruptedException {
        NodeFolder folder = node.folder();
        int status = new DetachedStart(node, NodeConfig.read(folder.config()), terminal).run();
        if (status != CliExit.HELD.code()) {
            return status;
        }
        List<ConnectionFinding> findings = ConnectionFinding.ask(folder);
        for (int poll = 0;
                poll < POLLS_MAX && folder.wasInvited() && lacks(findings, "peers") && !lacks(findings, "member");
                poll++) {
            Thread.sleep(POLL_MILLIS);
            findings = ConnectionFinding.ask(folder);
        }
        for (ConnectionFinding finding : findings) {
            if (!finding.isProblem()) {
                terminal.out().println(finding.what() + ": " + finding.detail());
            } else if (!finding.what().equals("peers")
                    && (!finding.what().equals("member") || lacks(findings, "peers"))) {
                terminal.err().println("warning: " + finding.text());
            }
        }
        return status;
    }

    private static boolean lacks(List<ConnectionFinding> findings, String what) {
        return findings.stream().anyMatch(finding -> finding.what().equals(what) && finding.isProblem());
    }

    /** What can be said of an invite's addresses before they are tried. */
    static void ofInvite(List<BootstrapPeer> addresses, Terminal terminal) {
        if (addresses.isEmpty()) {
            return;
        }
        terminal.out()
                .println("will call: "
                        + addresses.stream().map(BootstrapPeer::address).collect(Collectors.joining(", ")));
        if (addresses.stream()
                .noneMatch(at ->
                        at.isLoopback() || at.literal().map(Addresses::isGlobal).orElse(true))) {
            terminal.err()
                    .println(
                            "warning: these are private addresses, which work only in the inviter's LAN; from elsewhere, ask the inviter to run \"omerta node invite --open-port\", then run \"omerta node connect ADDRESS\" with the public address");
        }
    }
}
