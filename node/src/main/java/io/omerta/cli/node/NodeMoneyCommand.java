package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.service.AgreedTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.InvalidInputException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Changes a network's terms: its first money, the balances of protocol v1, or a grace period. */
@Command(
        name = "money",
        description = {
            "Change the network's terms. Adds a grace period, its first money or protocol v1 balances.",
            "One member makes the change. All others stop their nodes and take it from a new invite of that member."
        },
        footer = {
            "",
            "Example:",
            "  omerta node money --grace 14    # on one running member",
            "  omerta node money INVITE        # on each other member, stopped"
        },
        sortOptions = false)
final class NodeMoneyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PEER=AMOUNT|INVITE", arity = "0..*", description = "Who has how much, or one invite.")
    private List<String> given = new ArrayList<>();

    @Option(
            names = "--grace",
            paramLabel = "DAYS",
            description = "Switch a network without a grace period to one of 1 to 30 days. The node must run.")
    private @Nullable String graceDays;

    @Option(
            names = "--carry-over",
            description = "List what members have earned and spent in protocol v1. The node must run.")
    private boolean carriesOver;

    @Option(
            names = "--hours",
            paramLabel = "N",
            description = "How long the others have to take the new terms (default: 72).")
    private long hours = 72;

    @Option(names = "--without-absent", description = "Make that list although the chains of some members are missing.")
    private boolean withoutAbsent;

    @Option(names = "--without-open", description = "Make that list although sessions of protocol v1 are not settled.")
    private boolean withoutOpen;

    @Mixin
    private NodeFolderOptions node;

    NodeMoneyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (Stream.of(carriesOver, graceDays != null, !given.isEmpty())
                        .filter(isGiven -> isGiven)
                        .count()
                != 1) {
            throw new InvalidInputException("give either PEER=AMOUNT, or an invite, or --carry-over, or --grace DAYS");
        }
        for (String option : List.of("--hours", "--without-absent", "--without-open")) {
            boolean applies = carriesOver || (graceDays != null && option.equals("--hours"));
            if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InvalidInputException(option + " is about the list that --carry-over makes"
                        + (option.equals("--hours") ? ", or about --grace" : "") + "; leave it out here");
            }
        }
        if (graceDays != null) {
            Request request = new LedgerRequests.Grace(grace(graceDays).days(), hours);
            NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), false, terminal);
        } else if (carriesOver) {
            list();
        } else if (given.size() == 1 && given.get(0).startsWith("omerta:")) {
            takeInvite(given.get(0));
        } else {
            give(named());
        }
        return CliExit.HELD.code();
    }

    private void takeInvite(String link) {
        Optional<NetworkTerms.V3> own = node.folder().v3();
        if (own.isPresent()
                && own.get()
                        .equals(AgreedTerms.of(InviteLink.parse(link, Instant.now()))
                                .v3())) {
            terminal.out()
                    .println("note: nothing was changed; the node has these terms, and those of protocol v3 are final");
        } else {
            take(invited(link));
        }
    }

    private void take(NetworkTerms.Metered theirs) {
        NetworkTerms.Metered taken = AgreedTerms.take(node.folder(), theirs, Instant.now());
        if (taken.carried().equals(CarriedBalances.NONE)) {
            print(taken.accountsMicros());
        } else {
            print(taken.carried());
        }
        terminal.out().println("grace period: " + taken.grace().text());
        if (!taken.equals(theirs)) {
            terminal.out()
                    .println(
                            "next: these terms combine the node's with the invite's; the other members must take an invite from this node");
        }
    }

    private void give(SortedMap<PeerId, Long> accounts) {
        AgreedTerms.give(node.folder(), accounts);
        print(accounts);
    }

    private void print(SortedMap<PeerId, Long> accounts) {
        long all = accounts.values().stream().mapToLong(Long::longValue).sum();
        terminal.out().println("money: " + Amount.text(all) + " credits in " + accounts.size() + " accounts");
    }

    private void list() {
        Request request = new LedgerRequests.Carry(hours, withoutAbsent, withoutOpen);
        JsonNode answer = NodeAskCommand.answer(node.folder(), request);
        if (answer.has("note")) {
            terminal.out().println("note: " + answer.path("note").asText());
            return;
        }
        long escrows = answer.path("escrows_micros").asLong();
        print(AgreedTerms.carried(node.folder()));
        if (escrows > 0) {
            terminal.out()
                    .println("open: " + Amount.text(escrows)
                            + " credits in escrows stay their consumers'; make a new list when they are settled");
        }
        terminal.out()
                .println("next: restart this node; all others take an invite of it, with \"omerta node money INVITE\"");
    }

    private void print(CarriedBalances carried) {
        carried.changesMicros().forEach((account, micros) -> terminal.out()
                .println(account.toHex() + (micros < 0 ? " -" : " +") + Amount.text(Math.abs(micros))));
        terminal.out().println("counts from: " + Instant.ofEpochSecond(carried.fromSeconds()));
    }

    private SortedMap<PeerId, Long> named() {
        TreeMap<PeerId, Long> accounts = new TreeMap<>();
        given.forEach(account -> add(account, accounts));
        return accounts;
    }

    private static GracePeriod grace(String days) {
        try {
            return GracePeriod.parse(days);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--grace: " + e.getMessage(), e);
        }
    }

    /** Reads PEER=AMOUNT. */
    private static void add(String account, Map<PeerId, Long> accounts) {
        int equals = account.indexOf('=');
        String key = equals < 0 ? "" : account.substring(0, equals).strip();
        if (!key.matches("[0-9a-fA-F]{64}")) {
            throw new InvalidInputException(
                    "an account is written PEER=AMOUNT, with the 64 digits of the peer's key, but was \"" + account
                            + "\"");
        }
        PeerId peer = PeerId.of(HexFormat.of().parseHex(key));
        if (accounts.put(peer, AmountArgument.micros("an account", account.substring(equals + 1))) != null) {
            throw new InvalidInputException("an account names " + key + " twice");
        }
    }

    private NetworkTerms.Metered invited(String link) {
        Invite invite = InviteLink.parse(link, Instant.now());
        if (!invite.key().networkId().equals(node.folder().network().networkId())) {
            throw new InvalidInputException("this invite is to another network than that of the node");
        }
        NetworkTerms.Metered metered = AgreedTerms.of(invite).metered();
        if (metered == null || metered.accountsMicros().isEmpty()) {
            throw new InvalidInputException(
                    "the member that made this invite knows of no money; it must be given some first");
        }
        return metered;
    }
}
