package io.omerta.node.udp.routers;

import io.omerta.mesh.Mesh;
import io.omerta.mesh.MeshBuilder;
import io.omerta.mesh.PeerPath;
import io.omerta.node.link.AddressText;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;

/** A peer of the mesh library. Given an address it prints an invite; given an invite, its path to the inviter. Ends with its input. */
final class LibraryMember {
    private LibraryMember() {}

    public static void main(String[] arguments) throws Exception {
        boolean joins = arguments[0].startsWith("omerta:");
        MeshBuilder builder = Mesh.builder().onRequest("echo", (from, payload) -> payload);
        try (Mesh mesh =
                (joins ? builder.join(arguments[0]) : builder.bind(new InetSocketAddress(Member.PORT))).start()) {
            if (joins) {
                PeerId inviter = Mesh.inviter(arguments[0]);
                mesh.awaitPeer(inviter, Duration.ofMinutes(1));
                int echoed = mesh.request(inviter, "echo", new byte[500_000], Duration.ofMinutes(1))
                        .get()
                        .length;
                PeerPath path = mesh.path(inviter).orElseThrow();
                System.out.println(
                        path.kind() + " " + AddressText.of(path.address().orElseThrow()) + " " + echoed);
            } else {
                System.out.println(mesh.invite(arguments[0], Duration.ofHours(1)));
            }
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }
}
