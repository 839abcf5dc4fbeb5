package io.omerta.node.compute;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Machines that are only processes which answer for themselves. They keep nobody in and nobody out: for networks on one
 * computer and for tests.
 */
public final class ProcessMachines implements Machines {
    private static final String PID_FILE = "pid";

    /** As long as a session waits for its machine: a busy computer starts a process when it gets to it. */
    private static final long START_SECONDS = 300;

    /**
     * An answer that comes later is worth nothing. A process answers in far less, unless the computer is busy, and then it must not
     * seem to be gone.
     */
    private static final long ANSWER_MILLIS = 5_000;

    private static final HexFormat HEX = HexFormat.of();

    private static final List<String> COMMAND = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx32m",
            "-Xss512k",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            MachineProcess.class.getName());

    private final IntSupplier countMax;
    private final Set<Hash> made = new HashSet<>();

    /** As many as are wanted. */
    public ProcessMachines() {
        this(() -> Integer.MAX_VALUE);
    }

    /** @param countMax how many there may be at once */
    public ProcessMachines(IntSupplier countMax) {
        this.countMax = countMax;
    }

    /** Whether a session has its machine, or could have one now. */
    public synchronized boolean hasRoom(Hash session) {
        return made.contains(session) || made.size() < countMax.getAsInt();
    }

    /** Two sessions may have been offered the last place. */
    private synchronized void takePlace(Hash session) throws IOException {
        if (!hasRoom(session)) {
            throw new IOException("all of its VMs are taken");
        }
        made.add(session);
    }

    @Override
    public Running create(Hash session, Path folder) throws IOException {
        takePlace(session);
        ProcessBuilder builder = new ProcessBuilder(COMMAND).redirectError(ProcessBuilder.Redirect.DISCARD);
        // Not as an argument: the system shows the arguments of a process only if they are short.
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = builder.start();
        Files.writeString(folder.resolve(PID_FILE), Long.toString(process.pid()), StandardCharsets.US_ASCII);
        Answering machine = new Answering(process);
        String key = machine.nextLine(TimeUnit.SECONDS.toMillis(START_SECONDS))
                .orElseThrow(
                        () -> new IOException("its process has ended, or said nothing for " + START_SECONDS + " s"));
        machine.key = PeerId.of(HEX.parseHex(key));
        return machine;
    }

    @Override
    public void remove(Hash session, Path folder) throws IOException {
        end(folder);
        synchronized (this) {
            made.remove(session);
        }
    }

    private static void end(Path folder) throws IOException {
        String pid;
        try {
            pid = Files.readString(folder.resolve(PID_FILE), StandardCharsets.US_ASCII);
        } catch (NoSuchFileException neverStarted) {
            return; // a process whose number was not written down ends with its input, when this node's life does
        }
        Optional<ProcessHandle> process = pid.isEmpty() ? Optional.empty() : ProcessHandle.of(Long.parseLong(pid));
        if (process.isPresent() && isMachine(process.get())) {
            process.get().destroyForcibly();
            KilledProcess.awaitEnd(process.get());
        }
    }

    /** The number may meanwhile be another's. */
    private static boolean isMachine(ProcessHandle process) {
        return process.isAlive()
                && process.info()
                        .arguments()
                        .map(arguments -> List.of(arguments).contains(MachineProcess.class.getName()))
                        .orElse(false);
    }

    private static final class Answering implements Running {
        /** In place of a line when there are no more. */
        private static final String END = "";

        private final BufferedWriter questions;
        private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        private PeerId key = PeerId.of(new byte[PeerId.BYTES]);

        Answering(Process process) {
            this.questions = process.outputWriter(StandardCharsets.US_ASCII);
            Thread reader = new Thread(() -> read(process.inputReader(StandardCharsets.US_ASCII)), "machine");
            reader.setDaemon(true);
            reader.start();
        }

        private void read(BufferedReader lines) {
            lines.lines().forEach(answers::add);
            answers.add(END);
        }

        Optional<String> nextLine(long millisMax) {
            try {
                return Optional.ofNullable(answers.poll(millisMax, TimeUnit.MILLISECONDS))
                        .filter(line -> !line.equals(END));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }

        @Override
        public PeerId key() {
            return key;
        }

        @Override
        public String endpoint() {
            return "127.0.0.1:0";
        }

        @Override
        public synchronized Optional<Signature> answer(Hash session, ByteString nonce) {
            try {
                answers.clear(); // of questions that were given up
                questions.write(HEX.formatHex(session.toByteArray()) + " " + HEX.formatHex(nonce.toByteArray()) + "\n");
                questions.flush();
            } catch (IOException ended) {
                return Optional.empty();
            }
            return nextLine(ANSWER_MILLIS).map(line -> Signature.of(HEX.parseHex(line)));
        }
    }
}
