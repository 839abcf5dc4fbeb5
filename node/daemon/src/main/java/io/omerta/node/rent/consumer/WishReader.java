package io.omerta.node.rent.consumer;

import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.CloudDisk;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.SavedImages;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Offer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads what a consumer wants of a machine; of a provider's id, the beginning is enough if it can be reached. */
public final class WishReader {
    private static final String WHOLE = "[0-9a-f]{64}";

    /** The most time that is asked for, or added, at once. */
    public static final long SECONDS_MAX = 366 * 86_400L;

    private final ConsumerService tenant;

    public WishReader(ConsumerService tenant) {
        this.tenant = tenant;
    }

    /** @throws RentException with what is allowed, if it cannot be meant */
    public Wish read(Rent request) {
        List<PeerId> from = request.from().stream().map(this::provider).toList();
        long seconds = request.seconds();
        if (seconds < 1) {
            throw new RentException("a VM is rented for at least a second");
        }
        if (seconds > SECONDS_MAX) {
            throw new RentException("a VM is rented for at most 366 days; \"omerta machine extend\" adds time later");
        }
        long diskBytes = request.scratchBytes();
        long cloudBytes = cloudBytes(request.image());
        try {
            return new Wish(
                    from,
                    request.image(),
                    new MachineSize(request.cpus(), request.memoryBytes(), diskBytes == 0 ? cloudBytes : diskBytes),
                    seconds,
                    request.microsPerHourMax(),
                    request.allow(),
                    request.network(),
                    false,
                    new Wish.Start(cloudBytes > 0, request.userData(), architecture(request), request.accelerated()));
        } catch (IllegalArgumentException e) {
            throw new RentException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The same without its list of providers, who therefore need not be online. */
    public Wish readForAnyProvider(Rent request) {
        return read(request.withFrom(List.of()));
    }

    /** The short id of a provider that is given by it or by name; otherwise the key. */
    public String idEvenIfOffline(String nameOrId) {
        String text = tenant.idOf(nameOrId).toLowerCase(Locale.ROOT);
        return ShortPeerId.isWellFormed(text) ? text : provider(text).toHex();
    }

    /** The one asked for, else the stored image's; empty if any will do. */
    private String architecture(Rent request) {
        String asked = request.architecture();
        try {
            return asked.isEmpty()
                    ? tenant.images()
                            .find(request.image())
                            .map(image -> image.architecture().word())
                            .orElse(new SavedImages(tenant.images())
                                    .find(request.image())
                                    .map(SavedImages.Saved::architecture)
                                    .orElse(""))
                    : Architecture.parse(asked).word();
        } catch (IOException damaged) {
            return ""; // reported when a VM is rented
        }
    }

    /** The disk that an image needs if it is a cloud image; otherwise 0. */
    private long cloudBytes(String name) {
        try {
            Optional<Image.Part> cloud = tenant.images().find(name).flatMap(image -> image.part(Image.Role.CLOUD));
            return cloud.isPresent() ? CloudDisk.diskBytes(tenant.images().file(cloud.get())) : 0;
        } catch (IOException damaged) {
            return 0; // said when a machine is rented; a job that has its machines goes on
        }
    }

    public PeerId provider(String nameOrId) {
        String text = tenant.idOf(nameOrId).toLowerCase(Locale.ROOT);
        if (text.matches(WHOLE)) {
            return PeerId.of(HexFormat.of().parseHex(text));
        }
        List<PeerId> meant = tenant.offers().stream()
                .map(Offer::provider)
                .filter(peer -> peer.toHex().startsWith(text)
                        || ShortPeerId.of(peer).hex().startsWith(text))
                .toList();
        if (text.isEmpty() || meant.size() != 1) {
            throw tenant.noOffer(whyNoProvider(nameOrId, text, meant.size())
                    + "; \"omerta machine offers\" shows the providers with their names and ids");
        }
        return meant.get(0);
    }

    /** @param id is the given text unless that is a member's name */
    private static String whyNoProvider(String given, String id, int matches) {
        if (!id.equalsIgnoreCase(given)) {
            return "the member \"" + given + "\" cannot be reached, or offers this node no VMs now";
        }
        String noName = "this node knows no member called \"" + given + "\"";
        if (!id.matches("[0-9a-f]+")) {
            return noName;
        }
        return matches == 0
                ? noName + ", and nobody with an id that begins like that can be reached and offers VMs"
                : "\"" + given + "\" is the beginning of " + matches + " providers' ids";
    }
}
