package io.omerta.node.swarm;

import static io.omerta.node.shell.ShellWord.quoted;

import io.omerta.node.file.DurableFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a machine's shell is told. Each attempt has a folder, and whoever makes it runs the task: so one that is asked for again, after
 * a broken connection or a restart of this node, is not run again. It goes on when nobody listens.
 */
final class TaskScript {
    /** See {@link #interrupt}. */
    static final int UNBEGUN = 3;

    private static final int HEADER_BYTES_MAX = 100;

    private static final String MARK = "omerta";
    private static final String REMOVED = "removed";
    private static final String KILLED = "killed";
    private static final Pattern TIMES = Pattern.compile("([0-9]+\\.[0-9]+) ([0-9]+\\.[0-9]+)\n");

    /** Starts the answer about an attempt that has not ended. The sizes of its logs follow. */
    private static final String RUNNING = "...\n";

    /** How an attempt has taken {@link #interrupt}. */
    enum Signal {
        OBEYED,
        /** It was killed after the grace. */
        IGNORED
    }

    private final FolderScript folders;
    private final JobOrder order;
    /** Hidden, since tasks tidy up with {@code rm -rf /tmp/*}. */
    private final String folder;
    /** Where machines of a job that an earlier version has begun keep it. */
    private final String earlierFolder;

    TaskScript(JobOrder order) {
        this.order = order;
        this.folders = new FolderScript(order);
        this.folder = folder(order.id());
        this.earlierFolder = "/tmp/omerta-" + order.id();
    }

    /** Results could not be kept on this side; the machine still has them. */
    static final class KeepingException extends IOException {
        private static final long serialVersionUID = 1;

        KeepingException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    static String folder(String job) {
        return "/tmp/.omerta-" + job;
    }

    /**
     * Defines what runs one attempt, or waits for its end if it was begun already. The task writes into pipes: a file would begin anew
     * whenever it opens {@code /dev/stdout}. Something that it leaves in the background may keep them open, so all is written as soon
     * as their readers have ended or sleep, and is taken to be after ten seconds. It has a session of its own, for
     * scripts end what they have begun with {@code kill 0}. The files that record its end get their space beforehand, as it may fill the disk.
     */
    private String definition() {
        return folders.definition()
                + folders.signalling()
                + """
                [ ! -d EARLIER ] || [ -e FOLDER ] || ln -s EARLIER FOLDER
                mkdir -p -m 700 FOLDER
                written() {
                    omerta_looks=0
                    while read omerta_id omerta_name omerta_state omerta_rest 2>/dev/null <"/proc/$1/stat"; do
                        [ "$omerta_state" != Z ] || break
                        [ "$omerta_state" != S ] && [ $((omerta_looks += 1)) -lt 1000 ] || return 0
                        sleep 0.01 2>/dev/null || { sleep 1; omerta_looks=$((omerta_looks + 100)); }
                    done
                    wait "$1"
                }
                full() {
                    for omerta_blocks in $(stat -f -c %a/%b "$omerta_work" FOLDER); do
                        case $omerta_blocks in 0/[1-9]*) return 0 ;; esac
                    done
                    return 1
                }
                run() {
                    [ -z "${OMERTA_QUEUE:-}" ] || [ ! -f FOLDER/closing ] || exit
                    if ! mkdir "FOLDER/$1" 2>/dev/null; then
                        until [ -f "FOLDER/$1/code" ]; do sleep 1; done
                        return
                    fi
                    echo $$ >"FOLDER/$1/shell"
                    for omerta_file in code.new times symptoms; do echo >"FOLDER/$1/$omerta_file"; done
                    omerta_kills=$(grep -s ^oom_kill /proc/vmstat) omerta_symptoms=
                    mkfifo "FOLDER/$1/busy" "FOLDER/$1/to-out" "FOLDER/$1/to-err"
                    cat <"FOLDER/$1/to-out" >"FOLDER/$1/out" &
                    omerta_out=$!
                    cat <"FOLDER/$1/to-err" >"FOLDER/$1/err" &
                    omerta_err=$!
                    command exec 9<>"FOLDER/$1/busy"
                    read omerta_began omerta_idle </proc/uptime
                    (cd "${OMERTA_WORKDIR:-$HOME}"; exec setsid sh -c "$omerta_start" sh "$1" "$2") </dev/null >"FOLDER/$1/to-out" 2>"FOLDER/$1/to-err" 9>&-
                    omerta_code=$?
                    if [ -f "FOLDER/$1/signalled" ]; then
                        omerta_code=143
                        while omerta_lives "$1"; do sleep 0.2 2>/dev/null || sleep 1; done
                    fi
                    read omerta_ended omerta_idle </proc/uptime
                    written $omerta_out && written $omerta_err || omerta_symptoms=cut
                    [ -p "FOLDER/$1/to-err" ] || omerta_code=lost
                    [ "$omerta_kills" = "$(grep -s ^oom_kill /proc/vmstat)" ] || omerta_symptoms="$omerta_symptoms oom"
                    if full || { [ $omerta_code != 0 ] && tail -c 2000 "FOLDER/$1/err" | grep -qi 'no space left on device'; }; then
                        omerta_symptoms="$omerta_symptoms full"
                    fi
                    omerta_finish "$1" $omerta_code
                    echo $omerta_code 1<>"FOLDER/$1/code.new"
                    echo "$omerta_began $omerta_ended" 1<>"FOLDER/$1/times"
                    echo $omerta_symptoms 1<>"FOLDER/$1/symptoms"
                    mv "FOLDER/$1/code.new" "FOLDER/$1/code"
                    exec 9>&-
                }
                """
                        .replace("EARLIER", earlierFolder)
                        .replace("FOLDER", folder);
    }

    private String call(Attempt attempt) {
        List<String> arguments = order.plan().arguments();
        return (arguments.isEmpty() ? "" : "export OMERTA_ARG=" + quoted(arguments.get(attempt.task())) + "\n")
                + "OMERTA_TASK=" + attempt.task() + " OMERTA_TASKS=" + order.count() + "\n"
                + "export OMERTA_TASK OMERTA_TASKS\n"
                + "run " + attempt.name() + " " + quoted(order.line(attempt.task())) + "\n";
    }

    /** The second {@code setsid} leads a session already, and so forks. After {@code &}, tasks could not be interrupted by a signal. */
    private static String inBackground(String script) {
        return "setsid setsid sh -c " + quoted(script) + " </dev/null >/dev/null 2>&1\n";
    }

    /** Lets a machine run several attempts, one after the other. */
    String queue(List<Attempt> attempts) {
        StringBuilder script = new StringBuilder(definition());
        script.append("echo $$ >").append(folder).append("/queue\n");
        attempts.forEach(attempt -> script.append(call(attempt)));
        String file = folder + "/queue-$$"; // thousands of tasks are too long for an argument
        return definition() + "printf %s " + quoted(script.toString()) + " >" + file + "\n" + "OMERTA_QUEUE=" + file
                + " " + inBackground(". \"$OMERTA_QUEUE\"");
    }

    /**
     * Runs one attempt unless that is done or will be, waits for its end and writes what came of it: no more than it announces, for
     * what a task has left in the background may go on writing.
     */
    String result(Attempt attempt) {
        return result(attempt, Integer.MAX_VALUE, false);
    }

    /**
     * The same, but it answers that the attempt {@link #isRunning} after a while.
     *
     * <p>It blocks on the pipe "busy", which the attempt holds open, because polling takes much of a slow VM's time.
     *
     * @param looks how long it waits, in fifths of a second
     * @param wasRunning whether an earlier call has answered so
     */
    String result(Attempt attempt, int looks, boolean wasRunning) {
        String own = folder + "/" + attempt.name();
        // Without a queue, kill must not be asked: that of BusyBox takes an empty word for its own group.
        return definition() + "omerta_left=" + looks + " omerta_begun=" + (wasRunning ? "1" : "") + "\n"
                + """
                queued() { [ -s FOLDER/queue ] && kill -0 "$(cat FOLDER/queue)" 2>/dev/null; }
                until [ -f OWN/code ]; do
                if [ -d OWN ]; then
                omerta_begun=1
                if read omerta_shell 2>/dev/null <OWN/shell && ! kill -0 "$omerta_shell" 2>/dev/null; then
                [ -f OWN/code ] || { echo MARK KILLED; exit; }
                fi
                [ $((omerta_left -= 1)) -gt 0 ] || { echo ...; stat -c %s OWN/out OWN/err; exit; }
                if [ -p OWN/busy ] && command -v timeout >/dev/null; then
                  (exec 3<>OWN/busy <OWN/busy 3>&- >/dev/null 2>&1; exec timeout $((omerta_left / 5 + 1)) cat) || omerta_left=0
                  [ ! -f OWN/code ] && [ $omerta_left != 0 ] || continue
                fi
                elif [ -n "${omerta_begun:-}" ]; then
                echo MARK REMOVED; exit
                elif ! queued; then
                """
                        .replace("OWN", own)
                        .replace("FOLDER", folder)
                        .replace("MARK", MARK)
                        .replace("KILLED", KILLED)
                        .replace("REMOVED", REMOVED)
                + inBackground(definition() + call(attempt))
                + """
                fi
                sleep 0.2 2>/dev/null || sleep 1
                done
                if [ -f OWN/ignored ]; then echo IGNORED
                elif [ -f OWN/signalled ]; then echo SIGNALLED
                else
                set -- $(cat OWN/code) $(wc -c <OWN/out) $(wc -c <OWN/err)
                echo MARK "$@"
                head -c "$2" OWN/out; head -c "$3" OWN/err
                fi
                """
                        .replace("IGNORED", Signal.IGNORED.name())
                        .replace("SIGNALLED", Signal.OBEYED.name())
                        .replace("OWN", own)
                        .replace("MARK", MARK);
    }

    /** Whether the answer to {@link #result} is that the attempt still runs. Consumes nothing. */
    static boolean isRunning(BufferedInputStream output) throws IOException {
        output.mark(RUNNING.length());
        String start = new String(output.readNBytes(RUNNING.length()), StandardCharsets.UTF_8);
        output.reset();
        return start.equals(RUNNING);
    }

    /**
     * Reads the answer to {@link #result} if it is that the attempt was interrupted, and otherwise nothing. That answer has no logs,
     * since the time is needed for the checkpoint.
     */
    static Optional<Signal> signal(BufferedInputStream output) throws IOException {
        for (Signal signal : Signal.values()) {
            byte[] line = (signal.name() + "\n").getBytes(StandardCharsets.UTF_8);
            output.mark(line.length);
            if (Arrays.equals(line, output.readNBytes(line.length))) {
                return Optional.of(signal);
            }
            output.reset();
        }
        return Optional.empty();
    }

    /** Whether the answer about a running attempt shows other log sizes than these. */
    static boolean hasNewLogs(InputStream output, long outBytes, long errBytes) throws IOException {
        return !new String(output.readNBytes(HEADER_BYTES_MAX), StandardCharsets.UTF_8)
                .equals(RUNNING + outBytes + "\n" + errBytes + "\n");
    }

    /** Writes a piece of an attempt's "out" or "err". */
    String log(Attempt attempt, String stream, long offset, int bytesMax) {
        return "tail -c +" + (offset + 1) + " " + folder + "/" + attempt.name() + "/" + stream + " | head -c "
                + bytesMax;
    }

    /** Writes when an attempt began and ended, by the machine's clock: this node may have been away. */
    String times(Attempt attempt) {
        return "cat " + folder + "/" + attempt.name() + "/times 2>/dev/null\n";
    }

    /** How long an attempt took by its {@link #times}; nothing if the machine has not written them down. */
    static OptionalDouble seconds(InputStream output) throws IOException {
        Matcher times = TIMES.matcher(new String(output.readNBytes(HEADER_BYTES_MAX), StandardCharsets.UTF_8));
        return times.matches()
                ? OptionalDouble.of(Double.parseDouble(times.group(2)) - Double.parseDouble(times.group(1)))
                : OptionalDouble.empty();
    }

    /** Writes one line with the words that {@link Symptoms} reads. */
    String symptoms(Attempt attempt) {
        return "echo $(" + folders.symptoms(attempt) + "read words 2>/dev/null <" + folder + "/" + attempt.name()
                + "/symptoms && echo $words)\n";
    }

    /**
     * Exits with status 0 if an attempt has not begun and now never will. A link takes the place of its folder in one step, so the
     * script may be interrupted and repeated.
     */
    String withdraw(Attempt attempt) {
        return definition()
                + """
                mkdir -p %1$s/withdrawn && true >%1$s/withdrawn/code && ln -sn withdrawn %1$s/%2$s 2>/dev/null
                [ -L %1$s/%2$s ]
                """
                        .formatted(folder, attempt.name());
    }

    /** Withdraws or kills an attempt. Exits with status 0 once it is over, or with 1 after ten seconds. */
    String cancel(Attempt attempt) {
        String isOver = "[ -f " + folder + "/" + attempt.name() + "/code ]";
        return withdraw(attempt) + isOver + " || {\n" + folders.kill(attempt) + "}\nn=0; until " + isOver
                + "; do [ $((n += 1)) -le 50 ] || exit 1; sleep 0.2; done\n";
    }

    /**
     * Stops the VM's queue, sends an attempt SIGTERM unless it has ended, and kills it after the grace. It is marked first: a task
     * that saves its state and exits with 0 has no result. Exits with {@link #UNBEGUN} if it has not begun and now never will.
     */
    String interrupt(Attempt attempt, long graceMillis) {
        return folders.signalling()
                + """
                mkdir -p -m 700 FOLDER; true >FOLDER/closing
                [ -d OWN ] || { mkdir -p FOLDER/withdrawn && true >FOLDER/withdrawn/code && ln -sn withdrawn OWN 2>/dev/null; }
                [ ! -L OWN ] || exit UNBEGUN
                [ ! -f OWN/code ] || exit 0
                true >OWN/signalled || exit 1
                omerta_signal NAME TERM
                now() { read omerta_now omerta_idle </proc/uptime; omerta_now=${omerta_now%.*}${omerta_now#*.}; }
                now; omerta_until=$((omerta_now + GRACE))
                while [ ! -f OWN/code ] && now && [ $omerta_now -lt $omerta_until ]; do sleep 0.2 2>/dev/null || sleep 1; done
                ! omerta_lives NAME || { true >OWN/ignored; omerta_signal NAME KILL; }
                exit 0
                """
                        .replace("OWN", folder + "/" + attempt.name())
                        .replace("FOLDER", folder)
                        .replace("NAME", attempt.name())
                        .replace("UNBEGUN", "" + UNBEGUN)
                        .replace("GRACE", "" + graceMillis / 10);
    }

    /** Frees what the results of an attempt take. */
    String forget(Attempt attempt) {
        return folders.forget(attempt) + "rm -f " + folder + "/" + attempt.name() + "/*out " + folder + "/"
                + attempt.name() + "/*err";
    }

    /**
     * Keeps what came of an attempt.
     *
     * @param folder for the task's output and error
     * @return its exit code
     * @throws KeepingException if it cannot be written here
     * @throws IOException if it does not come whole
     */
    static int keep(InputStream output, int task, Path folder) throws IOException {
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        for (int octet = output.read(); octet != '\n'; octet = output.read()) {
            if (octet < 0 || header.size() > HEADER_BYTES_MAX) {
                throw new IOException("the VM does not report the result of task " + task);
            }
            header.write(octet);
        }
        String[] words = header.toString(StandardCharsets.UTF_8).strip().split(" +", -1);
        if (List.of(words).equals(List.of(MARK, REMOVED))) {
            throw new IOException("task " + task + " has removed what it wrote: leave /tmp/.omerta-* on its VM alone");
        }
        if (List.of(words).equals(List.of(MARK, KILLED))) {
            throw new IOException(
                    "the shell that waited for task " + task + " was killed, by a task or for want of memory");
        }
        int exitCode;
        long outBytes;
        long errBytes;
        try {
            if (words.length != 4 || !words[0].equals(MARK)) {
                throw new NumberFormatException("words");
            }
            exitCode = Integer.parseInt(words[1]);
            outBytes = Long.parseLong(words[2]);
            errBytes = Long.parseLong(words[3]);
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the VM could not save the result of task " + task + ": its disk, which is its memory, may be full",
                    e);
        }
        long spare = JobFolder.spareBytes(folder);
        if (outBytes > spare || errBytes > spare - Math.max(0, outBytes)) {
            throw new KeepingException(new IOException("task " + task + " has written "
                    + ((outBytes >> 20) + (errBytes >> 20)) + " MiB, and the disk of " + folder + " has "
                    + (spare >> 20) + " to spare"));
        }
        copy(output, outBytes, folder.resolve(task + ".out"));
        copy(output, errBytes, folder.resolve(task + ".err"));
        return exitCode;
    }

    /** Stores so many bytes durably, or nothing. */
    private static void copy(InputStream from, long bytes, Path file) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".part");
        write(from, bytes, draft);
        try {
            DurableFile.commit(draft, file);
        } catch (IOException e) {
            throw new KeepingException(e);
        }
    }

    /** Writes so many bytes to a draft, which is deleted if that fails. */
    static void write(InputStream from, long bytes, Path draft) throws IOException {
        byte[] piece = new byte[64 << 10];
        try (OutputStream to = opened(draft)) {
            for (long left = bytes; left > 0; ) {
                int length = from.read(piece, 0, (int) Math.min(left, piece.length));
                if (length < 0) {
                    throw new IOException("the connection to the VM broke");
                }
                try {
                    to.write(piece, 0, length);
                } catch (IOException full) {
                    throw new KeepingException(full);
                }
                left -= length;
            }
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    private static OutputStream opened(Path file) throws IOException {
        try {
            return Files.newOutputStream(file);
        } catch (IOException e) {
            throw new KeepingException(e);
        }
    }
}
