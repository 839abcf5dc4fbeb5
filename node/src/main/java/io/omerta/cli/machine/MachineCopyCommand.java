package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.VmCall;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies files to or from a machine, by {@code tar} on both sides. */
@Command(
        name = "copy",
        description =
                "Copy files and folders to or from a VM. The destination folder is created if needed. A folder is sent without .git, .env files and what Git ignores.",
        sortOptions = false)
final class MachineCopyCommand implements Callable<Integer>, TidyEnd.Wanted {
    private static final Pattern REMOTE = Pattern.compile("([0-9a-f]{1,64}):(.*)");

    @Spec
    private CommandSpec spec;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(
            arity = "2..*",
            paramLabel = "PATH",
            description = "The sources, then the destination folder. One side is on a VM: ID:PATH.")
    private List<String> paths = List.of();

    @Override
    public Integer call() throws InterruptedException {
        if (!copy()) {
            throw new NodeRefusedException(
                    "not all was copied, for the reason above; what has arrived stays, and on a VM the"
                            + " last file may be cut short. A VM keeps its files in its --memory, or on its --disk");
        }
        sayWhere();
        return CliExit.HELD.code();
    }

    /** Unlike with cp, the last path is always a folder, which surprises whoever meant to rename one file. */
    private void sayWhere() {
        String to = paths.get(paths.size() - 1);
        if (paths.size() == 2 && !to.matches(".*[/:.~]")) {
            Matcher from = REMOTE.matcher(paths.get(0));
            Source source = Source.of(from.matches() ? remote(from) : Path.of(paths.get(0)));
            spec.commandLine().getErr().println("copied to " + to + "/" + source.name());
            spec.commandLine().getErr().flush();
        }
    }

    /** Whether all has arrived. */
    private boolean copy() throws InterruptedException {
        String to = paths.get(paths.size() - 1);
        List<String> from = paths.subList(0, paths.size() - 1);
        Matcher target = REMOTE.matcher(to);
        List<Matcher> sources =
                from.stream().map(REMOTE::matcher).filter(Matcher::matches).toList();
        if (target.matches() && sources.isEmpty()) {
            List<Source> local = from.stream().map(MachineCopyCommand::here).toList();
            try (VmCall call = watch(target.group(1))) {
                return send(local, target.group(1), remote(target), call);
            }
        }
        if (target.matches()
                || sources.size() < from.size()
                || sources.stream().map(source -> source.group(1)).distinct().count() > 1) {
            throw new InvalidInputException("one side of a copy is this computer, the other one VM, as ID:PATH");
        }
        List<Source> remote =
                sources.stream().map(source -> Source.of(remote(source))).toList();
        Source.refuseTwins(remote);
        try {
            Files.createDirectories(Path.of(to));
        } catch (IOException e) {
            throw new InvalidInputException(to + ": not a folder, and cannot be created");
        }
        boolean whole = true;
        String id = sources.get(0).group(1);
        try (VmCall call = watch(id)) {
            for (Map.Entry<Path, List<String>> folder : byFolder(remote).entrySet()) {
                whole &= fetch(id, folder.getKey(), folder.getValue(), false, Path.of(to), call);
            }
        }
        return whole;
    }

    private VmCall watch(String id) {
        return VmCall.begin(desk.folder().machineSocket(), id, 0, line -> {
            spec.commandLine().getErr().println(line);
            spec.commandLine().getErr().flush();
        });
    }

    /**
     * Something to copy.
     *
     * @param name in the folder; empty for all that is in it
     */
    private record Source(Path folder, String name) {
        static Source of(Path path) {
            String name = Objects.toString(path.getFileName(), "");
            return name.matches("\\.{0,2}")
                    ? new Source(path, "")
                    : new Source(Objects.requireNonNullElse(path.getParent(), Path.of(".")), name);
        }

        Path path() {
            return folder.resolve(name);
        }

        static void refuseTwins(List<Source> sources) {
            Map<String, Source> byName = new TreeMap<>();
            for (Source source : sources) {
                Source twin = byName.put(source.name, source);
                if (twin != null && !twin.equals(source) && !source.name.isEmpty()) {
                    throw new InvalidInputException(
                            twin.path() + " and " + source.path()
                                    + " have one name, so that one would replace the other; copy each into a folder of its own");
                }
            }
        }
    }

    private static Source here(String path) {
        if (!Files.exists(Path.of(path))) {
            throw new InvalidInputException(path + ": there is no such file");
        }
        return Source.of(Path.of(path));
    }

    private static Path remote(Matcher place) {
        return Path.of(RentedMachines.fromHome(place.group(2)));
    }

    /** A link that is named stands for what it leads to; links within folders stay links. All becomes root's, whoever has it here. */
    private boolean send(List<Source> sources, String id, Path to, VmCall call) throws InterruptedException {
        Source.refuseTwins(sources);
        FolderList folders = new FolderList();
        List<String> files = new ArrayList<>();
        String folder = RentedMachines.quoted(to.toString());
        try {
            for (Source source : sources) {
                if (Files.isDirectory(source.path())) {
                    folders.add(source.folder().toAbsolutePath(), source.name());
                } else {
                    files.addAll(List.of("-C", source.folder().toAbsolutePath().toString(), "./" + source.name()));
                }
            }
            if (!folders.leftOut().isEmpty()) {
                spec.commandLine()
                        .getErr()
                        .println(DeskClient.printable(folders.leftOut().text()));
                spec.commandLine().getErr().flush();
            }
            ProcessBuilder unpacking = ssh(id, "mkdir -p -- " + folder + " && tar -xof - -C " + folder, call);
            return send(folders, unpacking, call) && send("-chf", files, unpacking, call);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new InvalidInputException("the files cannot be sent: " + FileTrouble.describe(e), e);
        }
    }

    private static boolean send(FolderList folders, ProcessBuilder unpacking, VmCall call)
            throws IOException, InterruptedException {
        Path list = Files.createTempFile("omerta-copy-", ".list");
        try {
            for (Path parent : folders.parents()) {
                folders.write(parent, list);
                List<String> members =
                        List.of("-C", parent.toString(), "--no-recursion", "--null", "-T", list.toString());
                if (!send("-cf", members, unpacking, call)) {
                    return false;
                }
            }
            return true;
        } finally {
            Files.deleteIfExists(list);
        }
    }

    private static boolean send(String options, List<String> members, ProcessBuilder unpacking, VmCall call)
            throws InterruptedException {
        List<String> packing = new ArrayList<>(List.of("tar", options, "-"));
        packing.addAll(members);
        return members.isEmpty()
                || copy(new ProcessBuilder(packing), unpacking, call).areBothZero();
    }

    /** The names in each folder: BusyBox's tar looks for all in the last one that it is given. */
    private static Map<Path, List<String>> byFolder(List<Source> sources) {
        Map<Path, List<String>> byFolder = new LinkedHashMap<>();
        sources.forEach(source -> byFolder.computeIfAbsent(source.folder(), unknown -> new ArrayList<>())
                .add(source.name()));
        return byFolder;
    }

    /** @param following whether links are followed; otherwise those among the names are fetched once more so */
    private boolean fetch(String id, Path folder, List<String> names, boolean following, Path to, VmCall call)
            throws InterruptedException {
        StringBuilder packing = new StringBuilder(
                "tar " + (following ? "-chf" : "-cf") + " - -C " + RentedMachines.quoted(folder.toString()));
        names.forEach(name -> packing.append(" ./").append(RentedMachines.quoted(name)));
        ProcessBuilder ssh = ssh(id, packing.toString(), call);
        try (FetchedFiles fetched = new FetchedFiles(to)) {
            Exits exits = copy(ssh, new ProcessBuilder(fetched.unpacking()), call);
            if (exits.ofReader() != 0) {
                return false; // a file that has come in part must not replace one that is whole
            }
            List<String> links = following ? List.of() : fetched.dropLinks(names);
            List<String> unasked = fetched.keep(names);
            if (!unasked.isEmpty()) {
                throw new NodeRefusedException("the VM has also sent \"" + DeskClient.printable(unasked.get(0))
                        + "\", which was not asked for and is left out: do not trust what has come from it");
            }
            boolean hasLinked = links.isEmpty() || fetch(id, folder, links, true, to, call);
            return exits.areBothZero() && hasLinked;
        } catch (IOException e) {
            throw new InvalidInputException("what has come cannot be put into " + to + ": " + FileTrouble.describe(e));
        }
    }

    private ProcessBuilder ssh(String id, String line, VmCall call) {
        MachineSsh machine = MachineSsh.to(desk, id);
        return machine.process(false, List.of(machine.carriable(line, call)));
    }

    /** The exit codes of a program and of the one that reads its output. */
    private record Exits(int ofWriter, int ofReader) {
        boolean areBothZero() {
            return ofWriter == 0 && ofReader == 0;
        }
    }

    /** Runs two programs, the first one's output being the other's input. */
    private static Exits copy(ProcessBuilder from, ProcessBuilder to, VmCall call) throws InterruptedException {
        ProcessBuilder source = from.redirectError(ProcessBuilder.Redirect.INHERIT);
        source.environment().put("COPYFILE_DISABLE", "1"); // otherwise the tar of macOS adds ._* files
        ProcessBuilder target = new ProcessBuilder(to.command())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT);
        target.environment().putAll(to.environment()); // a copy, because a pipeline changes its builders
        try {
            List<Process> both = ProcessBuilder.startPipeline(List.of(source, target));
            call.onLoss(() -> both.forEach(MachineSsh::cut));
            Exits exits = new Exits(both.get(0).waitFor(), both.get(1).waitFor());
            if (!exits.areBothZero()) {
                call.requireUncut();
            }
            if (exits.ofWriter() == MachineSsh.BROKEN || exits.ofReader() == MachineSsh.BROKEN) {
                call.explainBreak();
            }
            return exits;
        } catch (IOException e) {
            throw new NodeRefusedException("copying needs tar and ssh on this computer: " + e.getMessage(), e);
        }
    }
}
