package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Client;
import io.omerta.node.api.Routes;
import io.omerta.node.api.VmRequests;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.egress.PrivateNetwork;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.consumer.RankedOffer;
import io.omerta.node.rent.consumer.Rental;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.consumer.Tenancy;
import io.omerta.node.rent.consumer.WishReader;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.provider.ProviderService;
import io.omerta.node.swarm.ProviderRisks;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.rental.Notice;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The owner's commands about machines. */
final class DeskCommands {
    private static final String LOST =
            "there is no VM: its lock still waits for witnesses, or its session was lost when a backup"
                    + " was restored; \"omerta node wallet\" shows what it has cost";

    private static final int PORT_MAX = 65_535;
    private static final long TELL_SECONDS = 5;
    private static final long RENEWAL_SECONDS_MAX = 600;

    private final ConsumerService tenant;
    private final Supplier<@Nullable ProviderService> provider;
    private final PortConnections connections;
    private final Supplier<List<String>> troubles;
    private final WishReader wishes;
    private final Members members;
    private final OfferPause pause;

    /** @param troubles says which machines cannot be removed */
    DeskCommands(
            ConsumerService tenant,
            Supplier<@Nullable ProviderService> provider,
            Tunnels tunnels,
            Members members,
            Supplier<List<String>> troubles,
            OfferPause pause) {
        this.pause = pause;
        this.troubles = troubles;
        this.tenant = tenant;
        this.provider = provider;
        this.connections = new PortConnections(tunnels);
        this.wishes = new WishReader(tenant);
        this.members = members;
    }

    Routes routes() {
        return new Routes()
                .prompt(VmRequests.Offers.class, request -> offers(request.wish()))
                .lasting(Rent.class, (request, client) -> {
                    rent(request, client);
                    return null;
                })
                .prompt(VmRequests.Keep.class, request -> {
                    tenant.rentals().keep(find(request.id()));
                    return object();
                })
                .lasting(
                        VmRequests.Extend.class,
                        (request, client) -> extend(tenancy(request.id()).rented, request, client))
                .prompt(VmRequests.ListVms.class, request -> list())
                .prompt(VmRequests.Release.class, request -> release(request.id()))
                .prompt(VmRequests.Console.class, request -> object().put("text", tenant.console(find(request.id()))))
                .prompt(VmRequests.Forward.class, this::forward)
                .prompt(VmRequests.CloseForward.class, request -> {
                    tenancy(request.id()).closeForward(port("local_port", request.localPort(), 1));
                    return object();
                })
                .prompt(VmRequests.Find.class, request -> rented(tenancy(request.id()).rented))
                .urgent(VmRequests.ConnectPort.class, (request, client) -> {
                    connections.open(
                            tenancy(request.id()), port("machine_port", request.machinePort(), 1), request, client);
                    return null;
                })
                .prompt(VmRequests.EndInput.class, connections::endInput)
                .prompt(VmRequests.Ended.class, connections::ended)
                .lasting(VmRequests.FetchImage.class, (request, client) -> {
                    tenant.imageChoice().fetchSmall(wishes.provider(request.provider()), client::line);
                    return object();
                })
                .urgent(VmRequests.Reclaim.class, (request, client) -> new TakeBack(provider.get(), pause, members)
                        .answer(request, client::line))
                .prompt(VmRequests.RentedOut.class, request -> rentedOut())
                .prompt(
                        VmRequests.Provider.class,
                        request -> members.identify(
                                object().put(
                                                "provider",
                                                wishes.provider(request.name()).toHex()),
                                "provider"));
    }

    private Rented find(String id) {
        return tenant.rentals().find(id);
    }

    private Tenancy tenancy(String id) {
        return tenant.rentals().tenancy(id);
    }

    private ObjectNode forward(VmRequests.Forward request) throws IOException {
        int local = port("local_port", request.localPort(), 0);
        int remote = port("machine_port", request.machinePort(), 1);
        return object().put("port", tenancy(request.id()).forward(local, remote));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** A machine of which whoever asked does not hear is given back. */
    private void rent(Rent request, Client client) throws IOException {
        members.requireIn();
        boolean lent = request.lent();
        Wish wish = wishes.read(request);
        long waitSeconds = request.waitSeconds();
        ProgressListener say = line -> client.line(members.annotate(line));
        Rented rented;
        try {
            rented = lent ? tenant.borrow(wish, waitSeconds, say) : tenant.request(wish, waitSeconds, say);
        } catch (RentException e) {
            throw e instanceof VmLostException
                    ? e
                    : new RentException(members.annotate(String.valueOf(e.getMessage())), e);
        }
        try {
            if (lent) {
                tenant.rentals().lend(rented, client.channel()); // before the answer, which "keep" may follow at once
            }
            client.done(rented(rented).put("lent", lent));
        } catch (IOException gone) {
            tenant.rentals().release(rented);
            throw gone;
        }
        if (!lent) {
            client.hangUp();
        }
    }

    /** Waits for a renewal unless that takes long; it goes on without whoever asked. */
    private ObjectNode extend(Rented rented, VmRequests.Extend request, Client client) throws IOException {
        long seconds = request.seconds();
        long microsPerHourMax = request.microsPerHourMax();
        if (seconds > WishReader.SECONDS_MAX) {
            throw new RentException(
                    "a VM is extended by up to 366 days at once; ask for less, and extend it again later");
        }
        tenant.rentals().requireThere(rented);
        Rental rental = tenant.rentals().rental(rented);
        CompletableFuture<String> outcome = rental.extend(seconds, microsPerHourMax);
        for (long waited = 0;
                !outcome.isDone() && !rental.waitsLong() && waited < RENEWAL_SECONDS_MAX;
                waited += TELL_SECONDS) {
            tenant.rentals().requireThere(rented);
            client.line(
                    waited == 0
                            ? "renewing " + rented.id()
                            : "waiting for the new session; a provider that does not trust this node needs two minutes, which its owner can change with \"omerta node trust\"");
            String unused = outcome.copy()
                    .completeOnTimeout("", TELL_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        ObjectNode answer = describe(rental, object().put("id", rented.id()));
        if (!outcome.getNow("").isEmpty()) {
            throw new RentException("the VM " + rented.id() + " was not renewed: " + members.annotate(outcome.join()));
        }
        return answer.put("seconds", rental.current().seconds())
                .put("credits_per_hour", Amount.text(rental.current().microsPerHour()));
    }

    private static int port(String field, int port, int min) {
        if (port < min || port > PORT_MAX) {
            throw new RentException("\"" + field + "\": a port is a number from " + min + " to " + PORT_MAX);
        }
        return port;
    }

    /** @param wish for which it is also said what an hour would cost at most */
    private ObjectNode offers(@Nullable Rent wish) throws IOException {
        members.requireIn();
        List<Offer> all = tenant.offers();
        Wish wanted = wish != null ? wishes.read(wish) : Wish.of(SmallImage.NAME);
        ObjectNode answer = object();
        if (wish != null) {
            answer.put("micros_per_hour_max", Offer.dearest(wanted, all, tenant.ownPrice()));
        }
        tenant.admissionAdvice().ifPresent(advice -> answer.put("advice", advice));
        ArrayNode offers = answer.putArray("offers");
        List<RankedOffer> ranked = RankedOffer.of(all, wanted, tenant);
        for (Offer offer : all) {
            int place = ranked.stream().map(RankedOffer::offer).toList().indexOf(offer);
            ObjectNode entry = members.identify(
                            offers.addObject().put("provider", offer.provider().toHex()), "provider")
                    .put("free", offer.free())
                    .put("cpus", offer.cpus())
                    .put("memory_bytes", offer.memoryBytes())
                    .put("scratch_bytes", offer.scratchBytes())
                    .put("hours", offer.hours())
                    .put("renews", offer.renews())
                    .put("credits_per_hour", Amount.text(offer.microsPerHour()))
                    .put("architecture", offer.architecture().word())
                    .put("price", offer.price().text())
                    .put("confined", offer.confined())
                    .put("accelerator", offer.speed().accelerator())
                    .put("accelerated", offer.isAccelerated())
                    .put("boot_seconds", (offer.speed().bootMillis() + 999) / 1_000)
                    .put("round_trip_ms", Math.round(offer.roundTripMillis() * 10) / 10.0)
                    .put("rank", place + 1)
                    .put("rank_reason", ranked.get(place).reason())
                    .put("admitted", ranked.get(place).isAdmitted())
                    .put("pricing", ranked.get(place).pricing());
            if (offer.secondsMax() <= WishReader.SECONDS_MAX) {
                entry.put("seconds_max", offer.secondsMax());
            }
            addComplaints(entry, offer);
        }
        return answer;
    }

    private void addComplaints(ObjectNode entry, Offer offer) {
        ProviderRisks risks = tenant.providerRecords().preference().risks();
        if (risks != null) {
            ArrayNode complaints = entry.putArray("complaints");
            for (ProviderRisks.Shown each : risks.about(offer.provider())) {
                members.identify(
                                complaints
                                        .addObject()
                                        .put("accuser", each.accuser().toHex()),
                                "accuser")
                        .put("at", Instant.ofEpochSecond(each.atSeconds()).toString())
                        .put("weight", each.weightPermille() / 1_000.0)
                        .put("own", each.isOwn());
            }
        }
    }

    private ObjectNode rented(Rented rented) {
        ObjectNode answer = object().put("id", rented.id())
                .put("session", rented.session().toHex())
                .put("provider", rented.provider().toHex());
        return members.identify(answer, "provider")
                .put("key", tenant.key().file().toAbsolutePath().toString())
                .put("credits_per_hour", Amount.text(rented.microsPerHour()));
    }

    private ObjectNode list() {
        ObjectNode answer = object();
        ArrayNode machines = answer.putArray("machines");
        for (Rented rented : tenant.rentals().list()) {
            Rental rental = tenant.rentals().rental(rented);
            Payment.Standing standing = tenant.rentals().standing(rented);
            ObjectNode machine = machines.addObject()
                    .put("id", rented.id())
                    .put("provider", rented.provider().toHex())
                    .put("image", rented.image())
                    .put("network", rented.network())
                    .put("name", rented.network().isEmpty() ? "" : PrivateNetwork.nameOf(rented.number()))
                    .put("cpus", rented.size().cpus())
                    .put("memory_bytes", rented.size().memoryBytes())
                    .put("state", standing.stage().name().toLowerCase(Locale.ROOT))
                    .put("since", Instant.ofEpochMilli(rented.sinceMillis()).toString())
                    .put("seconds", rental.current().seconds())
                    .put("credits_per_hour", Amount.text(rental.current().microsPerHour()))
                    .put("credits_per_hour_max", Amount.text(rental.current().microsPerHourMax()))
                    .put("problem", tenant.rentals().isLost(rented) ? LOST : standing.problem());
            members.identify(machine, "provider");
            tenant.rentals().describe(rented, machine);
            if (standing.stage() == Payment.Stage.RUNNING) {
                describe(rental, machine);
                Optional.of(rental.holdUp())
                        .filter(why -> !why.isEmpty())
                        .ifPresent(why -> machine.put("paused_because", members.annotate(why)));
                tenant.rentals()
                        .notice(rented)
                        .ifPresent(notice -> machine.set("notice", describe(notice, rented.id(), tenant.nowMillis())));
                tenant.rentals().overdueSeconds(rented).ifPresent(seconds -> machine.put("silent_seconds", seconds)
                        .put("silent_because", tenant.obstacle(rented.provider())));
            }
            ObjectNode forwards = machine.putObject("forwarded_ports");
            tenant.rentals()
                    .forwards(rented)
                    .forEach(forward -> forwards.put(Integer.toString(forward.port()), forward.machinePort()));
            machine.setAll(tenant.rentals().traffic(rented).describe());
        }
        return answer;
    }

    /** A notice as the answers have it. */
    static ObjectNode describe(Notice notice, String id, long nowMillis) {
        return object().put("reason", notice.reason().word())
                .put("until", Rental.time(notice.endMillis()))
                .put("seconds", notice.secondsLeft(nowMillis))
                .put("text", NoticeNotes.text(id, notice, nowMillis));
    }

    private ObjectNode release(String id) {
        Rented rented = find(id);
        tenant.rentals().release(rented);
        return rented(rented);
    }

    private ObjectNode rentedOut() {
        ObjectNode answer = object().put("paused", pause.isOn());
        ArrayNode machines = answer.putArray("machines");
        ArrayNode waiting = answer.putArray("waiting");
        ProviderService landlord = provider.get();
        if (landlord != null) {
            for (HostedVm vm : landlord.hosted()) {
                ObjectNode machine = machines.addObject()
                        .put("session", vm.session().toHex())
                        .put("consumer", vm.consumer().toHex())
                        .put("state", vm.state())
                        .put("cpus", vm.size().cpus())
                        .put("memory_bytes", vm.size().memoryBytes())
                        .put("seconds", vm.seconds())
                        .put("running", vm.runs());
                landlord.notice(vm)
                        .ifPresent(notice -> machine.set("notice", describe(notice, vm.id(), tenant.nowMillis())));
                members.identify(machine, "consumer");
            }
            landlord.waiting()
                    .forEach(member ->
                            members.identify(waiting.addObject().put("consumer", member.toHex()), "consumer"));
        }
        ArrayNode notGone = answer.putArray("not_gone");
        troubles.get().forEach(notGone::add);
        return answer;
    }

    /** With the names of the witnesses that a renewal needs. */
    private ObjectNode describe(Rental rental, ObjectNode machine) {
        rental.describe(machine);
        for (String key : List.of("renewal_waits_because", "renewal_problem")) {
            if (machine.has(key)) {
                machine.put(key, members.annotate(machine.path(key).asText()));
            }
        }
        return machine;
    }
}
