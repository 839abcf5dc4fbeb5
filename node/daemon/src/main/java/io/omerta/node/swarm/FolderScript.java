package io.omerta.node.swarm;

import static io.omerta.node.shell.ShellWord.quoted;

import io.omerta.node.api.TaskPlan;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The shell code for task folders on a VM. Under {@code $omerta_work}, {@code in} holds the job's inputs, and each attempt has a copy
 * named after it. Outputs are streamed from there, and stay until the node has stored them.
 */
final class FolderScript {
    /** What can be fetched from a task folder. */
    enum Part {
        OUTPUTS,
        CHECKPOINT
    }

    /** Or {@code program | tee log} would pass when the program fails. A shell that lacks the option would exit at it. */
    private static final String PIPEFAIL = "if (set -o pipefail) 2>/dev/null; then set -o pipefail; fi; ";

    /**
     * Sets {@code $omerta_shell} to a shell with that option. The dash of Debian 12 and Ubuntu 24.04 lacks it, and the options make their Bash
     * start, expand and echo as dash does. BusyBox is the last resort, since it prefers its own programs to those of the image.
     */
    private static final String CHOOSE_SHELL = """
            omerta_shell=sh
            (set -o pipefail) 2>/dev/null ||
            for omerta_shell in 'bash --norc -p +B -O xpg_echo -O inherit_errexit' /.omerta/bin/sh sh; do
            $omerta_shell -c 'set -o pipefail' 2>/dev/null && break
            done
            """;

    private final TaskPlan plan;
    private final String root;

    FolderScript(JobOrder order) {
        this.plan = order.plan();
        this.root = "omerta_work=/tmp/.omerta-" + order.id() + "/work\n"
                + (order.machine().scratchBytes() > 0
                        ? "[ ! -w /scratch ] || omerta_work=/scratch/.omerta-" + order.id() + "\n"
                        : "");
    }

    /** Defines the script {@code $omerta_start} (arguments: attempt, command) and {@code omerta_finish} (attempt, exit status). */
    String definition() {
        return root + "omerta_start=" + quoted(start()) + "\nomerta_finish() {\n" + finish() + "}\n";
    }

    /**
     * In a queue, further tasks run before the outputs are fetched, so all other files are deleted. The sticky bit marks those that
     * stay, which takes no space and reaches the targets of links. Linked files are copied if there is room, because a later task
     * could change them.
     */
    private String finish() {
        if (plan.outputs().isEmpty() && plan.checkpoint().isEmpty()) {
            return "rm -rf \"$omerta_work/$1\"\n";
        }
        return """
    [ -z "${OMERTA_QUEUE:-}" ] || (from="$omerta_work/$1" code=$2
    true >"$from.over"; cd "$from" || exit; set --
    %s[ $code = 0 ] || { :
    %s}
    [ $# = 0 ] || find -L "$@" -type f -exec chmod +t {} + || exit
    find . -type f ! -perm -1000 -exec rm -f {} +
    [ $# != 0 ] && [ -n "$(find . -type l)" ] && mkdir "$from.copy" || exit
    failed=$({ { tar -chf - "$@" || echo 1 >&3; } | tar -xf - -C "$from.copy" || echo 1; } 3>&1)
    [ -z "$failed" ] && mv "$from.copy" "$from.kept" && rm -rf "$from"
    rm -rf "$from.copy")
    """.formatted(match(Part.OUTPUTS), plan.checkpoint().isEmpty() ? "" : match(Part.CHECKPOINT));
    }

    private String start() {
        String exports = quoted(PIPEFAIL
                + plan.environment().entrySet().stream()
                        .map(each -> "export " + each.getKey() + "=" + quoted(each.getValue()) + "; ")
                        .collect(Collectors.joining()));
        StringBuilder script = new StringBuilder(root + CHOOSE_SHELL).append("""
    fail() { echo "omerta: $1" >&2; exit 125; }
    export OMERTA_TASK_DIR="$omerta_work/$1"
    mkdir -p "$omerta_work/in" "$OMERTA_TASK_DIR" || fail "cannot create the task's folder"
    echo $$ >"$OMERTA_TASK_DIR.group"
    [ ! -f "$OMERTA_TASK_DIR.cancelled" ] || exit 137
    """);
        if (!plan.setup().isEmpty()) {
            script.append("""
    if [ ! -f "$omerta_work/set-up" ]; then
    (%s) >&2 || fail "the setup failed with exit status $?"
    : >"$omerta_work/set-up"
    fi
    """.formatted((plan.ownFolder() ? "cd \"$omerta_work/in\" && " : "")
                    + limited("$omerta_shell -ec " + exports + quoted(plan.setup()))));
        }
        if (plan.ownFolder()) {
            script.append("""
    cd "$OMERTA_TASK_DIR" && cp -a ../in/. . || fail "cannot copy the inputs; raise --memory or add --disk"
    """);
        }
        if (!plan.checkpoint().isEmpty()) {
            script.append("""
    if [ -d "../$1.restore" ]; then
    rm -rf %1$s && cp -a "../$1.restore/." . || fail "cannot restore the checkpoint"
    rm -rf "../$1.restore"
    fi
    mkdir -p %1$s || fail "--checkpoint must name a folder"
    """.formatted(quoted("./" + plan.checkpoint())));
        }
        // Until here the folder may hold half a checkpoint, which must not replace the whole one.
        return script + ": >\"$OMERTA_TASK_DIR.started\"\n" + limited("$omerta_shell -ec " + exports + "\"$2\"");
    }

    /** Replaces the shell by a command. The VM enforces the time limit itself, since the node may be offline. */
    private String limited(String command) {
        String watched = """
    ( (n=0; while kill -0 $$ 2>/dev/null; do
    [ $((n += 1)) -le %1$s ] || { true >"$OMERTA_TASK_DIR.late"; (echo "omerta: killed after the --task-time of %1$s s" >&2); kill -9 0; }
    sleep 1; done) >/dev/null & )
    exec "$@"
    """.formatted(plan.taskSeconds());
        return "exec " + (plan.taskSeconds() == 0 ? "" : "sh -c " + quoted(watched) + " sh ") + command;
    }

    /** Only wildcards and character classes keep their meaning. */
    private static String glob(String pattern) {
        return "./" + pattern.replaceAll("[\\p{ASCII}&&[^\\w*?\\[\\]!/.-]]", "\\\\$0");
    }

    /** Adds the matches of a part to the shell's arguments, and the numbers of the patterns without one to {@code $missing}. */
    private String match(Part part) {
        List<String> patterns = part == Part.OUTPUTS
                ? plan.outputs().stream().map(FolderScript::glob).toList()
                : List.of(quoted("./" + plan.checkpoint()));
        StringBuilder matching = new StringBuilder("missing=; found() { [ -e \"$1\" ] || [ -L \"$1\" ]; }\n");
        for (int i = 0; i < patterns.size(); i++) {
            matching.append("if found %1$s; then set -- \"$@\" %1$s; else missing=\"$missing %2$s\"; fi\n"
                    .formatted(patterns.get(i), i));
        }
        return matching.toString();
    }

    /**
     * Writes a line with a status and the patterns without a match, and then tar archives. Both that status and the exit status are 0
     * if every file was read. GNU tar fails on a file that grows, which is harmless in a checkpoint that is appended to.
     *
     * <p>An attempt that an earlier release started has left an archive and that line in place of its folder.
     */
    String fetch(Attempt attempt, Part part, boolean isRunning, boolean smallestFirst) {
        String pack = smallestFirst ? """
    find -L "$@" -type f -exec stat -L -c '%s %n' {} + | sort -n | cut -d ' ' -f 2- | tr '\\n' '\\0' | xargs -0 tar -chf -""" : "tar -chf - \"$@\"";
        return root + """
    from="$omerta_work/%s" part=%s running=%s
    if ! $running && [ -f "$from.$part.tar" ]; then
    read note <"$from.$part.note" || note=1
    echo $note; exec cat "$from.$part.tar"
    fi
    [ -f "$from.started" ] || { echo 0; exit; }
    cd "$from.kept" || cd "$from" || { echo 1; exit; }
    set --
    %secho 0 $missing
    export LC_ALL=C TAR_OPTIONS=--format=gnu
    exec 3>&1
    if [ $# != 0 ] && ! said=$({ %s; } 2>&1 >&3); then
    echo "$said" | grep -qv 'file changed as we read it' && exit 1
    fi
    ! $running || { [ -d "$from" ] && [ ! -e "$from.over" ]; }
    """.formatted(attempt.name(), part, isRunning, match(part), pack);
    }

    /** Writes "unstarted" if an attempt has not reached its command, and "late" if its time limit has killed it. */
    String symptoms(Attempt attempt) {
        return root + """
    [ -f "$omerta_work/%1$s.started" ] || echo unstarted
    [ ! -f "$omerta_work/%1$s.late" ] || echo late
    """.formatted(attempt.name());
    }

    /** Kills the processes of an attempt, also if it is only about to start them. */
    String kill(Attempt attempt) {
        return root + """
    mkdir -p "$omerta_work"; true >"$omerta_work/%1$s.cancelled"
    read group <"$omerta_work/%1$s.group" && [ "$group" -gt 1 ] && kill -9 "-$group"
    """.formatted(attempt.name());
    }

    /**
     * Defines {@code omerta_signal} (attempt, signal), and {@code omerta_lives} (attempt), which is true while any of its processes
     * runs: the shell around a command dies of a signal at once, while the command still saves its state.
     */
    String signalling() {
        return root + """
    omerta_group() { read omerta_gid 2>/dev/null <"$omerta_work/$1.group" && [ "$omerta_gid" -gt 1 ]; }
    omerta_lives() { omerta_group "$1" && grep -qsE "\\) [^Z] [0-9]+ $omerta_gid " /proc/[0-9]*/stat; }
    omerta_signal() { mkdir -p "$omerta_work"; true >"$omerta_work/$1.cancelled"; omerta_group "$1" && kill "-$2" "-$omerta_gid"; }
    """;
    }

    /** Exits with status 0 if the VM has a folder. */
    String has(String name) {
        return root + "[ -d \"$omerta_work/" + name + "\" ]";
    }

    /** Unpacks an {@link InputArchive} from standard input. The folder appears only when it is complete. */
    String receive(String name) {
        return unpack(name, "tar -xf - -C \"$draft\" 2>&1; status=$?; cat >/dev/null");
    }

    /** The same from an address. The archive goes into a file first, because a pipe doubles the CPU time of an emulated VM. */
    String download(String name, String url) {
        return "unset http_proxy; get=wget; [ ! -x /.omerta/all/wget ] || get=/.omerta/all/wget\n"
                + unpack(
                        name,
                        "$get -q -O \"$draft/tar\" " + quoted(url)
                                + " && tar -xf \"$draft/tar\" -C \"$draft\"; status=$?");
    }

    private String unpack(String name, String command) {
        return root + """
    to="$omerta_work/%s"; draft="$to.draft$$"
    rm -rf "$to".draft*
    mkdir -p "$draft" 2>&1 && %s
    [ $status = 0 ] && [ -f "$draft/complete" ] && [ ! -d "$to" ] && mv "$draft/files" "$to"
    rm -rf "$draft"
    [ -d "$to" ]
    """.formatted(name, command);
    }

    String forget(Attempt attempt) {
        return root + "rm -rf \"$omerta_work/%1$s\" \"$omerta_work/%1$s\".*\n".formatted(attempt.name());
    }
}
