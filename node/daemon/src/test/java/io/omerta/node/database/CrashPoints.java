package io.omerta.node.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.util.Environment;

/**
 * Every state in which a crash can leave a folder while a program works on it. The program runs once under {@code strace}, and its
 * system calls are repeated on a {@link ModelDisk}, as in Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014). It can
 * also be run again with a real fault at each of its writes.
 *
 * <p>The program {@linkplain #say says} what others know by then, so that a check can tell what must have survived.
 */
public final class CrashPoints {
    /** Looks at the folder after a crash, and may change it. */
    public interface Check {
        void run(List<String> said) throws Exception;
    }

    /** {@code -Domerta.faults.files=REGEX} repeats the faults on some files only. Tests then miss their count of runs. */
    private static final String FILES = System.getProperty("omerta.faults.files", ".*");

    public enum Fault {
        KILL("signal=KILL"),
        FULL_DISK("error=ENOSPC");

        private final String injection;

        Fault(String injection) {
            this.injection = injection;
        }
    }

    private record Point(String name, List<String> said) {}

    /** A thread's so-manieth call of one kind on a file. */
    private record Step(String call, Path file, int number) {}

    private static final String UNFINISHED = " <unfinished ...>";
    private static final String RESUMED = " resumed>";
    private static final String SAID = "said ";
    private static final String CALLS =
            "openat,write,pwrite64,ftruncate,fsync,fdatasync,/^rename,/^link,/^unlink,/^mkdir,/^rmdir";
    private static final Pattern LINE = Pattern.compile("(\\d+) +(\\w+)\\((.*)\\) += (\\d+).*");

    private final Path folder;
    private final List<String> program = new ArrayList<>();
    private final SortedMap<Path, ByteBuffer> before;
    private final ModelDisk disk;
    private final List<String> said = new ArrayList<>();
    private final Map<SortedMap<Path, ByteBuffer>, Point> points = new LinkedHashMap<>();
    private final Map<String, Integer> callsOfThreads = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();

    private CrashPoints(Path folder, Class<?> main, String... args) throws IOException {
        this.folder = folder;
        this.before = ModelDisk.read(folder);
        this.disk = new ModelDisk(before);
        program.add(ProcessHandle.current().info().command().orElseThrow());
        program.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        // Otherwise the program would unpack the database's library, in thousands of traced writes.
        String library = Environment.getJniLibraryFileName("rocksdb");
        try (InputStream packed = Environment.class.getResourceAsStream("/" + library)) {
            Files.copy(packed, folder.resolveSibling(library), StandardCopyOption.REPLACE_EXISTING);
        }
        program.add("-Djava.library.path=" + folder.getParent());
        program.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        program.addAll(List.of(args));
    }

    /** For the program. */
    public static void say(String text) {
        System.out.print(SAID + text + "\n");
    }

    /**
     * Runs a program to its end. Its syncs are slowed, so that whatever does not wait for one overtakes it.
     *
     * @param folder an absolute path without links, within a temporary folder; the program names its files by it
     */
    public static CrashPoints record(Path folder, Class<?> main, String... args) throws Exception {
        CrashPoints points = new CrashPoints(folder, main, args);
        Path log = Files.createTempFile("omerta-calls-", "");
        try {
            Process run = points.start(
                    "-o",
                    log.toString(),
                    "--seccomp-bpf",
                    "-y",
                    "-xx",
                    "-s1048576",
                    "-e",
                    "trace=" + CALLS,
                    "-e",
                    "inject=fdatasync:delay_enter=30ms");
            String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, run.waitFor(), output);
            String inFolder =
                    HexFormat.of().withPrefix("\\x").formatHex(folder.toString().getBytes(StandardCharsets.UTF_8));
            try (Stream<String> lines = Files.lines(log)) {
                Map<String, String> unfinished = new LinkedHashMap<>();
                lines.map(line -> whole(line, unfinished))
                        .filter(line -> line.contains(" write(1<") || line.contains(inFolder))
                        .filter(line -> !line.contains(" = -1 ") && !line.contains(" = ?"))
                        .forEachOrdered(points::repeat);
            }
        } finally {
            Files.delete(log);
        }
        assertEquals(
                withoutLogs(ModelDisk.read(folder)),
                withoutLogs(points.disk.content(path -> true)),
                "the model has missed a change of the folder");
        return points;
    }

    /** Another thread's call splits a line in two. The first half gives an empty line, and the second the whole. */
    private static String whole(String line, Map<String, String> unfinished) {
        String thread = line.substring(0, line.indexOf(' '));
        if (line.endsWith(UNFINISHED)) {
            unfinished.put(thread, line.substring(0, line.length() - UNFINISHED.length()));
            return "";
        }
        int resumed = line.indexOf(RESUMED);
        return resumed < 0 ? line : unfinished.remove(thread) + line.substring(resumed + RESUMED.length());
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("strace", "-f", "-qq"));
        command.addAll(List.of(options));
        command.addAll(program);
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** The database's own messages would make each state a new one. */
    private static SortedMap<Path, ByteBuffer> withoutLogs(SortedMap<Path, ByteBuffer> content) {
        content.keySet().removeIf(CrashPoints::isLog);
        return content;
    }

    private static boolean isLog(Path path) {
        return path.getFileName().toString().startsWith("LOG");
    }

    private void repeat(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalStateException("strace has written " + line);
        }
        String call = parts.group(2);
        List<String> args = List.of(parts.group(3).split(", "));
        int result = Integer.parseInt(parts.group(4));
        List<Path> paths = call.contains("write")
                ? List.of()
                : args.stream()
                        .filter(arg -> arg.startsWith("\""))
                        .map(arg -> Path.of(text(arg)))
                        .toList();
        if (args.get(0).startsWith("1<")) {
            hear(text(args.get(1)));
        } else if (call.equals("openat")) {
            disk.open(result, paths.get(0), args.get(2));
        } else if (call.startsWith("rename")) {
            disk.rename(paths.get(0), paths.get(1));
        } else if (call.startsWith("link")) {
            disk.link(paths.get(0), paths.get(1));
        } else if (call.startsWith("mkdir")) {
            disk.makeFolder(paths.get(0));
        } else if (!paths.isEmpty()) {
            disk.remove(paths.get(0));
        } else if (Path.of(text(args.get(0))).startsWith(folder)) {
            repeatOnFile(parts.group(1), call, args, result);
        }
        note("after " + call + " " + text(args.get(call.equals("openat") ? 1 : 0)));
    }

    private void hear(String output) {
        said.addAll(saidIn(output));
    }

    private static List<String> saidIn(String output) {
        return output.lines()
                .filter(line -> line.startsWith(SAID))
                .map(line -> line.substring(SAID.length()))
                .toList();
    }

    private void repeatOnFile(String thread, String call, List<String> args, int result) {
        int descriptor = Integer.parseInt(args.get(0).substring(0, args.get(0).indexOf('<')));
        Path file = Path.of(text(args.get(0)));
        switch (call) {
            case "ftruncate" -> disk.truncate(descriptor, Integer.parseInt(args.get(1)));
            case "fsync", "fdatasync" -> disk.sync(descriptor);
            default -> {
                byte[] bytes = Arrays.copyOf(bytes(args.get(1)), result);
                // A write without a position appends, or the comparison after the run fails.
                int position = call.equals("write") ? disk.length(descriptor) : Integer.parseInt(args.get(3));
                // A few bytes within one sector are written whole.
                if (result > 2 * Long.BYTES) {
                    disk.write(descriptor, position, Arrays.copyOf(bytes, result / 2));
                    note("within a write to " + file);
                }
                disk.write(descriptor, position, bytes);
            }
        }
        Step step = new Step(call, file, callsOfThreads.merge(thread + call + file, 1, Integer::sum));
        if (!isLog(file) && !Files.isDirectory(file) && !steps.contains(step)) {
            steps.add(step);
        }
    }

    /** A later moment with the same files has said more, and so asks more of them. */
    private void note(String moment) {
        List<String> known = List.copyOf(said);
        points.put(withoutLogs(disk.content(path -> false)), new Point("power failure " + moment, known));
        for (Path kept : disk.unsynced()) {
            points.put(
                    withoutLogs(disk.content(kept::equals)),
                    new Point("power failure that keeps " + kept + ", " + moment, known));
        }
        points.put(withoutLogs(disk.content(path -> true)), new Point("kill " + moment, known));
    }

    /** Of a string, or of the path after a descriptor. */
    private static byte[] bytes(String arg) {
        StringBuilder hex = new StringBuilder();
        for (int at = arg.indexOf("\\x"); at >= 0; at = arg.indexOf("\\x", at + 4)) {
            hex.append(arg, at + 2, at + 4);
        }
        return HexFormat.of().parseHex(hex);
    }

    private static String text(String arg) {
        return new String(bytes(arg), StandardCharsets.UTF_8);
    }

    /** All that the whole run has said. */
    public List<String> said() {
        return List.copyOf(said);
    }

    /** Checks each state, or each so-manieth, and returns how many that were. */
    public int checkStates(int stride, Check check) throws IOException {
        List<SortedMap<Path, ByteBuffer>> states = List.copyOf(points.keySet());
        int checked = 0;
        for (int i = 0; i < states.size(); i += stride, checked++) {
            Point point = points.get(states.get(i));
            ModelDisk.put(states.get(i), folder);
            run(check, point.said(), point.name());
        }
        return checked;
    }

    /**
     * Runs the program again for each write and sync, or each so-manieth, which then meets a fault, as do the thread's later ones on
     * that file. Returns in how many runs that happened: threads do not group their writes alike each time.
     */
    public int checkFaults(Fault fault, int stride, Check check) throws Exception {
        int struck = 0;
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < steps.size(); i += stride) {
            Step step = steps.get(i);
            if (!step.file().getFileName().toString().matches(FILES)) {
                continue;
            }
            ModelDisk.put(before, folder);
            Process run = start(
                    // The filter spares all other system calls a stop, but strace injects no signal under it.
                    fault == Fault.KILL ? "-qq" : "--seccomp-bpf",
                    "-o",
                    "/dev/null",
                    "-P",
                    step.file().toString(),
                    "-e",
                    "trace=" + step.call(),
                    "-e",
                    "inject=" + step.call() + ":" + fault.injection + ":when=" + step.number() + "+");
            String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            struck += run.waitFor() == 0 ? 0 : 1;
            try {
                run(check, saidIn(output), fault + " at " + step + ", after\n" + output);
            } catch (AssertionError e) {
                // The whole series takes minutes, so it reports every step that fails.
                e.printStackTrace();
                failures.add(e.getMessage());
            }
        }
        assertEquals(List.of(), failures);
        return struck;
    }

    private static void run(Check check, List<String> said, String moment) {
        try {
            check.run(said);
        } catch (Exception | AssertionError e) {
            throw new AssertionError(moment + ": " + e, e);
        }
    }
}
