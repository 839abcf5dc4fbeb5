package io.omerta.node.config;

import io.omerta.node.availability.DailyHours;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.platform.Architecture;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One key of the configuration.
 *
 * @param path sections and name, with dots between them
 * @param kind what its value is, for people
 * @param initial the value that holds if none is given, as text
 * @param prose what it means
 * @param reloadable whether a running node takes a new value
 * @param reader gives the value of a text
 */
public record ConfigKey<T>(
        String path, String kind, String initial, String prose, boolean reloadable, Function<String, T> reader) {
    public static final ConfigKey<String> NAME = new ConfigKey<>(
            "name",
            "name or none",
            "none",
            "The name that this node suggests to its neighbours.",
            true,
            PeerName::orNone);

    /** Where a node listens. */
    public static final ConfigKey<InetAddress> LISTEN_ADDRESS = new ConfigKey<>(
            "listen.address", "address", "0.0.0.0", "Address on which the mesh listens.", false, Quantity::host);

    public static final ConfigKey<Integer> LISTEN_PORT = new ConfigKey<>(
            "listen.port", "port, 0 for any free one", "9999", "Port of the mesh.", false, Quantity::port);

    public static final ConfigKey<List<InetSocketAddress>> ADVERTISE = new ConfigKey<>(
            "listen.advertise",
            "list of address:port",
            "",
            "Where others reach this node, if it cannot find that out itself.",
            false,
            Quantity::addresses);

    public static final ConfigKey<Boolean> LISTEN_TCP = new ConfigKey<>(
            "listen.tcp",
            "true or false",
            "true",
            "Accept TCP at the same port, for members whose UDP is blocked.",
            false,
            Quantity::truth);
    public static final ConfigKey<Boolean> MAP_PORT = new ConfigKey<>(
            "listen.map_port",
            "true or false",
            "false",
            "Ask the router to forward the port, by PCP, NAT-PMP or UPnP. --open-port turns it on.",
            true,
            Quantity::truth);
    public static final ConfigKey<Long> UPLOAD_LIMIT = new ConfigKey<>(
            "listen.upload_limit",
            "none or a size from 32 KiB",
            "none",
            "Bytes sent to all members together in a second, relayed ones included.",
            true,
            ConfigKey::uploadLimit);
    public static final ConfigKey<List<BootstrapPeer>> BOOTSTRAP = new ConfigKey<>(
            "bootstrap",
            "list of peer@host:port",
            "",
            "Members to ask first. An invite brings its own.",
            true,
            Quantity::peers);

    public static final ConfigKey<Boolean> RELAY = new ConfigKey<>(
            "relay.enabled",
            "true or false",
            "true",
            "Relay encrypted datagrams between members that cannot reach each other.",
            true,
            Quantity::truth);

    public static final ConfigKey<Long> RELAY_RATE = new ConfigKey<>(
            "relay.per_second", "size", "1 MiB", "Bytes relayed for one member in a second.", true, Quantity::bytes);

    public static final ConfigKey<Long> RELAY_QUOTA = new ConfigKey<>(
            "relay.per_hour", "size", "1 GiB", "Bytes relayed for one member in an hour.", true, Quantity::bytes);

    public static final ConfigKey<Integer> NEIGHBOURS = new ConfigKey<>(
            "gossip.neighbours",
            "number from 1 to " + Quantity.NEIGHBOURS_MAX,
            "64",
            "How many neighbours the node seeks. Only they are asked for VMs; fewer are more easily all an attacker's.",
            false,
            Quantity::neighbours);

    public static final ConfigKey<Long> JOURNAL_BYTES = new ConfigKey<>(
            "journal.compact_above",
            "size",
            "64 MiB",
            "Size above which the journal is compacted whenever it has doubled.",
            false,
            Quantity::bytes);

    public static final ConfigKey<Boolean> RECORDING = new ConfigKey<>(
            "recording.enabled",
            "true or false",
            "false",
            "Record all inputs, for \"omerta node replay\". A recording holds no key, but all messages.",
            false,
            Quantity::truth);

    public static final ConfigKey<Long> RECORDING_BYTES = new ConfigKey<>(
            "recording.max_size", "size", "256 MiB", "Length after which a recording ends.", false, Quantity::bytes);

    public static final ConfigKey<MachineKind> MACHINES = new ConfigKey<>(
            "machines.kind",
            "none, qemu or process",
            "none",
            "What this node rents out. \"process\" has no isolation, and is for tests. A reload can change it from none to qemu.",
            false,
            text -> Quantity.member(MachineKind.class, text));

    public static final ConfigKey<Integer> MACHINES_COUNT = new ConfigKey<>(
            "machines.count",
            "number",
            "1",
            "VMs provided at once; 0 withdraws the offer.",
            true,
            Offering::countOrZero);

    public static final ConfigKey<Integer> MACHINES_CPUS =
            new ConfigKey<>("machines.cpus", "number", "1", "Processors of the largest VM.", true, Offering::count);

    public static final ConfigKey<Long> MACHINES_MEMORY =
            new ConfigKey<>("machines.memory", "size", "1 GiB", "Memory of the largest VM.", true, Offering::memory);

    public static final ConfigKey<Long> MACHINES_DISK = new ConfigKey<>(
            "machines.disk",
            "none or a size",
            "none",
            "Largest scratch disk of a VM, which is encrypted.",
            true,
            Offering::disk);

    public static final ConfigKey<Integer> MACHINES_HOURS =
            new ConfigKey<>("machines.hours", "1 to 24", "12", "Longest session.", true, Offering::hours);

    public static final ConfigKey<Long> MACHINES_PRICE = new ConfigKey<>(
            "machines.price",
            "credits",
            "1",
            "Hourly price of a VM. If all three prices are 0, VMs are lent free, and only to admitted members and to the peers in free_for and consumers.",
            true,
            Offering::credits);
    public static final ConfigKey<Long> MACHINES_PRICE_PER_CPU = new ConfigKey<>(
            "machines.price_per_cpu", "credits", "0", "Added for each processor.", true, Offering::credits);
    public static final ConfigKey<Long> MACHINES_PRICE_PER_GIB = new ConfigKey<>(
            "machines.price_per_gib", "credits", "0", "Added for each GiB of memory.", true, Offering::credits);
    public static final ConfigKey<Pricing> MACHINES_PRICING = new ConfigKey<>(
            "machines.pricing",
            "fixed, by-balance or auto",
            "auto",
            "by-balance scales the prices by this node's money, and asks admitted providers first. auto: if it founded or joined a network with a grant.",
            true,
            Pricing::parse);

    public static final ConfigKey<Long> MACHINES_MEMBER_TRUST = new ConfigKey<>(
            "machines.member_trust",
            "0 or a duration",
            ProtocolRule.MEMBER_TRUST.standard() / 3_600_000 + " h",
            "How long each admitted member may rent the largest VM here while its payments are not firm.",
            false,
            Offering::turn);
    public static final ConfigKey<Boolean> MACHINES_OWN_USE = new ConfigKey<>(
            "machines.own_use",
            "true or false",
            "false",
            "Whether this node offers its VMs to itself, free. --share turns it on.",
            true,
            Quantity::truth);
    public static final ConfigKey<Boolean> MACHINES_OWNER_FIRST = new ConfigKey<>(
            "machines.owner_first",
            "true or false",
            "true",
            "With own_use: whether another member's VM gets notice when this node needs the place, and own use goes on during a pause.",
            true,
            Quantity::truth);
    public static final ConfigKey<Long> MACHINES_NOTICE = new ConfigKey<>(
            "machines.notice",
            "0 to 1 h",
            "25 s",
            "Time for a consumer to save its work when a VM is taken back; at most 45 s when the node stops.",
            true,
            Offering::notice);
    public static final ConfigKey<Long> MACHINES_TURNS = new ConfigKey<>(
            "machines.turns",
            "off or a duration",
            "10 min",
            "How long a VM runs before it is asked to make room for a member that waits.",
            true,
            Offering::turn);
    public static final ConfigKey<Long> MACHINES_TURN_NOTICE = new ConfigKey<>(
            "machines.turn_notice",
            "duration",
            "12 h",
            "How long such a VM may go on, to finish its task.",
            true,
            Offering::upToAYear);
    public static final ConfigKey<Long> MACHINES_INPUT_CACHE = new ConfigKey<>(
            "machines.input_cache",
            "none or a size",
            "none",
            "Disk space for the inputs that consumers ask this node to keep between jobs.",
            true,
            Offering::quota);
    public static final ConfigKey<Architecture> MACHINES_ARCHITECTURE = new ConfigKey<>(
            "machines.architecture",
            "native, amd64 or arm64",
            "native",
            "Architecture of the VMs; a foreign one is emulated.",
            false,
            text -> text.equals("native") ? Architecture.host() : Architecture.parse(text));
    public static final ConfigKey<Optional<DailyHours>> WHEN_HOURS = new ConfigKey<>(
            "machines.when.hours",
            "always or HH:MM-HH:MM",
            "always",
            "Local time in which VMs are offered.",
            true,
            DailyHours::parse);
    public static final ConfigKey<Boolean> WHEN_ON_BATTERY = new ConfigKey<>(
            "machines.when.on_battery",
            "true or false",
            "true",
            "Whether VMs are offered on battery power.",
            true,
            Quantity::truth);
    public static final ConfigKey<Integer> WHEN_OTHERS_CPU_BELOW = new ConfigKey<>(
            "machines.when.others_cpu_below",
            "0 % to 100 %",
            "100 %",
            "VMs are offered while other programs use less of the CPU.",
            true,
            text -> Quantity.percent(text, 100));
    public static final ConfigKey<Boolean> WHEN_END_VMS = new ConfigKey<>(
            "machines.when.end_vms",
            "true or false",
            "false",
            "Whether these rules also end other members' running VMs, after a notice.",
            true,
            Quantity::truth);

    public static final ConfigKey<List<String>> MACHINES_FREE_FOR = new ConfigKey<>(
            "machines.free_for",
            "none or a list of peers",
            "none",
            "Who gets VMs free, by name, id or public key.",
            true,
            Offering::peers);

    public static final ConfigKey<Optional<List<String>>> MACHINES_CONSUMERS = new ConfigKey<>(
            "machines.consumers",
            "any or a list of peers",
            "any",
            "Whom to serve, by name, id or public key.",
            true,
            Offering::consumers);

    public static final ConfigKey<List<String>> MACHINES_IMAGES = new ConfigKey<>(
            "machines.images",
            "any or a list of hashes",
            "any",
            "What may run: the SHA-256 of each file that VMs may start from.",
            true,
            Offering::keys);

    public static final ConfigKey<Optional<InetSocketAddress>> MACHINES_NAMES = new ConfigKey<>(
            "machines.names",
            "address:port or system",
            "system",
            "DNS server for the VMs that this node rents.",
            false,
            Offering::names);

    public static final ConfigKey<Boolean> MACHINES_RENEW = new ConfigKey<>(
            "machines.renew",
            "true or false",
            "true",
            "Whether consumers may renew a rental and keep its VM beyond machines.hours.",
            true,
            Quantity::truth);

    public static final ConfigKey<Boolean> MACHINES_ALLOW_UNCONFINED = new ConfigKey<>(
            "machines.allow_unconfined",
            "true or false",
            "false",
            "Whether VMs may run without bubblewrap or QEMU's sandbox.",
            false,
            Quantity::truth);

    public static final ConfigKey<Integer> FORGIVEN_PERCENT = new ConfigKey<>(
            "renting.forgiven_share",
            "0 % to " + percent(ProtocolRule.FORGIVEN_SHARE.max()) + " %",
            percent(ProtocolRule.FORGIVEN_SHARE.standard()) + " %",
            "How much unreachable time this node pays for before it ends a rental, as a share of the time in which it reached the VM.",
            false,
            text -> Quantity.percent(text, percent(ProtocolRule.FORGIVEN_SHARE.max())));

    public static final ConfigKey<List<String>> REGISTRIES = new ConfigKey<>(
            "renting.registries",
            "open, none or a list of hosts",
            "open",
            "Registries from which programs and agents may pull images, without a login. \"open\" stands for Docker Hub and six like it, also in a list.",
            true,
            Offering::registries);

    public static final ConfigKey<Long> IMAGE_QUOTA = new ConfigKey<>(
            "renting.image_quota",
            "none or a size",
            "20 GiB",
            "Size of all stored images, beyond which programs and agents pull none and no VM is saved.",
            true,
            Offering::quota);

    public static final ConfigKey<Boolean> POLICY = new ConfigKey<>(
            "policy.enabled",
            "true or false",
            "false",
            "Whether this node, as the steward, raises the grant while money is short, and paces the admissions that its owner approves.",
            true,
            Quantity::truth);
    public static final ConfigKey<Long> POLICY_GRANT_MAX = new ConfigKey<>(
            "policy.grant_max",
            "credits",
            Amount.text(MonetaryPolicy.DEFAULT.grantMaxMicros()),
            "The policy never raises the grant beyond this. No raise can be taken back.",
            true,
            ConfigKey::grant);
    public static final ConfigKey<Integer> POLICY_RAISE = new ConfigKey<>(
            "policy.raise",
            "0 % to 100 %",
            MonetaryPolicy.DEFAULT.raisePercent() + " %",
            "The most by which it raises the grant in a period.",
            true,
            text -> Quantity.percent(text, 100));
    public static final ConfigKey<Integer> POLICY_PERIOD = new ConfigKey<>(
            "policy.period",
            "1 d to " + MonetaryPolicy.PERIOD_DAYS_MAX + " d",
            MonetaryPolicy.DEFAULT.periodDays() + " d",
            "The time over which raise, admissions and growth count, in whole days.",
            true,
            ConfigKey::period);
    public static final ConfigKey<Integer> POLICY_ADMISSIONS = new ConfigKey<>(
            "policy.admissions",
            "number",
            Integer.toString(MonetaryPolicy.DEFAULT.admissionsMin()),
            "Approved admissions that it releases in a period, whatever the balances are.",
            true,
            Offering::count);
    public static final ConfigKey<Integer> POLICY_GROWTH = new ConfigKey<>(
            "policy.growth",
            "0 % to 100 %",
            MonetaryPolicy.DEFAULT.growthPercent() + " %",
            "Unless money is plentiful, it releases up to this share of the members in a period, if that is more.",
            true,
            text -> Quantity.percent(text, 100));
    public static final ConfigKey<Optional<InetSocketAddress>> HTTP = new ConfigKey<>(
            "admin.http",
            "address:port or off",
            "127.0.0.1:9464",
            "Where the status page, /healthz, /readyz and /metrics are served.",
            false,
            Quantity::addressOrOff);

    public static final ConfigKey<Boolean> STATUS_PAGE = new ConfigKey<>(
            "admin.status_page",
            "true or false",
            "false",
            "Whether every local user may read the status page, with balance, rentals and jobs.",
            false,
            Quantity::truth);

    public static final ConfigKey<Boolean> MONEY_METRICS = new ConfigKey<>(
            "admin.money_metrics",
            "true or false",
            "false",
            "Whether /metrics has the price factor and debt, which reveal the balance to every local user.",
            false,
            Quantity::truth);

    public static final ConfigKey<LogLevel> LOG_LEVEL = new ConfigKey<>(
            "log.level",
            "error, warn, info or debug",
            "info",
            "What is logged, to standard error.",
            true,
            text -> Quantity.member(LogLevel.class, text));

    public static final ConfigKey<LogFormat> LOG_FORMAT = new ConfigKey<>(
            "log.format",
            "text or json",
            "text",
            "One line for each event, for people or for programs.",
            true,
            text -> Quantity.member(LogFormat.class, text));

    /** What a node can rent out. */
    public enum MachineKind {
        NONE,
        PROCESS,
        QEMU
    }

    /** What is logged: this and everything worse. */
    public enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    /** How a line of the log looks. */
    public enum LogFormat {
        TEXT,
        JSON
    }

    private static int percent(long millionths) {
        return (int) (millionths / 10_000);
    }

    private static long uploadLimit(String text) {
        if (text.equals("none")) {
            return 0;
        }
        long bytes = Quantity.bytes(text);
        if (bytes < 32 << 10) {
            throw new IllegalArgumentException("the limit is none, or at least 32 KiB");
        }
        return bytes;
    }

    private static long grant(String text) {
        long micros = Amount.micros(text);
        if (micros > MoneyTerms.AMOUNT_MAX) {
            throw new IllegalArgumentException("it is at most " + Amount.text(MoneyTerms.AMOUNT_MAX) + " credits");
        }
        return micros;
    }

    private static int period(String text) {
        Duration period = Duration.ofMillis(Quantity.millis(text));
        if (!period.equals(Duration.ofDays(Math.clamp(period.toDays(), 1, MonetaryPolicy.PERIOD_DAYS_MAX)))) {
            throw new IllegalArgumentException(
                    "it is 1 to " + MonetaryPolicy.PERIOD_DAYS_MAX + " whole days, such as 30 d");
        }
        return (int) period.toDays();
    }

    /** All keys, in the order of the file. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                NAME,
                LISTEN_ADDRESS,
                LISTEN_PORT,
                ADVERTISE,
                LISTEN_TCP,
                MAP_PORT,
                UPLOAD_LIMIT,
                BOOTSTRAP,
                RELAY,
                RELAY_RATE,
                RELAY_QUOTA,
                NEIGHBOURS,
                JOURNAL_BYTES,
                RECORDING,
                RECORDING_BYTES,
                MACHINES,
                MACHINES_COUNT,
                MACHINES_CPUS,
                MACHINES_MEMORY,
                MACHINES_DISK,
                MACHINES_INPUT_CACHE,
                MACHINES_HOURS,
                MACHINES_PRICE,
                MACHINES_PRICE_PER_CPU,
                MACHINES_PRICE_PER_GIB,
                MACHINES_PRICING,
                MACHINES_MEMBER_TRUST,
                MACHINES_FREE_FOR,
                MACHINES_OWN_USE,
                MACHINES_OWNER_FIRST,
                MACHINES_NOTICE,
                MACHINES_TURNS,
                MACHINES_TURN_NOTICE,
                MACHINES_CONSUMERS,
                MACHINES_IMAGES,
                MACHINES_NAMES,
                MACHINES_RENEW,
                MACHINES_ALLOW_UNCONFINED,
                MACHINES_ARCHITECTURE,
                WHEN_HOURS,
                WHEN_ON_BATTERY,
                WHEN_OTHERS_CPU_BELOW,
                WHEN_END_VMS,
                FORGIVEN_PERCENT,
                REGISTRIES,
                IMAGE_QUOTA,
                POLICY,
                POLICY_GRANT_MAX,
                POLICY_RAISE,
                POLICY_PERIOD,
                POLICY_ADMISSIONS,
                POLICY_GROWTH,
                HTTP,
                STATUS_PAGE,
                MONEY_METRICS,
                LOG_LEVEL,
                LOG_FORMAT);
    }
}
