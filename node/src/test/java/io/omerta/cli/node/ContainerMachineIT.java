package io.omerta.cli.node;

import static io.omerta.node.container.TestImage.tar;
import static io.omerta.node.container.TestImage.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.container.MockRegistry;
import io.omerta.node.container.TestImage;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Container images on real VMs, used through the command line and OpenSSH's tools. */
class ContainerMachineIT {
    private static final String REPORT = "#!/bin/sh\necho \"$MODE|$PWD|$HOME|$(id -u)|$(id -G)|$*\" > /dev/stdout\n";

    @TempDir
    Path folder;

    private LocalNetwork.Result machine(String... words) {
        List<String> line = new ArrayList<>(
                List.of("machine", words[0], "--data", folder.resolve("bob").toString()));
        line.addAll(List.of(words).subList(1, words.length));
        Transcript transcript = Transcript.ofFiles();
        int status = Omerta.run(transcript.terminal(), line.toArray(String[]::new));
        return new LocalNetwork.Result(status, transcript.out(), transcript.err());
    }

    /** Runs a program that sees none of this user's registry logins. */
    private String run(List<String> command) throws Exception {
        Path errors = folder.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectError(errors.toFile());
        builder.environment()
                .putAll(Map.of(
                        "DOCKER_CONFIG",
                        folder.toString(),
                        "REGISTRY_AUTH_FILE",
                        folder.resolve("none").toString()));
        Process process = builder.start();
        String output = text(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output + Files.readString(errors));
        return output;
    }

    private String rent(String command, String image) throws Exception {
        return run(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Omerta.class.getName(),
                        "machine",
                        command,
                        "--data",
                        "bob",
                        "--memory",
                        "192MiB",
                        "--allow",
                        "none",
                        "--image",
                        image))
                .strip();
    }

    @Test
    void imagesRunWithTheirSettings() throws Exception {
        Guests.qemu();
        Image small = Guests.image(Guests.store());
        String busybox = text(Guests.firstFile(Guests.store(), small, "bin/busybox"));
        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("ann");
            network.configure("ann", "{kind: qemu, count: 2, price: 0}");
            network.start("ann");
            network.join("bob", "ann");
            network.admit("ann", "bob");
            ImageStore images = new ImageStore(network.folder("bob").images());
            ClientTools.addSmallImage(network.folder("bob"));
            machine("run").refused("COMMAND is missing");
            machine("run", "--image", "./app.tar").refused("--oci FILE");

            usePulledImage(busybox);

            Path bare = new TestImage(
                            Map.of("User", "77:78", "Entrypoint", List.of("./id"), "Cmd", List.of("-G")),
                            "gz",
                            tar("id=" + busybox))
                    .layout(folder.resolve("bare"));
            machine("image", "add", "bare", "--oci", bare.toString()).succeeded();
            assertEquals("78", rent("run", "bare"), "an image needs no shell and no account");

            machine("image", "add", "bare", "--oci", bare.toString(), "--ignore-config")
                    .succeeded();
            Path disk = images.file(
                    images.find("bare").orElseThrow().part(Image.Role.ROOT).orElseThrow());
            assertEquals("", run(List.of("unsquashfs", "-cat", disk.toString(), ".omerta-image")));
        }
    }

    /** A layer with this computer's Perl, which GNU parallel needs on the other side. */
    private byte[] perl() throws Exception {
        Guests.program("parallel", "parallel");
        run(List.of("sh", "-c", "tar -chf perl.tar $(ldd /usr/bin/perl | grep -o '/[^ ]*') -C /usr bin/perl"));
        return Files.readAllBytes(folder.resolve("perl.tar"));
    }

    private void usePulledImage(String busybox) throws Exception {
        TestImage image = new TestImage(
                Map.of("User", "web", "WorkingDir", "/srv/my app", "Env", List.of("PATH=/opt:/bin", "MODE=it's $x=1")),
                "zstd",
                tar(
                        "bin/sh=" + busybox,
                        "opt/report=" + REPORT,
                        "etc/passwd=web:x:33:34::/home/web:/bin/false\n",
                        "etc/group=staff:x:50:web\n",
                        "etc/nsswitch.conf=passwd: compat\n"),
                perl());
        String reference;
        String id;
        try (MockRegistry registry = new MockRegistry(image)) {
            reference = registry.host() + "/team/app:1";
            id = rent("request", reference);
        }
        assertTrue(machine("image").succeeded().contains("/team/app@sha256:"));
        machine("run", "--image", reference).refused("COMMAND is missing"); // found without the registry

        Files.writeString(folder.resolve("config"), machine("ssh-config").succeeded());
        Path file = Files.writeString(folder.resolve("file"), "content\n");
        String host = id.substring(0, 6) + ".omerta";
        assertEquals(
                "it's $x=1|/srv/my app|/home/web|33|34 50|a\n",
                run(List.of("ssh", "-F", "config", host, "\"$SHELL\" -c 'report a'")));
        run(List.of("ssh", "-vv", "-E", "ssh.log", "-F", "config", host, "true"));
        assertTrue(
                Files.readString(folder.resolve("ssh.log")).contains("open confirm rwindow 1048576"),
                "uploads stall on a small SSH window");
        run(List.of("scp", "-s", "-F", "config", "file", host + ":sent"));
        LocalNetwork.Result copy = machine("copy", file.toString(), id + ":renamed.txt");
        copy.succeeded();
        assertTrue(copy.err().contains(":renamed.txt/file"), copy.err());
        Files.writeString(folder.resolve("batch"), "get \"/srv/my app/sent\" one\nget renamed.txt/file two\n");
        run(List.of("sftp", "-F", "config", "-b", "batch", host));
        assertEquals("content\ncontent\n", run(List.of("cat", "one", "two")));
        assertEquals(
                "it's $x=1|/srv/my app|/home/web|33|34 50|b c\n",
                run(List.of(
                        "env",
                        "PARALLEL_HOME=" + Files.createDirectory(folder.resolve("parallel")),
                        "parallel",
                        "--ssh",
                        "ssh -F config",
                        "--sshlogin",
                        "1/" + host,
                        "report",
                        ":::",
                        "b c")));
        machine("release", id).succeeded();
    }
}
