package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Client;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.Routes;
import io.omerta.node.api.VmRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.container.ImageReference;
import io.omerta.node.container.LayerCache;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageContents;
import io.omerta.node.machine.ImagePull;
import io.omerta.node.machine.ImageQuota;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SavedImages;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.shell.OutputEnds;
import io.omerta.node.swarm.Jobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lists, pulls, saves and removes images for programs, within what the node's owner allows. */
final class ImageRequests {
    private static final int NOTE_MAX = 500;

    private final ConsumerService consumer;
    private final Jobs jobs;
    private final ImageStore store;
    private final SavedImages saved;
    private final ImageContents contents;
    private final Path socket;
    private final Path configuration;

    /** For pulls and removals, since the lock of the layers is one for the whole process. */
    private final Semaphore layersTurn = new Semaphore(1, true);

    /** A slow registry must not keep a VM from being saved before it ends. */
    private final Semaphore savesTurn = new Semaphore(1, true);

    ImageRequests(ConsumerService consumer, Jobs jobs, Path socket, Path configuration) {
        this.jobs = jobs;
        this.consumer = consumer;
        this.store = consumer.images();
        this.saved = new SavedImages(store);
        this.contents = new ImageContents(store);
        this.socket = socket;
        this.configuration = configuration;
        consumer.imageChoice().reachVmsThrough(socket);
        try {
            saved.forgetUnfinished();
        } catch (IOException e) {
            // It counts against the quota until the next start.
        }
    }

    /** Adds its own routes, and lets those that name an image pull it first. */
    Routes addTo(Routes routes) {
        return routes.prompt(VmRequests.Images.class, request -> list())
                .lasting(VmRequests.PullImage.class, (request, client) -> {
                    if (!ImageReference.isMeant(request.name())) {
                        throw new RentException("there is no image \"" + request.name()
                                + "\"; name a container image with its tag, such as python:3-slim, or one of these: "
                                + String.join(", ", saved.allNames()));
                    }
                    pull(request.name(), request.architecture(), client);
                    return describe(request.name());
                })
                .lasting(VmRequests.SaveImage.class, this::save)
                .lasting(
                        VmRequests.RemoveImage.class,
                        (request, client) -> inTurn(layersTurn, client, () -> remove(request.name())))
                .before(VmRequests.Rent.class, this::pull)
                .before(JobRequests.SubmitJob.class, (job, client) -> pull(job.machine(), client))
                .before(JobRequests.StartPool.class, (pool, client) -> pull(pool.machine(), client))
                .before(JobRequests.RetryJob.class, (retry, client) -> {
                    JsonNode machine = retry.changes().getOrDefault("machine", MissingNode.getInstance());
                    pull(
                            machine.path("image").asText(),
                            machine.path("architecture").asText(),
                            client);
                });
    }

    private NodeConfig config() {
        return Files.exists(configuration) ? NodeConfig.read(configuration) : NodeConfig.initial();
    }

    private ImageQuota quota() {
        return new ImageQuota(store, config().get(ConfigKey.IMAGE_QUOTA));
    }

    private static <T> T inTurn(Semaphore turn, Client client, Callable<T> work) throws Exception {
        while (!turn.tryAcquire(1, TimeUnit.SECONDS)) {
            client.line("waiting until another image is pulled or saved");
        }
        try {
            return work.call();
        } finally {
            turn.release();
        }
    }

    private JsonNode list() throws IOException {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode images = answer.putArray("images");
        for (String name : saved.allNames()) {
            try {
                images.add(describe(name));
            } catch (IOException damaged) {
                // It hinders no other image, and whoever asks for it is told.
            }
        }
        return answer;
    }

    private ObjectNode describe(String name) throws IOException {
        Optional<Image> image = store.find(name);
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put(
                        "bytes",
                        image.map(Image::bytes).orElse(0L)
                                + saved.changes(name).toFile().length())
                .put(
                        "architecture",
                        image.map(each -> each.architecture().word()).orElse(""))
                .put("private", store.isPrivate(name))
                .put("contents", image.map(contents::of).orElse(ImageContents.OF_SMALL));
        saved.find(name)
                .ifPresent(changed -> entry.put("architecture", changed.architecture())
                        .put("saved_from", changed.base())
                        .put("saved_bytes", saved.changes(name).toFile().length())
                        .put("saved_by", changed.by())
                        .put("note", changed.note()));
        return entry;
    }

    private void pull(VmRequests.Rent machine, Client client) throws Exception {
        pull(machine.image(), machine.architecture(), client);
    }

    private void pull(String name, String architecture, Client client) throws Exception {
        if (!ImageReference.isMeant(name) || store.find(name).isPresent()) {
            return;
        }
        String registry = ImageReference.parse(name).registry();
        List<String> allowed = config().get(ConfigKey.REGISTRIES);
        if (!allowed.contains(registry)) {
            throw new RentException("programs may not pull from " + registry
                    + "; the node's owner can add it to renting.registries, which allows "
                    + (allowed.isEmpty() ? "none" : String.join(", ", allowed)));
        }
        ImagePull pull = new ImagePull(quota(), true, false, allowed, line -> {
            try {
                client.line(line);
            } catch (IOException gone) {
                throw new UncheckedIOException(gone);
            }
        });
        Image unused = inTurn(
                layersTurn,
                client,
                () -> store.find(name).isPresent() ? store.find(name).orElseThrow() : pull.pull(name, architecture));
    }

    private JsonNode save(VmRequests.SaveImage request, Client client) throws Exception {
        if (request.note().length() > NOTE_MAX || request.by().length() > NOTE_MAX) {
            throw new RentException("a note has at most " + NOTE_MAX + " characters");
        }
        Rented vm = consumer.rentals().tenancy(request.id()).rented;
        saved.requireFree(request.name());
        try {
            requireSameBase(vm);
            return inTurn(
                    savesTurn,
                    client,
                    () -> client.whileConnected(() -> {
                        saved.save(
                                request.name(),
                                vm.image(),
                                vm.size().memoryBytes(),
                                request.note(),
                                request.by(),
                                quota(),
                                (line, to) -> copy(vm, line, to));
                        return describe(request.name());
                    }));
        } catch (IOException e) {
            throw new RentException("the VM was not saved: " + FileTrouble.describe(e), e);
        }
    }

    /** The changes fit only the files that they were made on. */
    private void requireSameBase(Rented vm) throws IOException {
        Optional<Image> image =
                store.find(vm.image()).filter(each -> each.part(Image.Role.ROOT).isPresent());
        if (image.isPresent()
                && consumer.rentals()
                        .rental(vm)
                        .made()
                        .filter(made -> made.contradicts(image.get().digest(vm.size())))
                        .isPresent()) {
            throw new IOException("its image \"" + vm.image() + "\" has been replaced since it was rented");
        }
    }

    private void copy(Rented vm, String line, OutputStream to) throws IOException {
        OutputEnds err = new OutputEnds(NOTE_MAX);
        try (RentedMachines machines = new RentedMachines(socket)) {
            if (machines.to(vm.id())
                            .use(shell -> shell.run(
                                    line, InputStream.nullInputStream(), err, output -> output.transferTo(to)))
                    != 0) {
                throw new IOException(err.text().strip());
            }
        }
    }

    private JsonNode remove(String name) throws IOException {
        if (!saved.allNames().contains(name)) {
            throw new RentException(
                    "there is no image \"" + name + "\"; the images are: " + String.join(", ", saved.allNames()));
        }
        try {
            jobs.requireUnused(name);
        } catch (IOException used) {
            throw new RentException(String.valueOf(used.getMessage()), used);
        }
        List<String> users = consumer.rentals().runningFrom(name);
        if (!users.isEmpty()) {
            throw new RentException(
                    "the image \"" + name + "\" was not removed, because these VMs run from it and could"
                            + " not be saved without it: " + String.join(", ", users) + "; release them first");
        }
        try (LayerCache layers = new LayerCache(store.layers(), line -> {})) {
            return JsonNodeFactory.instance.objectNode().put("freed_bytes", saved.remove(name, layers));
        }
    }
}
