package io.omerta.node.swarm;

import static io.omerta.node.shell.ShellWord.quoted;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The shell code for task folders on a VM. Under {@code $omerta_work}, {@code in} holds the job's inputs, and each attempt has a copy
 * named after it. When an attempt ends, its outputs are packed and the copy is deleted, so a detached job does not fill its VM.
 */
final class FolderScript {
    /** What can be fetched from a task folder. */
    enum Part {
        OUTPUTS,
        CHECKPOINT
    }

    private final TaskPlan plan;
    private final String root;

    FolderScript(JobOrder order) {
        this.plan = order.plan();
        this.root = "omerta_work=/tmp/.omerta-" + order.id() + "/work\n"
                + (order.machine().path("scratch_bytes").asLong() > 0
                        ? "[ ! -w /scratch ] || omerta_work=/scratch/.omerta-" + order.id() + "\n"
                        : "");
    }

    /** Defines the script {@code $omerta_start} (arguments: attempt, command) and {@code omerta_finish} (attempt, exit status). */
    String definition() {
        return root + "omerta_start=" + quoted(start()) + "\nomerta_finish() {\n"
                + "mv \"$omerta_work/$1\" \"$omerta_work/$1.over\"\n"
                + (plan.outputs().isEmpty() ? "" : pack(Part.OUTPUTS, "$1.over", "$1"))
                + (plan.checkpoint().isEmpty() ? "" : "[ \"$2\" = 0 ] || " + pack(Part.CHECKPOINT, "$1.over", "$1"))
                + "rm -rf \"$omerta_work/$1.over\"\n}\n";
    }

    private String start() {
        String exports = quoted(plan.environment().entrySet().stream()
                .map(each -> "export " + each.getKey() + "=" + quoted(each.getValue()) + "; ")
                .collect(Collectors.joining()));
        StringBuilder script = new StringBuilder(root)
                .append(
                        """
    fail() { echo "omerta: $1" >&2; exit 125; }
    export OMERTA_TASK_DIR="$omerta_work/$1"
    mkdir -p "$omerta_work/in" "$OMERTA_TASK_DIR" || fail "cannot create the task's folder"
    """);
        if (!plan.setup().isEmpty()) {
            script.append(
                    """
    if [ ! -f "$omerta_work/set-up" ]; then
    (%s) >&2 || fail "the setup failed with exit status $?"
    : >"$omerta_work/set-up"
    fi
    """
                            .formatted((plan.ownFolder() ? "cd \"$omerta_work/in\" && " : "")
                                    + limited("sh -ec " + exports + quoted(plan.setup()))));
        }
        if (plan.ownFolder()) {
            script.append(
                    """
    cd "$OMERTA_TASK_DIR" && cp -a ../in/. . || fail "cannot copy the inputs; raise --memory or add --disk"
    """);
        }
        if (!plan.checkpoint().isEmpty()) {
            script.append(
                    """
    if [ -d "../$1.restore" ]; then
    rm -rf %1$s && cp -a "../$1.restore/." . || fail "cannot restore the checkpoint"
    rm -rf "../$1.restore"
    fi
    mkdir -p %1$s || fail "--checkpoint must name a folder"
    """
                            .formatted(quoted("./" + plan.checkpoint())));
        }
        // Until here the folder may hold half a checkpoint, which must not replace the whole one.
        return script + ": >\"$OMERTA_TASK_DIR.started\"\n" + limited("sh -c " + exports + "\"$2\"");
    }

    /** Replaces the shell by a command. The VM enforces the time limit itself, since the node may be offline. */
    private String limited(String command) {
        String watched =
                """
    ( (n=0; while kill -0 $$ 2>/dev/null; do
    [ $((n += 1)) -le %1$s ] || { echo "omerta: killed after the --task-time of %1$s s" >&2; kill -9 0; }
    sleep 1; done) >/dev/null & )
    exec "$@"
    """
                        .formatted(plan.taskSeconds());
        return "exec " + (plan.taskSeconds() == 0 ? "" : "sh -c " + quoted(watched) + " sh ") + command;
    }

    /** Only wildcards and character classes keep their meaning. */
    private static String glob(String pattern) {
        return "./" + pattern.replaceAll("[\\p{ASCII}&&[^\\w*?\\[\\]!/.-]]", "\\\\$0");
    }

    /**
     * Packs a part of a folder. A note beside the archive has the exit status of tar and the numbers of the patterns without a match.
     * GNU tar fails on a file that grows, which is harmless in a checkpoint that is appended to.
     */
    private String pack(Part part, String folder, String name) {
        List<String> patterns = part == Part.OUTPUTS
                ? plan.outputs().stream().map(FolderScript::glob).toList()
                : List.of(quoted("./" + plan.checkpoint()));
        StringBuilder matching = new StringBuilder();
        for (int i = 0; i < patterns.size(); i++) {
            matching.append("if found %1$s; then set -- \"$@\" %1$s; else missing=\"$missing %2$s\"; fi\n"
                    .formatted(patterns.get(i), i));
        }
        return """
    (from="$omerta_work/%s" to="$omerta_work/%s.%s" missing= status=0
    found() { [ -e "$1" ] || [ -L "$1" ]; }
    : >"$to.tar"
    [ -f "${from%%.over}.started" ] || { echo 0 >"$to.note"; exit; }
    echo 1 >"$to.note"; cd "$from" || exit; set --
    %s
    if [ $# != 0 ] && ! said=$(LC_ALL=C tar -chf "$to.tar" "$@" 2>&1); then
    echo "$said" | grep -qv 'file changed as we read it' && status=1
    fi
    [ -d "$from" ] && echo $status $missing >"$to.note")
    """
                .formatted(folder, name, part, matching);
    }

    /** Writes a line with the archive's size and note, and then the archive unless it is too large. */
    String fetch(Attempt attempt, Part part, boolean isRunning) {
        String name = isRunning ? attempt.name() + ".$$" : attempt.name();
        return root
                + (isRunning ? pack(part, attempt.name(), name) : "")
                + """
    to="$omerta_work/%s.%s"
    bytes=$(wc -c <"$to.tar") && read note <"$to.note" || bytes=0 note=1
    echo $bytes $note
    [ $bytes = 0 ] || [ $bytes -gt %s ] || cat "$to.tar"
    """
                        .formatted(name, part, plan.outputBytesMax())
                + (isRunning ? "rm -f \"$to\".*\n" : "");
    }

    /** Exits with status 0 if the VM has a folder. */
    String has(String name) {
        return root + "[ -d \"$omerta_work/" + name + "\" ]";
    }

    /** Unpacks an {@link InputArchive} from standard input. The folder appears only when it is complete. */
    String receive(String name) {
        return root
                + """
    to="$omerta_work/%s"; draft="$to.draft$$"
    rm -rf "$to".draft*
    mkdir -p "$draft" 2>&1 && tar -xf - -C "$draft" 2>&1; status=$?
    cat >/dev/null
    [ $status = 0 ] && [ -f "$draft/complete" ] && [ ! -d "$to" ] && mv "$draft/files" "$to"
    rm -rf "$draft"
    [ -d "$to" ]
    """
                        .formatted(name);
    }

    String forget(Attempt attempt) {
        return root + "rm -rf \"$omerta_work/" + attempt.name() + "\".*\n";
    }
}
