package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.container.ContainerArchive;
import io.omerta.node.container.ContainerImage;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.container.ImageReference;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.CloudDisk;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageContents;
import io.omerta.node.machine.ImagePull;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.RootDisk;
import io.omerta.node.machine.SavedImages;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The images that machines start from. */
@Command(name = "image", description = "List the images that VMs boot from.", sortOptions = false)
final class MachineImageCommand implements Callable<Integer>, TidyEnd.Wanted {
    private static final String SMALL = "small";

    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions node;

    private MachineImageCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    static CommandLine commandLine(Terminal terminal) {
        return new CommandLine(new MachineImageCommand(terminal))
                .addSubcommand(new CommandLine(new MachineImageCommand(terminal)).setCommandName("list"))
                .addSubcommand(new Make(terminal))
                .addSubcommand(new Fetch(terminal))
                .addSubcommand(new Pull(terminal))
                .addSubcommand(new Add(terminal))
                .addSubcommand(new ImageRemoveCommand(terminal));
    }

    /** "image" is a command itself, so the folder may be named before the one that follows it. */
    static ImageStore store(CommandSpec spec, NodeFolderOptions node) throws IOException {
        return new ImageStore(folder(spec, node).images());
    }

    private static NodeFolder folder(CommandSpec spec, NodeFolderOptions node) {
        boolean isNamed = spec.commandLine().getParseResult().hasMatchedOption("--data");
        NodeFolder folder = !isNamed && spec.parent().userObject() instanceof MachineImageCommand before
                ? before.node.folder()
                : node.folder();
        folder.requireNode();
        return folder;
    }

    private static void describe(Terminal terminal, String name, Image image) {
        terminal.out()
                .println(name + ": " + ((image.bytes() + (1 << 19)) >> 20) + " MiB, "
                        + image.architecture().word());
        image.parts()
                .forEach(part -> terminal.out()
                        .println("  " + part.hash().toHex() + "  "
                                + part.role().name().toLowerCase(Locale.ROOT)));
    }

    @Override
    public Integer call() throws IOException {
        ImageStore store = store(spec, node);
        SavedImages saved = new SavedImages(store);
        ImageContents contents = new ImageContents(store);
        Set<String> names = saved.allNames();
        if (names.isEmpty()) {
            terminal.out()
                    .println(
                            "no image is stored, so rentals use their provider's small image; \"omerta machine image make\" builds your own");
        }
        for (String name : names) {
            try {
                store.find(name).ifPresent(image -> describe(terminal, name, image));
                Optional<SavedImages.Saved> changed = saved.find(name);
                if (changed.isPresent()) {
                    terminal.out()
                            .println((changed.get().usesSmall() ? name + ": " : "  with ")
                                    + Math.ceilDiv(Files.size(saved.changes(name)), 1 << 20) + " MiB of files saved on "
                                    + changed.get().base()
                                    + (changed.get().note().isEmpty()
                                            ? ""
                                            : ": "
                                                    + DeskClient.printable(
                                                            changed.get().note())));
                }
                store.find(name)
                        .filter(image -> image.part(Image.Role.ROOT).isPresent())
                        .ifPresent(image -> terminal.out().println("  " + contents.of(image)));
                String source = store.start(name).source();
                if (!source.isEmpty()) {
                    terminal.out().println("  pulled from " + source);
                }
                if (store.isCached(name)) {
                    terminal.out()
                            .println(changed.isPresent() ? "  providers may keep its base" : "  providers may keep it");
                }
            } catch (IOException damaged) {
                terminal.err().println(String.valueOf(damaged.getMessage()));
            }
        }
        return CliExit.HELD.code();
    }

    /** Makes the small image. */
    @Command(
            name = "make",
            description = "Build the small image from Debian packages. It has BusyBox and an SSH server.",
            sortOptions = false)
    private static final class Make implements Callable<Integer> {
        private final Terminal terminal;

        @Spec
        private CommandSpec spec;

        @Mixin
        private NodeFolderOptions node;

        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                defaultValue = "small",
                description = "The image's name (default: ${DEFAULT-VALUE}).")
        private String name = "";

        @Option(names = "--arch", paramLabel = "ARCH", description = "amd64 or arm64 (default: this computer's).")
        private String architecture = Architecture.host().word();

        @Option(
                names = "--pinned",
                description =
                        "Download packages pinned by SHA-256 from Debian's snapshot archive (the default without apt).")
        private boolean pinned;

        @Option(
                names = "--mirror",
                paramLabel = "URL",
                description =
                        "Download the pinned packages from this Debian mirror (default: OMERTA_DEBIAN_MIRROR, if set).")
        private String mirror = "";

        Make(Terminal terminal) {
            this.terminal = terminal;
        }

        @Override
        public Integer call() throws IOException {
            ImageStore store = store(spec, node);
            try {
                ImageStore.requireName(name);
                Architecture guest = Architecture.parse(architecture);
                Image image = pinned || !mirror.isEmpty()
                        ? SmallImage.makePinned(store, guest, mirror, terminal.err()::println)
                        : SmallImage.make(store, guest, terminal.err()::println);
                store.name(name, image);
                new SavedImages(store).forget(name);
                describe(terminal, name, image);
                return CliExit.HELD.code();
            } catch (IOException e) {
                throw new InvalidInputException(FileTrouble.describe(e));
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Copies a provider's small image. */
    @Command(
            name = "fetch",
            description =
                    "Copy a provider's small image. Your VMs then boot from it everywhere, so choose a provider that you trust.",
            footer = {"", "Examples:", "  omerta machine image fetch ann"},
            sortOptions = false)
    private static final class Fetch implements Callable<Integer> {
        private final Terminal terminal;

        @Spec
        private CommandSpec spec;

        @Mixin
        private NodeFolderOptions node;

        @Parameters(paramLabel = "PROVIDER", description = "Its name or id.")
        private String provider = "";

        Fetch(Terminal terminal) {
            this.terminal = terminal;
        }

        @Override
        public Integer call() throws IOException {
            MachineDeskOptions.ask(folder(spec, node), new VmRequests.FetchImage(provider), terminal.err()::println);
            describe(terminal, SMALL, store(spec, node).find(SMALL).orElseThrow());
            return CliExit.HELD.code();
        }
    }

    /** Pulls an image from a registry. */
    @Command(
            name = "pull",
            description = "Pull a container image from a registry. Run it again to update the image.",
            footer = {"", "Examples:", "  omerta machine image pull python:3-slim"},
            sortOptions = false)
    private static final class Pull implements Callable<Integer> {
        private final Terminal terminal;

        @Spec
        private CommandSpec spec;

        @Mixin
        private NodeFolderOptions node;

        @Parameters(paramLabel = "REFERENCE", description = "As for \"docker pull\", such as python:3-slim.")
        private String reference = "";

        @Option(names = "--ignore-config", description = ContainerImages.IGNORE_CONFIG)
        private boolean ignoreConfig;

        @Option(names = "--cache", description = ContainerImages.CACHE)
        private boolean isCached;

        @Option(
                names = "--arch",
                paramLabel = "ARCH",
                description = "amd64 or arm64 (default: that of the image \"small\", or this computer's).")
        private String architecture = "";

        Pull(Terminal terminal) {
            this.terminal = terminal;
        }

        @Override
        public Integer call() throws IOException {
            String name = ImageReference.isMeant(reference) ? reference : reference + ":latest";
            describe(
                    terminal,
                    name,
                    ContainerImages.pull(
                            store(spec, node), name, architecture, !ignoreConfig, isCached, terminal.err()::println));
            return CliExit.HELD.code();
        }
    }

    /** Takes an image that was made elsewhere. */
    @Command(
            name = "add",
            description =
                    "Add an image from local files. It can be a cloud image, a container image, a root folder or a kernel.",
            sortOptions = false)
    private static final class Add implements Callable<Integer> {
        private final Terminal terminal;

        @Spec
        private CommandSpec spec;

        @Mixin
        private NodeFolderOptions node;

        @Parameters(paramLabel = "NAME", description = "The image's name.")
        private String name = "";

        @Option(
                names = "--kernel",
                paramLabel = "FILE",
                description =
                        "A kernel for amd64, or an uncompressed one for arm64 (default: that of the image \"small\").")
        private @Nullable Path kernel;

        @Option(
                names = "--initramfs",
                paramLabel = "FILE",
                description = "The initramfs (default: that of the image \"small\").")
        private @Nullable Path initramfs;

        @Option(
                names = "--root",
                paramLabel = "PATH",
                description = "A folder with a Linux system, such as debootstrap makes, or a disk,"
                        + " which the VM sees as /dev/vda, read-only.")
        private @Nullable Path root;

        @Option(
                names = "--oci",
                paramLabel = "FILE",
                description =
                        "A container image from \"docker save\" or \"podman save\", as an archive or a folder, in place of --root.")
        private @Nullable Path oci;

        @Option(names = "--ignore-config", description = ContainerImages.IGNORE_CONFIG)
        private boolean ignoreConfig;

        @Option(names = "--cache", description = ContainerImages.CACHE)
        private boolean isCached;

        @Option(
                names = "--cloud",
                paramLabel = "FILE",
                description =
                        "A cloud image, in place of all others: qcow2 for x86_64 that boots by BIOS and has cloud-init.")
        private @Nullable Path cloud;

        private ContainerStart start = ContainerStart.NONE;

        Add(Terminal terminal) {
            this.terminal = terminal;
        }

        /** A part of its own, or that of the small image. */
        private static Image.Part part(ImageStore store, Image.Role role, @Nullable Path own) throws IOException {
            if (own != null) {
                return store.add(role, own);
            }
            return store.find(SMALL)
                    .flatMap(small -> small.part(role))
                    .filter(store::has)
                    .orElseThrow(() ->
                            new InvalidInputException("without --" + role.name().toLowerCase(Locale.ROOT)
                                    + " it gets that of the image \"small\", which is not there; make it first: omerta machine image"
                                    + " make"));
        }

        private static Image.Part packed(ImageStore store, Path system) throws IOException {
            Path disk = Files.createTempFile("omerta-root-", ".squashfs");
            try {
                RootDisk.pack(system, disk);
                return store.add(Image.Role.ROOT, disk);
            } finally {
                Files.deleteIfExists(disk);
            }
        }

        private Image.Part container(ImageStore store, Path saved) throws IOException {
            if (initramfs == null && ContainerImages.isSmallOutdated(store)) {
                throw new InvalidInputException(
                        "another version built the image \"small\", which may ignore the container's settings; run \"omerta machine image make\", and add it again");
            }
            try (ContainerArchive archive = new ContainerArchive(saved)) {
                ContainerImage image = archive.image(architecture(store));
                start = image.start("");
                return ImagePull.ofOwner(store, !ignoreConfig, isCached, terminal.err()::println)
                        .rootDisk(image);
            } catch (IOException e) {
                throw new IOException(saved + ": " + DeskClient.printable(FileTrouble.reason(e)), e);
            }
        }

        private Architecture architecture(ImageStore store) throws IOException {
            Architecture small = store.all().containsKey(SMALL)
                    ? store.find(SMALL).orElseThrow().architecture()
                    : Architecture.AMD64;
            if (kernel == null) {
                return cloud == null ? small : Architecture.AMD64;
            }
            Architecture own = Architecture.ofKernel(kernel);
            if (initramfs == null && own != small) {
                throw new IOException(kernel + " is for " + own.word() + ", and the small image's initramfs for "
                        + small.word() + "; give --initramfs too");
            }
            return own;
        }

        private List<Image.Part> parts(ImageStore store) throws IOException {
            boolean fromKernel = kernel != null || initramfs != null || root != null || oci != null;
            if (fromKernel == (cloud != null) || (root != null && oci != null)) {
                throw new InvalidInputException(
                        "an image of your own has --cloud alone, or any of --kernel, --initramfs and either --root or --oci");
            }
            if (ignoreConfig && oci == null) {
                throw new InvalidInputException("--ignore-config applies only to --oci");
            }
            if (cloud != null) {
                long bytes = CloudDisk.diskBytes(cloud);
                Image.Part part = store.add(Image.Role.CLOUD, cloud);
                terminal.err().println("its VMs need a provider that offers " + (bytes >> 20) + " MiB of disk");
                return List.of(part);
            }
            List<Image.Part> parts = new ArrayList<>();
            parts.add(part(store, Image.Role.KERNEL, kernel));
            parts.add(part(store, Image.Role.INITRAMFS, initramfs));
            if (root != null) {
                Image.Part disk = Files.isDirectory(root) ? packed(store, root) : store.add(Image.Role.ROOT, root);
                if (initramfs == null && !RootDisk.isPacked(store.file(disk))) {
                    terminal.err()
                            .println(root + " is not SquashFS: VMs run the small image, and find the file as"
                                    + " /dev/vda. For a system that is in it, unpack it and give --root the folder");
                }
                parts.add(disk);
            } else if (oci != null) {
                parts.add(
                        Files.isDirectory(oci) && !ContainerArchive.isLayout(oci)
                                ? packed(store, oci)
                                : container(store, oci));
            }
            return parts;
        }

        @Override
        public Integer call() throws IOException {
            ImageStore store = store(spec, node);
            try {
                ImageStore.requireName(name);
                Image image = new Image(parts(store), architecture(store));
                store.name(name, image, start, isCached);
                new SavedImages(store).forget(name);
                describe(terminal, name, image);
                return CliExit.HELD.code();
            } catch (IOException e) {
                throw new InvalidInputException("the image cannot be added: " + FileTrouble.describe(e));
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("the image cannot be added: " + e.getMessage());
            }
        }
    }
}
