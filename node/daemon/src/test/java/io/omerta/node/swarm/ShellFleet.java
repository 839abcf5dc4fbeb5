package io.omerta.node.swarm;

import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/** Providers whose machines are folders of this computer, with its shell. They can be killed. */
final class ShellFleet implements Fleet {
    private static final long MICROS = 1_000_000;

    /** What one provider has. */
    private static final class Provider {
        final int count;
        final long micros;
        boolean dead;
        boolean paused;

        /** Whether its VMs are held for another member. */
        boolean held;

        int rented;

        Provider(int count, long micros) {
            this.micros = micros;
            this.count = count;
        }
    }

    /** Whether this node reaches nobody. */
    volatile boolean isCutOff;

    /** The machine of each command that nobody answered. */
    final Queue<String> unanswered = new ConcurrentLinkedQueue<>();

    /** Providers that alone cannot be reached. */
    final Set<PeerId> silent = ConcurrentHashMap.newKeySet();

    /** Providers that die as soon as they have handed over a result. */
    final Set<PeerId> dying = ConcurrentHashMap.newKeySet();

    /** Providers that fall silent, once, as soon as they have handed over a result. */
    final Set<PeerId> fading = ConcurrentHashMap.newKeySet();

    /** What happens at the last moment before a machine is given a command. */
    volatile Runnable beforeCommand = () -> {};

    /** The same, with the command. */
    volatile Consumer<String> beforeLine = line -> {};

    /** What happens before a machine is there, with who is told how far it is. */
    volatile Consumer<Consumer<String>> whileRenting = say -> {};

    /** How long it takes to give a machine back. */
    volatile long releaseMillis;

    /** The machines that were told to go on alone, and what comes of it where they do not. */
    final Set<String> left = ConcurrentHashMap.newKeySet();

    /** The VMs of which the job has said that it has what they hold. */
    final Set<String> fetched = ConcurrentHashMap.newKeySet();

    final Map<String, Leave> leaves = new ConcurrentHashMap<>();

    /** When every rental ends; 0 if that is unknown. An hour costs as much as a machine. */
    volatile long endMillis;

    final Queue<Long> extensions = new ConcurrentLinkedQueue<>();
    final Queue<String> uploads = new ConcurrentLinkedQueue<>();
    volatile boolean lacksMoney;

    /** The providers that were told that a job waits. */
    final Set<PeerId> awaited = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final Map<PeerId, Provider> providers = new LinkedHashMap<>();
    private final List<ShellMachine> machines = new ArrayList<>();
    private final Map<String, List<Machine>> byJob = new ConcurrentHashMap<>();
    private int numbers;
    private long spentMicros;

    ShellFleet(Path folder) {
        this.folder = folder;
    }

    static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }

    synchronized void add(int provider, int count) {
        add(provider, count, MICROS);
    }

    /** @param micros what each of its machines costs */
    synchronized void add(int provider, int count, long micros) {
        providers.put(peer(provider), new Provider(count, micros));
    }

    /** Kills a provider with everything that runs there. */
    synchronized void kill(int provider) {
        kill(peer(provider));
    }

    private synchronized void kill(PeerId provider) {
        providers.get(provider).dead = true;
        machines.stream().filter(machine -> machine.provider.equals(provider)).forEach(ShellMachine::die);
    }

    /** Gives the provider's VMs notice. It offers none until {@link #resume}, or none that is free if the notice is for a turn. */
    synchronized void giveNotice(int provider, Notice.Reason reason, long millis) {
        Notice notice = new Notice(reason, nowMillis() + millis);
        providers.get(peer(provider)).paused = notice.isUrgent();
        providers.get(peer(provider)).held = true;
        machines.stream()
                .filter(machine -> machine.provider.equals(peer(provider)))
                .forEach(machine -> machine.notice = notice);
    }

    /** Ends the VMs that have a notice. */
    synchronized void endNotices() {
        machines.stream().filter(machine -> machine.notice != null).forEach(ShellMachine::die);
    }

    synchronized void resume(int provider) {
        providers.get(peer(provider)).paused = false;
        providers.get(peer(provider)).held = false;
    }

    @Override
    public String waitAt(PeerId provider) {
        awaited.add(provider);
        return "this node is next";
    }

    /** Lets the machines that were rented be found again, as after a restart of the node. */
    synchronized void reconnect() {
        machines.forEach(machine -> machine.interrupted = false);
    }

    synchronized int rented() {
        return providers.values().stream().mapToInt(provider -> provider.rented).sum();
    }

    synchronized List<PeerId> used() {
        return machines.stream().map(machine -> machine.provider).distinct().toList();
    }

    @Override
    public synchronized List<Place> places() {
        return providers.entrySet().stream()
                .filter(entry -> !entry.getValue().dead
                        && !entry.getValue().paused
                        && !isCutOff
                        && !silent.contains(entry.getKey()))
                .map(entry -> new Place(
                        entry.getKey(),
                        entry.getValue().held ? 0 : entry.getValue().count - entry.getValue().rented,
                        entry.getValue().micros,
                        false))
                .toList();
    }

    @Override
    public Machine rent(PeerId provider, Consumer<String> say) throws IOException {
        whileRenting.accept(say);
        if (lacksMoney) {
            throw new NoMoneyException("confirmed at noon");
        }
        return rent(provider);
    }

    private synchronized Machine rent(PeerId provider) throws IOException {
        Provider from = providers.get(provider);
        if (from == null || from.dead || from.held || from.rented == from.count) {
            throw new IOException("it has none");
        }
        from.rented++;
        spentMicros += from.micros;
        ShellMachine machine = new ShellMachine("m" + numbers++, provider);
        machines.add(machine);
        return machine;
    }

    @Override
    public synchronized List<Machine> present() {
        return machines.stream()
                .filter(machine -> !machine.dead && !machine.released)
                .<Machine>map(machine -> machine)
                .toList();
    }

    @Override
    public synchronized long spentMicros() {
        return spentMicros;
    }

    /** The same providers, of whose machines and costs a job sees only its own. */
    Fleet forOneJob(String job) {
        List<Machine> own = byJob.computeIfAbsent(job, unused -> new CopyOnWriteArrayList<>());
        return new Fleet() {
            @Override
            public List<Place> places() {
                return ShellFleet.this.places();
            }

            @Override
            public Machine rent(PeerId provider, Consumer<String> say) throws IOException {
                Machine machine = ShellFleet.this.rent(provider, say);
                own.add(machine);
                return machine;
            }

            @Override
            public String waitAt(PeerId provider) {
                return ShellFleet.this.waitAt(provider);
            }

            @Override
            public List<Machine> present() {
                return ShellFleet.this.present().stream().filter(own::contains).toList();
            }

            @Override
            public long spentMicros() {
                return own.size() * MICROS;
            }
        };
    }

    /** A script that keeps in a folder of the test what a machine has in /tmp. */
    static String inFolder(String script, Path folder) {
        return script.replaceAll("/tmp(/\\.?omerta-)", Matcher.quoteReplacement(folder.toString()) + "$1");
    }

    private final class ShellMachine implements Machine, Detachable {
        final String id;
        final PeerId provider;
        final Path own;
        final Set<Process> running = ConcurrentHashMap.newKeySet();
        volatile boolean dead;
        volatile Notice notice;
        volatile boolean released;
        volatile boolean interrupted;

        ShellMachine(String id, PeerId provider) throws IOException {
            this.id = id;
            this.provider = provider;
            this.own = Files.createDirectories(folder.resolve(id));
        }

        void die() {
            dead = true;
            running.forEach(process -> {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            });
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public PeerId provider() {
            return provider;
        }

        @Override
        public int run(String line, Reader reader) throws IOException {
            return execute(line, InputStream.nullInputStream(), reader);
        }

        @Override
        public int run(String line, InputStream input, Reader reader) throws IOException {
            uploads.add(id);
            return execute(line, input, reader);
        }

        @Override
        public Optional<Notice> notice() {
            return Optional.ofNullable(notice);
        }

        @Override
        public Optional<Term> term() {
            return endMillis == 0 ? Optional.empty() : Optional.of(new Term(endMillis, MICROS));
        }

        @Override
        public CompletableFuture<String> extend(long seconds) {
            synchronized (ShellFleet.this) {
                spentMicros += seconds * MICROS / 3_600;
            }
            extensions.add(seconds);
            return CompletableFuture.completedFuture("");
        }

        private int execute(String line, InputStream input, Reader reader) throws IOException {
            beforeCommand.run();
            beforeLine.accept(line);
            if (dead || released || interrupted || isSilent()) {
                unanswered.add(id);
                throw new IOException("nobody answers");
            }
            ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", inFolder(line, own))
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().put("HOME", own.toString());
            builder.environment()
                    .put("PROVIDER", "" + Integer.parseInt(provider.toHex().substring(0, 2), 16));
            Process process;
            synchronized (running) { // an interruption finds every process that has begun
                process = builder.start();
                running.add(process);
            }
            try (InputStream output = process.getInputStream()) {
                input.transferTo(process.getOutputStream());
                process.getOutputStream().close();
                reader.read(output);
                output.readAllBytes();
                int exitCode = process.waitFor();
                if (dead || interrupted) {
                    throw new IOException("the connection broke");
                }
                if (line.contains("/code") && dying.contains(provider)) {
                    kill(provider);
                }
                if (line.contains("/code") && fading.remove(provider)) {
                    silent.add(provider);
                }
                return exitCode;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } finally {
                running.remove(process);
            }
        }

        /** Ends what listens to the machine; the machine's own programs go on. */
        @Override
        public void interrupt() {
            interrupted = true;
            synchronized (running) {
                running.forEach(Process::destroyForcibly);
            }
        }

        @Override
        public String trouble() {
            return dead ? "its provider is dead" : "";
        }

        @Override
        public boolean isSilent() {
            return isCutOff || silent.contains(provider);
        }

        @Override
        public long aloneSeconds() {
            return 7_500;
        }

        @Override
        public void fetched() {
            fetched.add(id);
        }

        @Override
        public Leave leave() {
            left.add(id);
            return leaves.getOrDefault(id, Leave.GOES_ON);
        }

        @Override
        public void release() {
            interrupt();
            try {
                Thread.sleep(releaseMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            synchronized (ShellFleet.this) {
                if (!released) {
                    released = true;
                    providers.get(provider).rented--;
                }
            }
        }
    }
}
