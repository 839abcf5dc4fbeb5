package io.omerta.node.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Commands;
import io.omerta.node.api.Default;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigFile;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.login.LoginStart;
import io.omerta.node.market.OfferSwitch;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.ops.OwnersSocket;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.JobFolder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The page of a running node. It listens from the first {@code omerta open} on, and outlasts a restart within the process. */
public final class OwnerPage implements Closeable {
    /** Writes a backup. That takes more heap than a node has to spare. */
    @FunctionalInterface
    public interface Backups {
        /**
         * Returns the warnings.
         *
         * @param seal the backup's passphrase, or an empty text
         */
        List<String> write(Path file, String seal) throws IOException, InterruptedException;
    }

    record Rename(String name) {}

    record Rejoin(String invite) {}

    /** @param unencrypted the owner's choice to do without a passphrase */
    record Backup(@Default String passphrase, @Default boolean unencrypted) {}

    private final NodeFolder folder;
    private final Backups backups;
    private final PagePayments payments;
    private volatile List<String> backupWarnings = List.of();
    private @Nullable PageServer server;

    public OwnerPage(NodeFolder folder, Backups backups) {
        this.folder = folder;
        this.backups = backups;
        this.payments = new PagePayments(this::ask);
    }

    /** Whoever has it controls the node. */
    public String address() {
        return server().address();
    }

    /** See {@link PageServer#addresses}. */
    public JsonNode addresses() {
        return server().addresses();
    }

    private synchronized PageServer server() {
        try {
            if (server == null) {
                server = new PageServer("node.html", calls());
            }
            return server;
        } catch (IOException e) {
            throw new NodeRefusedException("cannot serve the page on 127.0.0.1: " + e.getMessage(), e);
        }
    }

    private Map<String, Call.Handler> calls() {
        Map<String, Call.Handler> calls = new HashMap<>(new PageJobs(folder).calls());
        calls.put("overview", call -> overview());
        calls.put("pause", call -> {
            new OfferSwitch(folder).pause();
            return object();
        });
        calls.put("resume", call -> {
            new OfferSwitch(folder).resume();
            return object();
        });
        calls.put("take_back", call -> takeBack());
        calls.put("lending", call -> ask(command("lending")));
        calls.put("lend", call -> ask(Commands.write(Binding.read(call.body(), NodeRequests.Lend.class))));
        calls.put("invite", call -> ask(with(call, "invite", "address", "open_port")));
        calls.put("connect", call -> ask(with(call, "connect", "address")));
        calls.put("admit", call -> ask(with(call, "admit", "peer", "no_grant")));
        calls.put("expel", call -> ask(with(call, "expel", "peers", "drop_unlisted")));
        calls.put("pay", call -> payments.pay(call.text("id"), call.text("peer"), call.text("amount")));
        calls.put("payments", call -> ask(Commands.write(Binding.read(call.body(), LedgerRequests.Payments.class))));
        calls.put(
                "rename",
                call -> rename(Binding.read(call.body(), Rename.class).name().strip()));
        calls.put(
                "rejoin", call -> rejoin(Binding.read(call.body(), Rejoin.class).invite()));
        calls.put("login", call -> LoginStart.of(folder.root()).state());
        calls.put("set_login", call -> LoginStart.of(folder.root()).set(call.flag("on")));
        calls.put("backup", this::backup);
        calls.put("backup_warnings", call -> object().putPOJO("warnings", backupWarnings));
        calls.put("stop", call -> ask(command("stop")));
        return calls;
    }

    private ObjectNode overview() {
        ObjectNode answer = object();
        answer.set("status", ask(command("status")));
        answer.set("members", ask(command("members")).path("members"));
        answer.set("owner", ask(command("owner")));
        answer.set("wallet", ask(command("wallet")));
        answer.set("hosted", hosted());
        return answer;
    }

    /** Null while the node has yet to open its socket for VMs, and so hosts none. */
    private @Nullable JsonNode hosted() {
        try {
            return DeskClient.ask(folder.machineSocket(), command("rented_out"));
        } catch (IOException | RentException notYet) {
            return null;
        }
    }

    private JsonNode takeBack() throws IOException {
        if (hosted() == null) {
            new OfferSwitch(folder).pause();
            return object();
        }
        return DeskClient.ask(folder.machineSocket(), command("take_back"));
    }

    private JsonNode rename(String name) {
        if (name.isEmpty() || name.equals("none")) {
            return PageServer.problem("name", "write a name, such as ann or lab-2");
        }
        String self = ask(command("status")).path("short_id").asText();
        // On a newcomer's own node, the member that had its name first only claims it.
        JsonNode claims = ask(command("owner")).path("claims");
        for (JsonNode member : ask(command("members")).path("members")) {
            String id = member.path("short_id").asText();
            String claim = member.path("listed").asBoolean() ? claims.path(id).asText() : "";
            if ((member.path("name").asText().equalsIgnoreCase(name) || claim.equalsIgnoreCase(name))
                    && !id.equals(self)
                    && !member.path("expelled").asBoolean()) {
                return PageServer.problem("name", "another computer is called \"" + name + "\"; choose another name");
            }
        }
        try {
            ConfigFile.setName(folder.config(), name);
        } catch (IllegalArgumentException e) {
            return PageServer.problem("name", String.valueOf(e.getMessage()));
        }
        return ask(command("reload"));
    }

    /** Only an invite reaches {@code rekey}, which without one would appoint this node the steward. */
    private JsonNode rejoin(String invite) {
        try {
            return ask(command("rekey").put("key", InviteLink.of(InviteLink.parse(invite, Instant.now()))));
        } catch (InvalidIdentityException | NodeRefusedException e) {
            return PageServer.problem("invite", String.valueOf(e.getMessage()));
        }
    }

    private JsonNode backup(Call call) throws IOException, InterruptedException {
        Backup request = Binding.read(call.body(), Backup.class);
        if (request.passphrase().isEmpty() && !request.unencrypted()) {
            throw new NodeRefusedException(
                    "no backup was made, because it would hold the keys in clear; give a passphrase, or choose to do without one");
        }
        Path scratch = Files.createTempDirectory(OwnersSocket.folderOf(folder.machineSocket()), "backup");
        try {
            Path file = scratch.resolve("backup");
            backupWarnings = backups.write(file, request.passphrase());
            Files.copy(file, call.download());
            return object();
        } finally {
            JobFolder.delete(scratch);
        }
    }

    private JsonNode ask(JsonNode request) {
        try {
            return DeskClient.ask(folder.machineSocket(), request);
        } catch (RentException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()));
        } catch (NoAnswerException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeRefusedException("the node is starting or stopping; try again in a moment", e);
        }
    }

    /** A command with some fields of a call. */
    private static ObjectNode with(Call call, String name, String... fields) {
        ObjectNode request = command(name);
        for (String field : fields) {
            if (call.body().hasNonNull(field)) {
                request.set(field, call.body().get(field));
            }
        }
        return request;
    }

    private static ObjectNode command(String name) {
        return DeskClient.command(name);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
        }
    }
}
