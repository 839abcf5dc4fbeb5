package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.service.GrantFile;
import io.omerta.node.service.NodeFolder;
import io.omerta.node.service.StewardFile;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.scenarios.model.InvalidInputException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a node and a network of its own. */
@Command(
        name = "init",
        description = "Create a network of the earlier protocol v2. Its founder holds all the money.",
        sortOptions = false)
final class NodeInitCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    @Mixin
    private NewNodeOptions first;

    @Option(
            names = "--grant",
            paramLabel = "AMOUNT",
            arity = "0..1",
            fallbackValue = "160",
            description =
                    "Pay each member that you admit this many credits once (160 if left out). This node keeps as many, and the rest is the reserve. Prices follow balances.")
    private @Nullable String grant;

    @Option(
            names = "--money",
            paramLabel = "AMOUNT",
            defaultValue = "1000000",
            description =
                    "Credits that this node begins with (default: ${DEFAULT-VALUE}). There is never more money in the"
                            + " network than its founders have.")
    private String money = "";

    @Option(
            names = "--founder",
            paramLabel = "PEER=AMOUNT",
            description =
                    "Another founder and what it has, by the key that \"omerta node identity\" prints on its computer;"
                            + " may be given several times.")
    private List<String> founders = new ArrayList<>();

    @Option(
            names = "--reserve",
            paramLabel = "AMOUNT",
            description =
                    "Put this much of the node's money, or \"all\", into a reserve that it pays out to the members you admit (default: 0).")
    private String reserve = "0";

    @Option(
            names = "--grace",
            paramLabel = "DAYS",
            defaultValue = "" + MoneyTerms.GRACE_DAYS,
            description = "How long members may be offline without losing a payment: 0 to " + MoneyTerms.GRACE_DAYS_MAX
                    + " (default: ${DEFAULT-VALUE}). Older programs can join only with 0.")
    private String graceDays = "";

    NodeInitCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        TreeMap<PeerId, Long> accounts = new TreeMap<>();
        founders.forEach(founder -> add("--founder", founder, accounts));
        long own = micros("--money", money);
        GracePeriod grace = grace(graceDays);
        char[] passphrase = node.newPassphrase();
        long granted = grant == null ? 0 : micros("--grant", grant);
        long reserved = grant == null
                ? reservedMicros(accounts, own, passphrase)
                : reserveAfterGrant(granted, accounts, own, passphrase);
        SecureRandom random = new SecureRandom();
        byte[] network = new byte[NetworkKey.BYTES];
        random.nextBytes(network);
        try {
            NetworkTerms.founded(accounts);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        Map<ConfigKey<?>, String> settings = first.settings(terminal);
        PeerId made = node.folder()
                .make(
                        new NetworkKey(network),
                        passphrase,
                        List.of(),
                        self -> {
                            new StewardFile(node.folder()).appoint(self, new NetworkKey(network));
                            new GrantFile(node.folder()).write(granted);
                            if (own > 0) {
                                accounts.putIfAbsent(self, own);
                            }
                            return NetworkTerms.founded(accounts).withGrace(grace);
                        },
                        firstBlocks(reserved, granted));
        terminal.err()
                .println("note: this network runs protocol v2; \"omerta node create\" is the current way to found one");
        tell(terminal, node.folder(), made);
        NewNodeOptions.write(settings, node.folder(), terminal);
        long all = accounts.values().stream().mapToLong(Long::longValue).sum();
        terminal.out()
                .println(
                        all == 0
                                ? "money: none, so that nothing can be rented for money in this network"
                                : "money: " + Amount.text(accounts.getOrDefault(made, 0L)) + " credits of "
                                        + Amount.text(all) + " in the network; "
                                        + (granted > 0
                                                ? "this node keeps " + Amount.text(granted)
                                                : "\"omerta node pay\" gives others some"));
        terminal.out().println("grace period: " + grace.text());
        terminal.out().println("steward: this node; run \"omerta node admit PEER\" for each member that joins");
        offerReserve(reserved, accounts.getOrDefault(made, 0L));
        new GrantFile(node.folder()).notice().forEach(terminal.out()::println);
        return first.startIfAsked(node, terminal);
    }

    private static List<Struct> firstBlocks(long reservedMicros, long grantMicros) {
        Struct reserved = SupplyBlocks.reserve(reservedMicros, SupplyPolicy.DEFAULT);
        return grantMicros > 0
                ? List.of(reserved, SupplyBlocks.grant(new Grant(grantMicros)))
                : reservedMicros > 0 ? List.of(reserved) : List.of();
    }

    private long reserveAfterGrant(
            long grantMicros, Map<PeerId, Long> founderMicros, long moneyMicros, char @Nullable [] passphrase) {
        Map<PeerId, Long> others = new TreeMap<>(founderMicros);
        Long named = node.folder().hasIdentity() ? others.remove(node.folder().preparedId(passphrase)) : null;
        long own = named == null ? moneyMicros : named;
        if (grantMicros == 0) {
            throw new InvalidInputException("--grant must be above 0; leave it out for a network without grants");
        } else if (!reserve.equals("0")) {
            throw new InvalidInputException(
                    "--grant puts all money but one grant into the reserve; leave out --reserve, and set the total with --money");
        } else if (others.values().stream().anyMatch(micros -> micros > grantMicros)) {
            throw new InvalidInputException("--founder: with --grant no founder keeps more than "
                    + Amount.text(grantMicros) + " credits; name less, or admit it later");
        } else if (own < 2 * grantMicros) {
            throw new InvalidInputException("--grant: " + Amount.text(own)
                    + " credits leave no reserve for a second member; raise --money to at least "
                    + Amount.text(2 * grantMicros) + ", or lower the grant");
        }
        return own - grantMicros;
    }

    private long reservedMicros(Map<PeerId, Long> founderMicros, long moneyMicros, char @Nullable [] passphrase) {
        if (reserve.equals("0")) {
            return 0;
        }
        // A prepared identity may be among the founders, with another amount than --money.
        long own = node.folder().hasIdentity()
                ? founderMicros.getOrDefault(node.folder().preparedId(passphrase), moneyMicros)
                : moneyMicros;
        long micros = reserve.equalsIgnoreCase("all") ? own : micros("--reserve", reserve);
        if (micros > own) {
            throw new InvalidInputException("--reserve: " + Amount.text(micros) + " credits is more than the "
                    + Amount.text(own) + " that this node begins with; name less, or raise --money");
        }
        return micros;
    }

    /** An offer instead of a prompt: scripts run this command in terminals too. */
    private void offerReserve(long reservedMicros, long ownMicros) {
        long offered = ownMicros - SupplyPolicy.DEFAULT.targetMicros();
        if (reservedMicros > 0) {
            terminal.out()
                    .println("reserve: " + Amount.text(reservedMicros)
                            + " credits; \"omerta node admit PEER\" lets a member receive portions of it");
        } else if (offered > 0) {
            terminal.out()
                    .println(
                            "reserve: none. To pay this money out automatically to members that you admit, start the node and run \"omerta node supply --reserve "
                                    + Amount.text(offered) + "\"");
        }
    }

    static GracePeriod grace(String days) {
        try {
            return GracePeriod.parse(days);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--grace: " + e.getMessage(), e);
        }
    }

    /** Reads PEER=AMOUNT. */
    static void add(String what, String founder, Map<PeerId, Long> accounts) {
        int equals = founder.indexOf('=');
        String key = equals < 0 ? "" : founder.substring(0, equals).strip();
        if (!key.matches("[0-9a-fA-F]{64}")) {
            throw new InvalidInputException(what
                    + " is written PEER=AMOUNT, with the 64 digits of the peer's key, but was \"" + founder + "\"");
        }
        PeerId peer = PeerId.of(HexFormat.of().parseHex(key));
        if (accounts.put(peer, micros(what, founder.substring(equals + 1))) != null) {
            throw new InvalidInputException(what + " names " + key + " twice");
        }
    }

    static long micros(String option, String text) {
        try {
            return Amount.micros(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + ": " + e.getMessage(), e);
        }
    }

    /** Says who a new node is. */
    static void tell(Terminal terminal, NodeFolder folder, PeerId made) {
        terminal.out().println("peer: " + made.toHex());
        terminal.out().println("short id: " + ShortPeerId.of(made).hex());
        terminal.out().println("network: " + folder.network().networkId());
        terminal.out().println("configuration: " + folder.config());
    }
}
