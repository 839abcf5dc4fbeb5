package io.omerta.node.rent.consumer;

import io.omerta.node.rent.offer.Offer;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.Fleets;
import io.omerta.node.swarm.JobOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The market for a node's jobs, with the reasons why it has nothing for one. */
public final class JobFleets implements Fleets {
    private static final int PROVIDERS_NAMED_MAX = 5;

    private final ConsumerService tenant;
    private final Path socket;
    private final Members members;

    public JobFleets(ConsumerService tenant, Path socket, Members members) {
        this.tenant = tenant;
        this.socket = socket;
        this.members = members;
    }

    @Override
    public JobFleet of(JobOrder order) {
        return new JobFleet(tenant, socket, order);
    }

    @Override
    public Survey survey() {
        List<Offer> offers = tenant.offers();
        return order -> {
            JobFleet fleet = of(order);
            List<Fleet.Place> places = fleet.places(offers);
            return new Supply(places, places.isEmpty() ? whyNone(order, fleet, offers) : "");
        };
    }

    private String whyNone(JobOrder order, JobFleet fleet, List<Offer> offers) {
        if (!members.ownExclusion().isEmpty()) {
            return members.ownExclusion();
        }
        List<String> named = order.machine().from();
        if (named.isEmpty() && offers.isEmpty()) {
            return (tenant.connected().isEmpty() ? "no peer is connected" : "no connected peer offers VMs now")
                    + "; the job waits until a provider comes online or resumes";
        }
        return (named.isEmpty() ? offers.stream().map(offer -> offer.provider().toHex()) : named.stream())
                        .map(Members::shortId)
                        .distinct()
                        .sorted()
                        .limit(PROVIDERS_NAMED_MAX)
                        .map(id -> id + " " + whyNot(id, fleet, offers))
                        .collect(Collectors.joining("; "))
                + ". The job waits until that changes, or you can end it and retry with other options";
    }

    private String whyNot(String id, JobFleet fleet, List<Offer> offers) {
        Optional<Offer> offer = offers.stream()
                .filter(each -> Members.shortId(each.provider().toHex()).equals(id))
                .findAny();
        if (offer.isPresent()) {
            return "has no suitable VM: its offer " + fleet.lacks(offer.get(), offers);
        }
        if (tenant.connected().stream()
                .anyMatch(peer -> Members.shortId(peer.toHex()).equals(id))) {
            return "offers this node no VMs now, which its owner decides";
        }
        return members.isExpelled(id)
                ? "was expelled from the network, and only the steward can admit it again"
                : "is not connected, so its owner may have to start it";
    }

    @Override
    public String nameOf(String provider) {
        return members.nameOf(provider);
    }
}
