package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.service.AgreedTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.InvalidInputException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives a network money that was founded without, or carries its balances over from version 1. */
@Command(
        name = "money",
        description =
                "Give a network money that was founded without: first on one member, which must not run, by naming who has"
                        + " how much; then on all others, by an invite of that member. Balances of version 1 reach them the same way.",
        sortOptions = false)
final class NodeMoneyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PEER=AMOUNT|INVITE", arity = "0..*", description = "Who has how much, or one invite.")
    private List<String> given = new ArrayList<>();

    @Option(
            names = "--carry-over",
            description = "List what members have earned and spent in version 1. The node must run.")
    private boolean carriesOver;

    @Option(
            names = "--hours",
            paramLabel = "N",
            description = "How long the others have to take that list before it counts (default: 72).")
    private long hours = 72;

    @Option(names = "--without-absent", description = "Make that list although the chains of some members are missing.")
    private boolean withoutAbsent;

    @Option(names = "--without-open", description = "Make that list although sessions of version 1 are not settled.")
    private boolean withoutOpen;

    @Mixin
    private NodeFolderOptions node;

    NodeMoneyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (carriesOver != given.isEmpty()) {
            throw new InvalidInputException("give either PEER=AMOUNT, or an invite, or --carry-over");
        }
        for (String option : List.of("--hours", "--without-absent", "--without-open")) {
            if (!carriesOver && spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InvalidInputException(
                        option + " is about the list that --carry-over makes; leave it out here");
            }
        }
        if (carriesOver) {
            list();
        } else if (given.size() == 1 && given.get(0).startsWith("omerta:")) {
            take(invited(given.get(0)));
        } else {
            give(named());
        }
        return CliExit.HELD.code();
    }

    private void take(NetworkTerms.Metered theirs) {
        if (theirs.carried().equals(CarriedBalances.NONE)) {
            give(theirs.accountsMicros());
        } else {
            AgreedTerms.carry(node.folder(), theirs);
            print(theirs.carried());
        }
    }

    private void give(SortedMap<PeerId, Long> accounts) {
        AgreedTerms.give(node.folder(), accounts);
        long all = accounts.values().stream().mapToLong(Long::longValue).sum();
        terminal.out().println("money: " + Amount.text(all) + " credits in " + accounts.size() + " accounts");
    }

    private void list() {
        JsonNode request = new JsonMapper()
                .createObjectNode()
                .put("command", "carry")
                .put("hours", hours)
                .put("without_absent", withoutAbsent)
                .put("without_open", withoutOpen);
        long escrows = NodeAskCommand.answer(node.folder(), request)
                .path("escrows_micros")
                .asLong();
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
        given.forEach(account -> NodeInitCommand.add("an account", account, accounts));
        return accounts;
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
