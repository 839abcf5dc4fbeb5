package io.omerta.cli.doctor;

import io.omerta.node.udp.UdpMesh;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/** Linux silently caps socket buffers at {@code net.core.rmem_max} and {@code wmem_max}; a small one drops bursts. */
public final class SocketBufferCheck {
    private static final String NAME = "UDP buffers";
    private static final int WANTED = UdpMesh.SOCKET_BUFFER_BYTES;

    private SocketBufferCheck() {}

    /** Requests the mesh's buffer sizes on an unbound socket and reports what was granted. */
    public static MachineCheck run() {
        try (DatagramChannel socket = DatagramChannel.open()) {
            socket.setOption(StandardSocketOptions.SO_RCVBUF, WANTED);
            socket.setOption(StandardSocketOptions.SO_SNDBUF, WANTED);
            return of(
                    socket.getOption(StandardSocketOptions.SO_RCVBUF),
                    socket.getOption(StandardSocketOptions.SO_SNDBUF));
        } catch (IOException e) {
            return new MachineCheck(
                    NAME,
                    MachineCheck.Status.WARN,
                    "cannot be set: " + e.getMessage(),
                    "allow UDP sockets to run a node");
        }
    }

    static MachineCheck of(int receiveBytes, int sendBytes) {
        String detail = receiveBytes / 1024 + " KiB to receive, " + sendBytes / 1024 + " KiB to send";
        return Math.min(receiveBytes, sendBytes) >= WANTED
                ? new MachineCheck(NAME, MachineCheck.Status.OK, detail, "")
                : new MachineCheck(
                        NAME,
                        MachineCheck.Status.WARN,
                        detail + "; below " + WANTED / 1024 + " KiB a node may drop packets in fast transfers",
                        "on Linux, run: sudo sysctl -w net.core.rmem_max=" + WANTED + " net.core.wmem_max=" + WANTED);
    }
}
