package io.omerta.cli.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A Slurm on the loopback interface; everything it needs is in one folder, and it ends with the test. */
final class LocalSlurm implements AutoCloseable {
    private static final int MOST_LOOKS = 100;

    private final Path folder;
    private final int nodes;
    private final List<String> pidFiles = new ArrayList<>();

    private LocalSlurm(Path folder, int nodes) {
        this.folder = folder;
        this.nodes = nodes;
    }

    /** What this machine lacks to run one, or "". */
    static String missing() {
        for (Map.Entry<String, String> program : Map.of(
                        "slurmctld", "slurmctld", "slurmd", "slurmd", "sbatch", "slurm-client", "munged", "munge")
                .entrySet()) {
            if (!Files.isExecutable(Path.of("/usr/sbin", program.getKey()))
                    && !Files.isExecutable(Path.of("/usr/bin", program.getKey()))) {
                return "needs Slurm: Debian's package " + program.getValue();
            }
        }
        return System.getProperty("user.name").equals("root") ? "" : "needs root, as Slurm's daemons do";
    }

    /** @param nodes of one core each, node1 and so on */
    static LocalSlurm start(Path folder, int nodes) throws Exception {
        LocalSlurm slurm = new LocalSlurm(folder, nodes);
        try {
            slurm.startAll();
            return slurm;
        } catch (Exception | AssertionError failure) {
            slurm.close();
            throw failure;
        }
    }

    private void startAll() throws Exception {
        byte[] key = new byte[1024];
        new SecureRandom().nextBytes(key);
        Files.write(folder.resolve("key"), key);
        run(List.of("chmod", "400", folder.resolve("key").toString()));
        pidFiles.add("munged.pid");
        run(List.of(
                "munged",
                "--force",
                "--key-file=" + folder.resolve("key"),
                "--socket=" + folder.resolve("munge.socket"),
                "--pid-file=" + folder.resolve("munged.pid"),
                "--log-file=" + folder.resolve("munged.log"),
                "--seed-file=" + folder.resolve("munged.seed")));
        Files.createDirectories(folder.resolve("state"));
        String host = InetAddress.getLocalHost().getHostName().replaceFirst("\\..*", "");
        List<String> declared = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            Files.createDirectories(folder.resolve("node" + node));
            declared.add("NodeName=node" + node + " NodeHostname=HOST NodeAddr=127.0.0.1 Port=" + freePort()
                    + " CPUs=1 State=UNKNOWN");
        }
        Files.writeString(
                configuration(),
                """
                ClusterName=test
                SlurmctldHost=HOST(127.0.0.1)
                SlurmctldPort=CONTROL
                SlurmUser=root
                SlurmdUser=root
                AuthType=auth/munge
                AuthInfo=socket=FOLDER/munge.socket
                CryptoType=crypto/munge
                CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
                StateSaveLocation=FOLDER/state
                SlurmdSpoolDir=FOLDER/%n
                SlurmctldPidFile=FOLDER/slurmctld.pid
                SlurmdPidFile=FOLDER/%n.pid
                SlurmctldLogFile=FOLDER/slurmctld.log
                SlurmdLogFile=FOLDER/%n.log
                ProctrackType=proctrack/linuxproc
                TaskPlugin=task/none
                SelectType=select/cons_tres
                SelectTypeParameters=CR_Core
                ReturnToService=2
                SwitchType=switch/none
                MpiDefault=none
                SlurmdTimeout=10
                NODES
                PartitionName=main Nodes=ALL Default=YES MaxTime=INFINITE State=UP
                """
                        .replace("NODES", String.join("\n", declared))
                        .replace("HOST", host)
                        .replace("CONTROL", Integer.toString(freePort()))
                        .replace("FOLDER", folder.toString()));
        pidFiles.add("slurmctld.pid");
        run(List.of("slurmctld"));
        for (int node = 1; node <= nodes; node++) {
            pidFiles.add("node" + node + ".pid");
            run(List.of("slurmd", "-N", "node" + node));
        }
    }

    /** Ends everything that runs on a node at once, as a power cut does. */
    void lose(String node) throws IOException {
        List<ProcessHandle> all = new ArrayList<>();
        ProcessHandle.of(Long.parseLong(
                        Files.readString(folder.resolve(node + ".pid")).strip()))
                .ifPresent(all::add);
        // The keeper of a task is nobody's child any more, but the task's script lies in the folder of its node.
        String scripts = folder.resolve(node) + "/";
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(scripts))
                .flatMap(script ->
                        Stream.concat(script.parent().stream(), Stream.concat(Stream.of(script), script.descendants())))
                .forEach(all::add);
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** What the environment variable SLURM_CONF has to say to everybody who speaks to it. */
    Path configuration() {
        return folder.resolve("slurm.conf");
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("start.log").toFile()));
        builder.environment().put("SLURM_CONF", configuration().toString());
        String path = builder.environment().getOrDefault("PATH", "");
        builder.environment().put("PATH", path + ":/usr/sbin");
        int exit = builder.start().waitFor();
        if (exit != 0) {
            throw new AssertionError(
                    command.get(0) + " ended with " + exit + ": " + Files.readString(folder.resolve("start.log")));
        }
    }

    /** Ends what was started, by the process ids that it has written. */
    @Override
    public void close() throws Exception {
        for (int i = pidFiles.size() - 1; i >= 0; i--) {
            Path file = folder.resolve(pidFiles.get(i));
            if (!Files.isRegularFile(file)) {
                continue;
            }
            ProcessHandle process = ProcessHandle.of(
                            Long.parseLong(Files.readString(file).strip()))
                    .orElse(null);
            if (process != null) {
                process.destroy();
                for (int look = 0; look < MOST_LOOKS && process.isAlive(); look++) {
                    Thread.sleep(50);
                }
                process.destroyForcibly();
            }
        }
    }
}
