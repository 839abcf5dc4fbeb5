package io.omerta.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.config.ConfigFile;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.InvalidFieldsException;
import io.omerta.node.config.LendingForm;
import io.omerta.node.config.LendingSettings;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.membership.PeerLookup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.node.rent.provider.Capacity;
import io.omerta.node.rent.provider.ImageProgress;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Reads and changes what a running node lends: in its configuration file first, and then by a reload. */
public final class Lending {
    private static final String EDITED =
            "omerta.yaml was edited after this form was read, so nothing was changed; check the values and save again";

    private final AdministeredNode node;

    public Lending(AdministeredNode node) {
        this.node = node;
    }

    /**
     * The fields of the form, with the file's revision.
     *
     * @throws InvalidConfigException if the file cannot be used
     */
    public ObjectNode read() {
        ConfigFile file = ConfigFile.read(node.folder().config());
        return form(file)
                .describe(JsonNodeFactory.instance.objectNode().put("revision", file.revision()))
                .put("obstacle", obstacle(file.config()).orElse(""))
                .set("image", image());
    }

    private static LendingForm form(ConfigFile file) {
        MachineSize largest = Capacity.largestVm();
        return new LendingForm(LendingSettings.of(file.config()), largest.cpus(), largest.memoryBytes());
    }

    /** How far the small image is, which the node keeps for consumers without one. */
    public ObjectNode image() {
        ImageProgress progress = node.imageProgress();
        return JsonNodeFactory.instance
                .objectNode()
                .put("state", progress.state().word())
                .put("text", progress.text());
    }

    /** Why a node that does not lend cannot begin to. */
    private Optional<String> obstacle(NodeConfig config) {
        return node.providing().hasVms() ? Optional.empty() : RentingSettings.obstacle(config);
    }

    /**
     * Returns the fields as they are afterwards. A form that is sent twice, or asks for what holds already, changes nothing.
     *
     * @throws InvalidFieldsException if nothing was changed
     */
    public ObjectNode change(JsonNode form) {
        synchronized (Lending.class) {
            save(form);
        }
        var unused = node.reload();
        return read();
    }

    private void save(JsonNode form) {
        try {
            ConfigFile file = ConfigFile.read(node.folder().config());
            LendingSettings wanted = form(file).read(form, this::stranger);
            boolean isStale = !form.path("revision").asText().equals(file.revision());
            if (isStale && !wanted.equals(LendingSettings.of(file.config()))) {
                throw problem("revision", EDITED);
            }
            if (wanted.lends()) {
                obstacle(file.config()).ifPresent(why -> {
                    throw problem("lends", why);
                });
            }
            wanted.writeTo(file).save();
        } catch (ConfigFile.EditedException e) {
            throw problem("revision", EDITED);
        } catch (IOException e) {
            throw problem("file", node.folder().config() + ": cannot be written: " + FileTrouble.reason(e));
        } catch (InvalidConfigException e) {
            throw problem("file", String.valueOf(e.getMessage()));
        }
    }

    private static InvalidFieldsException problem(String field, String message) {
        return new InvalidFieldsException(Map.of(field, message));
    }

    private Optional<String> stranger(String name) {
        PeerLookup lookup = new PeerLookup(node);
        return node.names().ambiguity(name).or(() -> {
            if (lookup.isSelf(name)) {
                return Optional.of(name + " is this node itself; name another member");
            }
            try {
                var unused = lookup.findAnybody(name);
                return Optional.empty();
            } catch (NodeRefusedException unknown) {
                return Optional.of(
                        "no member is called \"" + name + "\"; give a name or short id from the member list");
            }
        });
    }
}
