package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.node.PageStart.Outcome;
import io.omerta.cli.node.PageStart.Stage;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.FreePorts;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.config.PeerName;
import io.omerta.node.file.DurableFile;
import io.omerta.node.folder.InviteDetails;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.page.Call;
import io.omerta.node.page.PageServer;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the browser can do while no node serves a page: create or join a network, or get a node to start. */
final class SetupPage {
    private static final JsonMapper JSON = new JsonMapper();

    /** An open page asks every few seconds, and a hidden one once a minute. */
    private static final long IDLE_SECONDS = 900;

    private static final long HANDOVER_SECONDS = 15;

    private final NodeFolder folder;
    private final PageStart start;
    private final String givenInvite;
    private char @Nullable [] passphrase;
    private volatile boolean hasInvite;
    private volatile boolean hasMadeNode;

    /** The step that takes long now, or an empty text. */
    private volatile String progress = "";

    private volatile Outcome outcome;
    private volatile long askedNanos = System.nanoTime();

    SetupPage(NodeFolder folder, Outcome outcome, String givenInvite, char @Nullable [] passphrase) {
        this.folder = folder;
        this.start = new PageStart(folder);
        this.outcome = outcome;
        this.givenInvite = givenInvite;
        this.hasInvite = !givenInvite.isEmpty();
        this.passphrase = passphrase;
    }

    Map<String, Call.Handler> calls() {
        return Map.of(
                "state", call -> state(),
                "checks", call -> JSON.valueToTree(LendingChecks.run(folder)),
                "read_invite", SetupPage::readInvite,
                "join", call -> make(call, true),
                "create", call -> make(call, false),
                "start", this::startAgain);
    }

    void awaitEnd() throws InterruptedException {
        while (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - askedNanos)
                < (outcome.stage() == Stage.RUNNING ? HANDOVER_SECONDS : IDLE_SECONDS)) {
            Thread.sleep(1_000);
        }
    }

    /** Another window or a command may have made or started the node meanwhile. Waits for no work, since a reloaded page asks too. */
    private ObjectNode state() {
        askedNanos = System.nanoTime();
        String step = progress;
        if (!step.isEmpty()) {
            return JSON.createObjectNode().put("stage", "working").put("text", step);
        }
        start.ask().ifPresent(now -> outcome = now);
        String user = System.getProperty("user.name");
        return JSON.createObjectNode()
                .put("stage", outcome.stage().name().toLowerCase(Locale.ROOT))
                .put("text", outcome.text())
                .put("invite", givenInvite)
                .put("invite_unused", hasInvite && !hasMadeNode)
                .put("name", PeerName.canBeSuggested(user) ? user : "")
                .put("folder", folder.root().toString())
                .put("ports_taken", outcome.stage() == Stage.FAILED && arePortsTaken());
    }

    private boolean arePortsTaken() {
        try {
            return !folder.isVacant() && !folder.isInUse() && FreePorts.areNeeded(NodeConfig.read(folder.config()));
        } catch (InvalidConfigException shownAsTheFailure) {
            return false;
        }
    }

    private static JsonNode readInvite(Call call) {
        try {
            Invite invite = InviteLink.parse(call.text("invite"), Instant.now());
            var unused = TermsFile.of(invite);
            Invite.Terms terms = invite.terms();
            ObjectNode answer = JSON.createObjectNode()
                    .put(
                            "inviter",
                            terms == null ? "" : ShortPeerId.of(terms.inviter()).hex())
                    .put("grant", Amount.text(InviteDetails.of(invite).grantMicros()));
            invite.bootstrap().stream().map(BootstrapPeer::address).forEach(answer.putArray("addresses")::add);
            return answer;
        } catch (InvalidIdentityException | NodeRefusedException e) {
            return PageServer.problem("invite", String.valueOf(e.getMessage()));
        }
    }

    private synchronized JsonNode make(Call call, boolean joins) throws IOException, InterruptedException {
        try {
            return makeAndStart(call, joins);
        } finally {
            progress = "";
        }
    }

    private JsonNode makeAndStart(Call call, boolean joins) throws IOException, InterruptedException {
        hasInvite |= joins;
        if (folder.isVacant()) {
            ObjectNode answer = JSON.createObjectNode();
            ObjectNode problems = answer.putObject("problems");
            JsonNode invite = joins ? readInvite(call) : JSON.createObjectNode();
            invite.path("problems").properties().forEach(each -> problems.set(each.getKey(), each.getValue()));
            String name = call.text("name").isBlank() ? "" : field(call, "name", ConfigKey.NAME.reader(), "", problems);
            OptionalLong price = OptionalLong.empty();
            if (call.flag("lends")) {
                price = OptionalLong.of(field(call, "price", ConfigKey.MACHINES_PRICE.reader(), 0L, problems));
                if (!LendingChecks.run(folder).canLend()) {
                    problems.put(
                            "lends",
                            "this computer cannot lend yet; install what is missing, or go on without lending");
                }
            }
            if (!problems.isEmpty()) {
                return answer;
            }
            progress = "creating this computer's keys";
            if (joins) {
                folder.joinNetwork(InviteLink.parse(call.text("invite"), Instant.now()), passphrase);
            } else {
                folder.createNetwork(passphrase, Amount.micros("" + LedgerTerms.GRANT_CREDITS), GracePeriod.DEFAULT);
            }
            hasMadeNode = true;
            Map<ConfigKey<?>, String> keys = new FirstSettings(name, price, call.flag("open_port")).keys();
            DurableFile.write(folder.config(), NodeConfig.template(keys));
            FreePorts.choose(folder.config());
        }
        return startNode();
    }

    private JsonNode startNode() throws InterruptedException {
        try {
            Outcome started = start.start(passphrase, step -> progress = step);
            askedNanos = System.nanoTime(); // first, or the process could end before it has answered
            outcome = started;
        } finally {
            progress = "";
        }
        return state();
    }

    private static <T> T field(Call call, String name, Function<String, T> reader, T instead, ObjectNode problems) {
        try {
            return reader.apply(call.text(name).strip());
        } catch (IllegalArgumentException e) {
            problems.put(name, e.getMessage());
            return instead;
        }
    }

    /** After what the owner has chosen: a {@code passphrase}, {@code other_ports}, or to {@code restart} an older release. */
    private synchronized JsonNode startAgain(Call call) throws IOException, InterruptedException {
        if (outcome.stage() == Stage.SEALED) {
            char[] entered = call.text("passphrase").toCharArray();
            try {
                var unused = folder.peerId(entered);
            } catch (NodeRefusedException e) {
                return PageServer.problem("passphrase", "this is not the node's passphrase");
            }
            passphrase = entered;
        }
        if (call.flag("other_ports") && arePortsTaken()) {
            FreePorts.choose(folder.config());
        }
        if (call.flag("restart") && outcome.stage() == Stage.OLDER) {
            var unused = NodeAskCommand.answer(folder, new NodeRequests.Stop());
            NodeAskCommand.awaitEnd(folder);
        }
        return startNode();
    }
}
