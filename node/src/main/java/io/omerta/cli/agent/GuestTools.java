package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.shell.Streams;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tools for commands and files on an agent's VMs. */
final class GuestTools {
    /** Names the VM and the command, so it stays valid when the server restarts. */
    private static final Pattern COMMAND_HANDLE = Pattern.compile("([0-9a-f]+)-([0-9a-f]{16})");

    /** A call with this argument has chosen the size of its answer. */
    static final String LENGTH = "length";

    private static final long OFFSET_MAX = 1L << 50;

    private final RentedMachines machines;
    private final MachineTools rentals;
    private final BackgroundCalls background;
    private final MachineWork work;

    GuestTools(RentedMachines machines, MachineTools rentals, BackgroundCalls background) {
        this.machines = machines;
        this.rentals = rentals;
        this.background = background;
        this.work = new MachineWork(machines);
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "machine_run",
                        "Runs a line of sh on your VM. Returns the exit status and the output, of long output only the start and the end. Use background for commands that take over a minute.",
                        false,
                        MachineTools.machine()
                                .text("command", "The line, such as: uname -a && ls /")
                                .optionalText("cwd", "Its working directory (default: home, or the image's).")
                                .optionalTexts("env", "Variables, each as NAME=VALUE.")
                                .optionalText("input", "Standard input of the command.")
                                .optionalNumber(
                                        "seconds",
                                        1,
                                        86_400,
                                        "Kill it after this time, with exit status 137 (default: 600; no limit in the background).")
                                .optionalFlag(BackgroundCalls.ARGUMENT, BackgroundCalls.DESCRIPTION),
                        (arguments, say) -> telling(say).run(arguments)),
                new AgentTool(
                        "machine_output",
                        "Reports on a background call. For a command it returns the next piece of each stream, and the exit status once it has ended. For other calls it returns their result.",
                        true,
                        withOffsets(handle())
                                .optionalNumber("wait_seconds", 0, 3_600, "Wait this long for the end (default: 0)."),
                        (arguments, say) -> telling(say).output(arguments)),
                new AgentTool(
                        "machine_kill",
                        "Cancels a background call. A command is killed with its child processes, and its output stays readable.",
                        false,
                        handle(),
                        (arguments, say) -> telling(say).kill(arguments.text("handle"))),
                new AgentTool(
                        "machine_read_file",
                        "Reads a file on a VM, as \"text\" or, if it is not UTF-8, \"base64\". Returns next_offset if more follows.",
                        true,
                        file().optionalNumber("offset", 0, OFFSET_MAX, "First byte (default: 0).")
                                .optionalNumber(
                                        LENGTH,
                                        4,
                                        MachineWork.FILE_BYTES_MAX,
                                        "Most bytes to read (default: what fits 10,000 tokens; this lifts that limit).")
                                .optionalFlag(
                                        "as_image", "Show the whole file to you as an image: PNG, JPEG, GIF or WebP."),
                        (arguments, say) -> telling(say).read(arguments),
                        this::picture),
                new AgentTool(
                        "machine_write_file",
                        "Writes a file on a VM, and creates its parent folders.",
                        false,
                        file().optionalText("text", "Its content.")
                                .optionalText("base64", "Its content, if it is not text."),
                        (arguments, say) -> telling(say).write(arguments)));
    }

    /** The tools that copy between a VM and the results folder. */
    List<AgentTool> transfers(ResultFiles out) {
        return List.of(
                background.offer(new AgentTool(
                        "machine_upload",
                        "Copies a file or folder from this computer to a VM, without passing it through your context. A folder goes without .git, .env files and what Git ignores; upload one of those by itself.",
                        false,
                        file().text("local", "Existing path inside " + out.results() + "."),
                        (arguments, say) -> {
                            Path local = out.existing(arguments.text("local"));
                            GuestFiles.Upload sent = new GuestFiles(machines.telling(say), running(arguments))
                                    .upload(local, arguments.text("path"));
                            return sent.leftOut()
                                    .addTo(copied(local, sent.bytes()))
                                    .toPrettyString();
                        })),
                background.offer(new AgentTool(
                        "machine_download",
                        "Copies a file or folder from a VM to this computer, without passing it through your context.",
                        false,
                        file().text("local", "New path inside " + out.results() + ".")
                                .optionalNumber("mib_max", 1, 1 << 20, "Size limit in MiB (default: 1024)."),
                        (arguments, say) -> {
                            Path local = out.fresh(arguments.text("local"));
                            return copied(
                                            local,
                                            new GuestFiles(machines.telling(say), running(arguments))
                                                    .download(
                                                            arguments.text("path"),
                                                            local,
                                                            arguments.number("mib_max", 1_024) << 20))
                                    .toPrettyString();
                        })));
    }

    /** For one call, whose progress names a VM's silence. */
    private GuestTools telling(Consumer<String> say) {
        return new GuestTools(machines.telling(say), rentals, background);
    }

    private static ObjectNode copied(Path local, long bytes) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("local", local.toString())
                .put("bytes", bytes);
    }

    private static ToolInput file() {
        return MachineTools.machine().text("path", "Path on the VM.");
    }

    static ToolInput withOffsets(ToolInput input) {
        return input.optionalNumber("offset", 0, OFFSET_MAX, "The last next_offset (default: 0).")
                .optionalNumber("error_offset", 0, OFFSET_MAX, "The last next_error_offset (default: 0).");
    }

    private static ToolInput handle() {
        return new ToolInput().text("handle", "From a call with background: true.");
    }

    private String running(ToolArguments arguments) throws IOException {
        return rentals.running(arguments.text("machine"));
    }

    private String run(ToolArguments arguments) throws IOException, InterruptedException {
        String id = running(arguments);
        String line = GuestCommand.within(
                arguments.text("cwd"), TaskPlan.variables(arguments.texts("env")), arguments.text("command"));
        if (!arguments.flag(BackgroundCalls.ARGUMENT)) {
            return withNotice(id, work.run(id, line, arguments.text("input"), arguments.number("seconds", 600)));
        }
        String name = GuestCommand.newName();
        new GuestCommand(machines, id, name)
                .start(line, arguments.text("input").getBytes(StandardCharsets.UTF_8), arguments.number("seconds", 0));
        return BackgroundCalls.started(id + "-" + name);
    }

    /** An agent reads no log, so it learns of a notice with a command's answer. */
    private String withNotice(String id, String answer) throws IOException {
        String notice;
        try {
            notice = rentals.notice(id);
        } catch (IOException | RentException | ToolException unknown) {
            return answer; // which is worth more than the notice
        }
        return notice.isEmpty()
                ? answer
                : new JsonMapper()
                        .readValue(answer, ObjectNode.class)
                        .put("notice", notice)
                        .toPrettyString();
    }

    private GuestCommand command(Matcher handle) throws IOException {
        return new GuestCommand(machines, rentals.running(handle.group(1)), handle.group(2));
    }

    private String output(ToolArguments arguments) throws Exception {
        Matcher handle = COMMAND_HANDLE.matcher(arguments.text("handle"));
        long seconds = arguments.number("wait_seconds", 0);
        if (!handle.matches()) {
            return background.await(arguments.text("handle"), seconds);
        }
        Streams streams = command(handle)
                .output(
                        arguments.number("offset", 0),
                        arguments.number("error_offset", 0),
                        AnswerSize.PIECE_BYTES,
                        seconds);
        return withNotice(handle.group(1), MachineWork.streams(streams.state(), streams));
    }

    private String kill(String text) throws Exception {
        Matcher handle = COMMAND_HANDLE.matcher(text);
        return handle.matches()
                ? JsonNodeFactory.instance
                        .objectNode()
                        .put("running", false)
                        .put("exit_code", command(handle).kill())
                        .toPrettyString()
                : background.cancel(text);
    }

    private static byte[] content(ToolArguments arguments) {
        if (arguments.has("text") == arguments.has("base64")) {
            throw new ToolException("give either text or base64");
        }
        try {
            return arguments.has("text")
                    ? arguments.text("text").getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(arguments.text("base64").replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new ToolException("base64: " + e.getMessage());
        }
    }

    private String read(ToolArguments arguments) throws IOException {
        return work.read(running(arguments), arguments.text("path"), arguments.number("offset", 0), (int)
                arguments.number(LENGTH, 0));
    }

    private String write(ToolArguments arguments) throws IOException, InterruptedException {
        byte[] content = content(arguments);
        return work.write(running(arguments), arguments.text("path"), content);
    }

    private Optional<Picture> picture(ToolArguments arguments) throws IOException {
        return arguments.flag("as_image")
                ? Optional.of(work.picture(running(arguments), arguments.text("path")))
                : Optional.empty();
    }
}
