package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.container.ImageReference;
import io.omerta.node.machine.ImageContents;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Lets an agent pull and save images. It removes only those that agents have saved, and sees no saved or private image of its owner unless that shares it. */
final class ImageTools {
    private static final String IMAGE = "image";
    private static final String AGENT = "agent";

    private final MachineTools rentals;
    private final Path socket;
    private final List<String> shared;

    ImageTools(MachineTools rentals, Path socket, List<String> shared) {
        this.shared = List.copyOf(shared);
        this.rentals = rentals;
        this.socket = socket;
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "machine_images",
                        "Lists the stored images and what each contains. A VM or job can also name a container image that is not stored yet.",
                        true,
                        new ToolInput(),
                        (arguments, say) -> images().toPrettyString()),
                rentals.background()
                        .offer(new AgentTool(
                                "machine_save",
                                "Saves a VM's files, except /scratch, as an image on this computer. Later VMs and jobs start from it.",
                                false,
                                MachineTools.machine()
                                        .text("name", "Of the new image.")
                                        .optionalText("note", "What you have put in it."),
                                (arguments, say) -> ask(
                                                new VmRequests.SaveImage(
                                                        rentals.running(arguments.text("machine")),
                                                        arguments.text("name"),
                                                        arguments.text("note"),
                                                        AGENT),
                                                say)
                                        .toPrettyString())),
                new AgentTool(
                        "machine_image_remove",
                        "Deletes an image that machine_save has made.",
                        false,
                        new ToolInput().text("name", "From machine_images."),
                        (arguments, say) -> remove(arguments.text("name"), say)));
    }

    private JsonNode ask(Request request, Consumer<String> say) throws IOException {
        try (DeskClient node = DeskClient.open(socket)) {
            return node.ask(request, say);
        }
    }

    /** The default image need not be stored: providers have it. */
    private ArrayNode images() throws IOException {
        ArrayNode images = DeskClient.ask(socket, new VmRequests.Images()).withArrayProperty("images");
        images.removeIf(this::isWithheld);
        if (!images.findValuesAsText("name").contains(SmallImage.NAME)) {
            images.addObject().put("name", SmallImage.NAME).put("contents", ImageContents.OF_SMALL);
        }
        return images;
    }

    /** Whoever boots an image can read it, and a saved VM has whatever its renter left in it, such as a login. */
    private boolean isWithheld(JsonNode image) {
        boolean isOwners = image.has("saved_by")
                ? !image.path("saved_by").asText().equals(AGENT)
                : image.path("private").asBoolean();
        return isOwners && !shared.contains(image.path("name").asText());
    }

    private JsonNode image(String name) throws IOException {
        return images().valueStream()
                .filter(each -> each.path("name").asText().equals(name))
                .findAny()
                .orElse(MissingNode.getInstance());
    }

    private String remove(String name, Consumer<String> say) throws IOException {
        if (!image(name).path("saved_by").asText().equals(AGENT)) {
            throw new ToolException(
                    "no agent has saved an image \"" + name + "\"; only the node's owner removes other images");
        }
        return ask(new VmRequests.RemoveImage(name), say).toPrettyString();
    }

    /** Lets a tool that rents VMs pull the image that it names. */
    AgentTool pulling(AgentTool tool) {
        return tool.with((arguments, say) -> {
            String name = arguments.text(IMAGE, imageOfJob(arguments));
            if (name.equals(SmallImage.NAME) || !image(name).isMissingNode()) {
                return tool.action().run(arguments, say);
            }
            if (!ImageReference.isMeant(name)) {
                throw new ToolException(
                        "there is no image \"" + name + "\"; name a container image with its tag, such as " + name
                                + ":latest, or one of these: " + String.join(", ", images().findValuesAsText("name"))
                                + ". The node's owner shares its saved and private images with --image");
            }
            if (rentals.leftMicros() == 0) {
                throw new ToolException(
                        "you may spend nothing now, so no image is pulled; the node's owner sets the limit with --spend");
            }
            return pullInCall(tool, name, arguments, say);
        });
    }

    /** A retry keeps its job's image, whose name may stand for one of the owner's by now. */
    private String imageOfJob(ToolArguments arguments) throws IOException {
        if (!arguments.has("job") || !rentals.hasJob(arguments.text("job"))) {
            return SmallImage.NAME;
        }
        return DeskClient.ask(socket, new JobRequests.ViewJob(arguments.text("job"), 0, 0))
                .path(IMAGE)
                .asText(SmallImage.NAME);
    }

    /** The handle of a background call stands for both steps. Its result is the VM, or the id of the job. */
    private String pullInCall(AgentTool tool, String name, ToolArguments arguments, Consumer<String> say)
            throws Exception {
        Map<String, Object> inner = new HashMap<>(arguments.values());
        inner.put(IMAGE, name);
        if (tool.name().equals("machine_rent")) {
            inner.remove(BackgroundCalls.ARGUMENT);
        }
        AgentTool both = new AgentTool(
                tool.name(),
                "",
                false,
                new ToolInput(),
                (given, progress) -> pullAndRun(tool, new ToolArguments(inner), progress));
        return rentals.background().offer(both).action().run(arguments, say);
    }

    private String pullAndRun(AgentTool tool, ToolArguments arguments, Consumer<String> say) throws Exception {
        JsonNode image = ask(new VmRequests.PullImage(arguments.text(IMAGE), ""), say);
        if (isWithheld(image)) { // a pull finds what is stored
            throw new ToolException(
                    "the image \"" + arguments.text(IMAGE)
                            + "\" is private; choose one from machine_images, or ask the node's owner to share it with --image");
        }
        return new JsonMapper()
                .readValue(tool.action().run(arguments, say), ObjectNode.class)
                .put("image_contents", image.path("contents").asText())
                .toPrettyString();
    }
}
