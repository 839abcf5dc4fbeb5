package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.egress.TrafficRecord;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Renting machines, for an agent. It gets at those that agents have rented, not at others of its owner; what it may spend, and
 * where its machines may go, its owner says and no argument changes.
 */
public final class MachineTools {
    static final int MINUTES_MAX = 1_440;
    private static final int PORT_MAX = 65_535;
    private static final int RELEASE_LOOKS = 100;
    private static final long RELEASE_LOOK_MILLIS = 50;

    private static final JsonMapper JSON = new JsonMapper();

    private final RentedMachines machines;
    private final BackgroundCalls background = new BackgroundCalls();
    private final Spending spending;
    private final List<String> allow;

    /**
     * @param ledger file that remembers what agents have spent
     * @param limitMicros most that they may spend in 24 hours
     * @param allow where their machines may go, as for {@link Wish}
     */
    public MachineTools(RentedMachines machines, Path ledger, long limitMicros, List<String> allow) {
        this.machines = machines;

        this.spending = new Spending(ledger, limitMicros, System::currentTimeMillis);
        this.allow = List.copyOf(allow);
    }

    /** The tools that touch no file of this computer. */
    public List<AgentTool> tools() {
        return Stream.concat(rentalTools().stream(), new GuestTools(machines, this, background).tools().stream())
                .toList();
    }

    /** All tools, including file transfer and batch jobs, whose files stay in the folder {@code out}. */
    List<AgentTool> tools(Path socket, Path out) {
        ResultFiles files = new ResultFiles(out.toAbsolutePath().normalize());
        JobTools jobs = new JobTools(socket, this, spending, files);
        return Stream.of(tools(), new GuestTools(machines, this, background).transfers(files), jobs.tools())
                .flatMap(List::stream)
                .map(tool -> tool.with(jobs.afterSettling(tool).action()))
                .toList();
    }

    /** The calls whose handles machine_output and machine_kill take. */
    BackgroundCalls background() {
        return background;
    }

    /** Cancels the background calls, which releases VMs that are still booting. */
    void end() {
        background.close();
    }

    private List<AgentTool> rentalTools() {
        return List.of(
                new AgentTool(
                        "machine_offers",
                        "Lists providers with their prices, ranks and members' complaints, and what you may still spend.",
                        true,
                        new ToolInput(),
                        (arguments, say) -> offers()),
                background.offer(new AgentTool(
                        "machine_rent",
                        "Rents a Linux VM and waits until it has booted, which may take minutes. It is deleted with its files when its time is over or you release it. Its provider can read its memory: put no secrets there.",
                        false,
                        withSize(new ToolInput().number("minutes", 1, MINUTES_MAX, "How long you need it at most.")),
                        this::rent)),
                new AgentTool(
                        "machine_forward",
                        "Forwards a port on 127.0.0.1 of this computer to a port of a VM.",
                        false,
                        machine().number("port", 1, PORT_MAX, "Port of the VM."),
                        (arguments, say) -> forward(arguments)),
                new AgentTool(
                        "machine_list",
                        "Lists your VMs, their cost and main network destinations, and what you may still spend.",
                        true,
                        new ToolInput().optionalText("machine", "Only this VM, with all its destinations."),
                        (arguments, say) -> list(arguments.text("machine", ""))),
                background.offer(new AgentTool(
                        "machine_extend",
                        "Adds time to your running VM, at no higher price. If \"renewing\" is true in the answer, the provider has not agreed yet: see machine_list later.",
                        false,
                        machine().number("minutes", 1, MINUTES_MAX, "How much time to add."),
                        this::extend)),
                new AgentTool(
                        "machine_release",
                        "Releases a VM: it is deleted and costs nothing more. Do this as soon as you can.",
                        false,
                        machine(),
                        (arguments, say) -> release(arguments)));
    }

    static ToolInput machine() {
        return new ToolInput().text("machine", "The VM's id, from machine_rent.");
    }

    /** Adds the arguments that {@link #wish} reads. */
    static ToolInput withSize(ToolInput input) {
        return input.optionalText(
                        "image",
                        "From machine_images, or a container image such as python:3-slim (default: small, which is only BusyBox).")
                .optionalNumber("cpus", 1, 256, "Processors (default: 1).")
                .optionalNumber("memory_mib", 128, 1 << 20, "Memory, which also holds its files (default: 512).")
                .optionalNumber("disk_mib", 0, 1 << 24, "An encrypted disk at /scratch (default: none).")
                .optionalTexts(
                        "providers",
                        "Only these providers, by provider_name or provider_id from machine_offers (default: any).")
                .optionalFlag("accelerated", "Take no emulated VM, which is ten or more times slower.")
                .optionalText("price_max", "Most credits per hour, such as 2 or 0.25; 0 takes only a free VM.");
    }

    /** For any provider if the list is empty. */
    Wish wish(ToolArguments arguments, List<PeerId> providers, long seconds) throws IOException {
        return new Wish(
                providers,
                arguments.text("image", SmallImage.NAME),
                new MachineSize(
                        (int) arguments.number("cpus", 1),
                        arguments.number("memory_mib", 512) << 20,
                        arguments.number("disk_mib", 0) << 20),
                seconds,
                credits(arguments, "price_max"),
                allow,
                "",
                false,
                new Wish.Start(false, "", "", arguments.flag("accelerated")));
    }

    private List<PeerId> providers(List<String> namesOrIds) throws IOException {
        List<PeerId> providers = new ArrayList<>();
        for (String each : namesOrIds) {
            String key = each.matches("[0-9a-f]{64}") ? each : machines.providerKey(each);
            if (key.isEmpty()) {
                throw new ToolException("providers: \"" + each + "\" is not known; see machine_offers");
            }
            providers.add(PeerId.ofHex(key));
        }
        return providers;
    }

    private String offers() throws IOException {
        ObjectNode answer = withMoney();
        answer.set("offers", machines.offers());
        return answer.toPrettyString();
    }

    /** What agents may still spend, after the VMs that have ended are counted with their costs, whoever has ended them. */
    long leftMicros() throws IOException {
        if (spending.leftMicros() == spending.limitMicros()) {
            return spending.limitMicros(); // no VM is counted, so the node need not run
        }
        Map<String, Long> costs = new TreeMap<>();
        for (JsonNode machine : machines.list()) {
            if (hasEnded(machine)) {
                costs.put(
                        machine.path("id").asText(),
                        Amount.micros(machine.path("credits_at_most").asText()));
            }
        }
        spending.ended(costs);
        return spending.leftMicros();
    }

    private static boolean hasEnded(JsonNode machine) {
        return machine.path("state").asText().matches("settling|over") && machine.has("credits_at_most");
    }

    ObjectNode withMoney() throws IOException {
        return JSON.createObjectNode()
                .put("credits_left", Amount.text(leftMicros()))
                .put("credits_in_24_hours", Amount.text(spending.limitMicros()));
    }

    private String rent(ToolArguments arguments, Consumer<String> say) throws IOException {
        long seconds = arguments.number("minutes", 1) * 60;
        String reservation = "reserved " + UUID.randomUUID();
        Wish asked = wish(arguments, providers(arguments.texts("providers")), seconds);
        // No more is set aside than it may cost, so that something is left for other calls meanwhile.
        long priceMax = leftMicros() == 0 ? 0 : machines.microsPerHourMax(asked);
        long microsPerHour = spending.reserve(reservation, seconds, priceMax);
        String id = "";
        List<String> locked = new ArrayList<>();
        try {
            id = machines.rent(asked.atMost(microsPerHour), line -> {
                RentingSteps.locked(line).ifPresent(locked::add);
                say.accept(line);
            });
        } catch (RentException e) {
            throw microsPerHour < priceMax && isBelowAllOffers(microsPerHour)
                    ? new ToolException("what you may still spend is " + Amount.text(microsPerHour)
                            + " credits an hour for so long a time, and every VM costs more: ask for fewer minutes")
                    : e;
        } finally {
            boolean unused = Thread.interrupted(); // a cancelled call has to ask for the price still
            if (id.isEmpty() && locked.isEmpty()) {
                spending.dropped(reservation);
            } else if (id.isEmpty()) {
                // A machine that runs is paid for, also if it never lets its consumer in.
                spending.rented(reservation, locked.get(0), priceOf(locked.get(0), microsPerHour));
            }
        }
        spending.rented(reservation, id, priceOf(id, microsPerHour));
        return withMoney().setAll((ObjectNode) entry(id)).toPrettyString();
    }

    private String extend(ToolArguments arguments, Consumer<String> say) throws IOException {
        String id = running(arguments.text("machine"));
        long seconds = arguments.number("minutes", 1) * 60;
        long microsPerHour = Amount.micros(entry(id).path("credits_per_hour").asText());
        long feesBefore = micros(entry(id), "credits_fees");
        long unused = leftMicros();
        String reservation = spending.extend(id, seconds, microsPerHour);
        try {
            JsonNode extended = machines.extend(id, seconds, microsPerHour, say);
            return withMoney().setAll((ObjectNode) extended).toPrettyString();
        } catch (VmLostException unknown) {
            throw unknown; // the renewal goes on if the VM comes back
        } catch (RentException refused) {
            // Not after a cancelled call, whose renewal goes on.
            spending.notExtended(reservation, micros(entry(id), "credits_fees") - feesBefore);
            throw refused;
        }
    }

    /** What an hour of a machine costs; the most that it may if the node does not say. */
    private long priceOf(String id, long microsPerHourMax) {
        try {
            JsonNode machine = entry(id);
            return Amount.micros(machine.path("credits_per_hour_max")
                    .asText(machine.path("credits_per_hour").asText()));
        } catch (IOException | ToolException unknown) {
            return microsPerHourMax;
        }
    }

    private boolean isBelowAllOffers(long microsPerHour) throws IOException {
        JsonNode offers = machines.offers();
        for (JsonNode offer : offers) {
            if (Amount.micros(offer.path("credits_per_hour").asText()) <= microsPerHour) {
                return false;
            }
        }
        return !offers.isEmpty();
    }

    /** An amount in micro-credits; no limit if the argument is missing. */
    static long credits(ToolArguments arguments, String name) {
        try {
            return arguments.has(name) ? Amount.micros(arguments.text(name)) : Long.MAX_VALUE;
        } catch (IllegalArgumentException e) {
            throw new ToolException(name + ": " + e.getMessage());
        }
    }

    private JsonNode entry(String id) throws IOException {
        for (JsonNode machine : machines.list()) {
            if (machine.path("id").asText().equals(id)) {
                return machine;
            }
        }
        throw new ToolException("VM " + id + " is gone already; rent another one");
    }

    /** The machine that is meant, if agents may use it. */
    private String mine(String id) throws IOException {
        if (!spending.machines().contains(id)) {
            throw new ToolException("you have no VM \"" + id + "\"; machine_list shows those you have");
        }
        return id;
    }

    /** The same, if it can be used still. */
    String running(String id) throws IOException {
        JsonNode machine = entry(mine(id));
        if (machine.has("lost")) {
            throw new VmLostException(machine.get("lost").asText());
        }
        if (!machine.path("state").asText().equals("running")) {
            throw new ToolException("VM " + id + " does not run yet; machine_list shows its state");
        }
        return id;
    }

    /** What its provider has said about the end of a running VM, or an empty text. */
    String notice(String id) throws IOException {
        return entry(id).at("/notice/text").asText();
    }

    private String forward(ToolArguments arguments) throws IOException {
        int machinePort = (int) arguments.number("port", 1);
        int port = machines.forward(running(arguments.text("machine")), 0, machinePort);
        return "127.0.0.1:" + port + " leads to port " + machinePort + " of the VM";
    }

    private String list(String only) throws IOException {
        List<String> mine = only.isEmpty() ? spending.machines() : List.of(mine(only));
        ObjectNode answer = withMoney();
        ArrayNode rented = answer.putArray("machines");
        for (JsonNode machine : machines.list()) {
            if (mine.contains(machine.path("id").asText())) {
                rented.add(only.isEmpty() ? TrafficRecord.brief(machine) : machine);
            }
        }
        return answer.toPrettyString();
    }

    private String release(ToolArguments arguments) throws IOException, InterruptedException {
        String id = mine(arguments.text("machine"));
        machines.release(id);
        // The node signs the last receipt a moment later.
        for (int look = 0; look < RELEASE_LOOKS && isUnsettled(id); look++) {
            Thread.sleep(RELEASE_LOOK_MILLIS);
        }
        return "VM " + id + " is released; you may still spend " + Amount.text(leftMicros()) + " credits";
    }

    private boolean isUnsettled(String id) throws IOException {
        return machines.list()
                .valueStream()
                .anyMatch(machine -> machine.path("id").asText().equals(id)
                        && micros(machine, "credits_at_most")
                                > micros(machine, "credits_paid") + micros(machine, "credits_fees"));
    }

    boolean hasJob(String job) throws IOException {
        return spending.jobs().contains(job);
    }

    /** 0 if the node does not give it. */
    static long micros(JsonNode answer, String field) {
        return Amount.micros(answer.path(field).asText("0"));
    }
}
