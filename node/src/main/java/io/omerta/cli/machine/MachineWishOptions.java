package io.omerta.cli.machine;

import io.omerta.cli.options.Quantities;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.Wish;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.text.Utf8;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a machine is to be like. */
public final class MachineWishOptions {
    @Option(
            names = "--image",
            paramLabel = "NAME",
            defaultValue = "small",
            description = "A stored image, or one to pull, such as python:3-slim (default: ${DEFAULT-VALUE}).")
    private String image = "";

    @Option(
            names = "--arch",
            paramLabel = "ARCH",
            description = "amd64 or arm64 (default: that of the image; any if the provider's small image is used).")
    private String architecture = "";

    @Option(
            names = "--accelerated",
            description = "Take no emulated VM. Without this, emulated ones come last, unless they are free.")
    private boolean accelerated;

    @Option(
            names = "--from",
            paramLabel = "PROVIDER",
            description = "Only from this provider, by its id or name; may be given several times (default: any).")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--cpus",
            paramLabel = "N",
            defaultValue = "1",
            description = "Processors (default: ${DEFAULT-VALUE}).")
    private int cpus;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            defaultValue = "512MiB",
            description = "Memory, which is its disk as well (default: ${DEFAULT-VALUE}).")
    private String memory = "";

    @Option(
            names = "--disk",
            paramLabel = "SIZE",
            description =
                    "Size of an encrypted scratch disk, mounted at /scratch; your own kernel finds its device in"
                            + " the parameter omerta.scratch. With a cloud image, the size of its only disk (default: the image's).")
    private String disk = "";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "How long at most, in s, min, h or d (default: 1h). The node renews a rental that outlasts one session.")
    private @Nullable String time;

    @Option(names = "--hours", paramLabel = "N", description = "The same in whole hours.")
    private @Nullable Integer hours;

    @Option(
            names = "--price-max",
            paramLabel = "CREDITS",
            description = "Most that an hour may cost (default: 20, or ten times the cheapest of several offers).")
    private String priceMax = "";

    @Option(
            names = "--allow",
            paramLabel = "WHERE",
            description =
                    "An address, a network, ADDRESS:PORT for mail, or local:PORT (this computer) that the VM may reach"
                            + " besides the internet. A host name blocks everything that is not listed; \"none\" allows only SSH.")
    private List<String> allow = new ArrayList<>();

    @Option(
            names = "--network",
            paramLabel = "NAME",
            description = "Join a private network, in which your VMs reach each other as worker-0.swarm,"
                    + " worker-1.swarm and so on (default: none). Batch jobs have their own.")
    private String network = "";

    @Option(
            names = "--user-data",
            paramLabel = "FILE",
            description = "Text that it finds at http://10.0.2.2/user-data, where cloud-init looks; up to 64 KiB.")
    private @Nullable Path userData;

    static String userData(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(Wish.USER_DATA_BYTES_MAX + 1);
            if (bytes.length > Wish.USER_DATA_BYTES_MAX) {
                throw new InvalidInputException(
                        "--user-data: " + file + " has more than 64 KiB; \"omerta machine copy\" brings larger files");
            }
            // With a carriage return, neither cloud-init nor a shell knows the first line.
            return Utf8.decode(bytes).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new InvalidInputException("--user-data: " + file + ": " + FileTrouble.reason(e), e);
        }
    }

    private boolean isImageOfAnotherVersion(NodeFolder folder) {
        if (!Files.isDirectory(folder.images())) {
            return false;
        }
        try {
            ImageStore store = new ImageStore(folder.images());
            return store.find(image)
                    .filter(found -> SmallImage.isOfAnotherVersion(store, found))
                    .isPresent();
        } catch (IOException | IllegalArgumentException unusable) {
            return false; // the node says why
        }
    }

    public Rent command(NodeFolder folder, Consumer<String> warn) {
        if (isImageOfAnotherVersion(folder)) {
            warn.accept("the image \"" + image + "\" was made by another version, and may lack what programs need: run"
                    + " \"omerta machine image make\", and then add your own images again");
        }
        PeerNames names = folder.names();
        Rent request = new Rent(
                image,
                cpus,
                bytes("--memory", memory),
                disk.isEmpty() ? 0 : bytes("--disk", disk),
                seconds(time, hours),
                microsPerHourMax(),
                network,
                architecture,
                accelerated,
                userData == null ? "" : userData(userData),
                from.stream()
                        .map(provider -> names.idOf(provider).orElse(provider))
                        .toList(),
                allow,
                false,
                0);
        ContainerImages.pullIfMissing(folder, image, architecture, warn);
        return request;
    }

    private long microsPerHourMax() {
        try {
            return priceMax.isEmpty() ? Long.MAX_VALUE : Amount.micros(priceMax);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--price-max: " + e.getMessage());
        }
    }

    /** The size of a VM's memory or disk, rounded up to whole MiB. */
    public static long bytes(String option, String text) {
        return ((Quantities.bytes(option, text) + (1 << 20) - 1) >> 20) << 20;
    }

    /** What {@code --time} and {@code --hours} say; an hour without either. */
    static long seconds(@Nullable String time, @Nullable Integer hours) {
        if (hours != null && (time != null || hours < 1)) {
            throw new InvalidInputException("--hours: give a number from 1 on, or --time, but not both");
        }
        if (time == null) {
            return TimeUnit.HOURS.toSeconds(hours == null ? 1 : hours);
        }
        return Quantities.seconds("--time", time);
    }
}
