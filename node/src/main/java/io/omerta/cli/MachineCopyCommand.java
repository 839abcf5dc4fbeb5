package io.omerta.cli;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.DeskClient;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.service.NodeRefusedException;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Copies files to or from a machine, by {@code tar} on both sides. */
@Command(
        name = "copy",
        description = "Copy files and folders into a folder on the other side, which is made if it is missing.",
        sortOptions = false)
final class MachineCopyCommand implements Callable<Integer> {
    private static final Pattern REMOTE = Pattern.compile("([0-9a-f]{1,64}):(.+)");

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(
            arity = "2..*",
            paramLabel = "PATH",
            description = "What to copy, and at the end the folder for it. ID:PATH is on a machine; one side has one.")
    private List<String> paths = List.of();

    @Override
    public Integer call() throws InterruptedException {
        String to = paths.get(paths.size() - 1);
        List<String> from = paths.subList(0, paths.size() - 1);
        Matcher target = REMOTE.matcher(to);
        if (target.matches()
                && from.stream().noneMatch(path -> REMOTE.matcher(path).matches())) {
            String folder = RentedMachines.quoted(target.group(2));
            List<String> packing = new ArrayList<>(List.of("tar", "-cf", "-"));
            for (String path : from) {
                Path file = Path.of(path).toAbsolutePath().normalize();
                if (!Files.exists(file)) {
                    throw new InvalidInputException(path + ": there is no such file");
                }
                packing.addAll(List.of("-C", String.valueOf(file.getParent()), "./" + file.getFileName()));
            }
            return copy(packing, ssh(target.group(1), "mkdir -p " + folder + " && tar -xf - -C " + folder));
        }
        List<Matcher> sources =
                from.stream().map(REMOTE::matcher).filter(Matcher::matches).toList();
        if (target.matches()
                || sources.size() < from.size()
                || sources.stream().map(source -> source.group(1)).distinct().count() > 1) {
            throw new InvalidInputException("one side of a copy is this computer, the other one machine, as ID:PATH");
        }
        try {
            Files.createDirectories(Path.of(to));
        } catch (IOException e) {
            throw new InvalidInputException(to + ": this is no folder, and none can be made there");
        }
        int exitCode = 0;
        for (Map.Entry<String, List<String>> folder : byFolder(sources).entrySet()) {
            int own = fetch(sources.get(0).group(1), folder.getKey(), folder.getValue(), Path.of(to));
            exitCode = exitCode == 0 ? own : exitCode;
        }
        return exitCode;
    }

    /** The names in each folder: BusyBox's tar looks for all in the last one that it is given. */
    private static Map<String, List<String>> byFolder(List<Matcher> sources) {
        Map<String, List<String>> byFolder = new LinkedHashMap<>();
        for (Matcher source : sources) {
            Path path = Path.of(source.group(2)).normalize();
            path = path.endsWith("..") ? path.resolve(".") : path;
            String name = Objects.toString(path.getFileName(), "");
            byFolder.computeIfAbsent(
                            Objects.toString(path.getParent(), path.isAbsolute() ? "/" : "."),
                            unknown -> new ArrayList<>())
                    .add(name.equals(".") ? "" : name);
        }
        return byFolder;
    }

    private int fetch(String id, String folder, List<String> names, Path to) throws InterruptedException {
        StringBuilder packing = new StringBuilder("tar -cf - -C " + RentedMachines.quoted(folder));
        names.forEach(name -> packing.append(" ./").append(RentedMachines.quoted(name)));
        List<String> ssh = ssh(id, packing.toString());
        try (FetchedFiles fetched = new FetchedFiles(to)) {
            int exitCode = copy(ssh, fetched.unpacking());
            List<String> unasked = fetched.keep(names);
            if (!unasked.isEmpty()) {
                throw new NodeRefusedException("the machine has also sent \"" + DeskClient.printable(unasked.get(0))
                        + "\", which was not asked for and is left out: do not trust what has come from it");
            }
            return exitCode;
        } catch (IOException e) {
            throw new InvalidInputException("what has come cannot be put into " + to + ": " + FileTrouble.describe(e));
        }
    }

    private List<String> ssh(String id, String line) {
        return MachineSsh.to(desk, id).command(false, List.of(line));
    }

    /** Runs two programs, the first one's output being the other's input; gives the first exit code that is not 0. */
    private static int copy(List<String> from, List<String> to) throws InterruptedException {
        ProcessBuilder source = new ProcessBuilder(from).redirectError(ProcessBuilder.Redirect.INHERIT);
        ProcessBuilder target = new ProcessBuilder(to)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT);
        try {
            int exitCode = 0;
            for (Process process : ProcessBuilder.startPipeline(List.of(source, target))) {
                int own = process.waitFor();
                exitCode = exitCode == 0 ? own : exitCode;
            }
            return exitCode;
        } catch (IOException e) {
            throw new NodeRefusedException("copying needs tar and ssh on this computer: " + e.getMessage(), e);
        }
    }
}
