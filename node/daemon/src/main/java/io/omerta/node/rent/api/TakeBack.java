package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.VmRequests;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.provider.ProviderService;
import io.omerta.node.rent.provider.Reclaimed;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The command {@code take_back}: pauses the offer, gives notice and follows the VMs until they are gone. */
public final class TakeBack {
    private static final long SECONDS_MAX = 3_600;

    private final @Nullable ProviderService provider;
    private final OfferPause pause;
    private final Members members;

    /** @param provider null if the node hosts no VMs */
    public TakeBack(@Nullable ProviderService provider, OfferPause pause, Members members) {
        this.provider = provider;
        this.pause = pause;
        this.members = members;
    }

    /** The notice goes on if whoever asked has gone. */
    public ObjectNode answer(VmRequests.Reclaim request, ProgressListener say) throws IOException {
        Long seconds = request.seconds();
        if (seconds != null && (seconds < 0 || seconds > SECONDS_MAX)) {
            throw new RentException("a notice lasts from 0 to " + SECONDS_MAX + " seconds, not " + seconds);
        }
        Predicate<HostedVm> chosen = chosen(request);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        try {
            pause.enforce();
        } catch (IOException e) {
            answer.put("pause_problem", FileTrouble.describe(e));
        }
        answer.put("paused", pause.isOn());
        ArrayNode machines = answer.putArray("machines");
        if (provider != null) {
            long noticeMillis = seconds != null ? seconds * 1_000 : provider.noticeMillis();
            follow(provider, provider.reclaim(chosen, Notice.Reason.OWNER, noticeMillis), machines, say);
        }
        return answer;
    }

    private void follow(ProviderService service, List<Reclaimed> all, ArrayNode machines, ProgressListener say)
            throws IOException {
        for (Reclaimed each : all) {
            if (each.vm().runs()) {
                say.line(name(each.vm()) + " has notice, and ends within " + each.seconds() + " s");
            }
        }
        long began = System.nanoTime();
        List<Reclaimed> left = new ArrayList<>(all);
        Reclaimed.awaitGone(service, all, gone -> {
            left.remove(gone);
            long seconds = (System.nanoTime() - began) / 1_000_000_000;
            describe(machines, gone.vm(), gone.departure().word()).put("seconds", seconds);
            say.line(name(gone.vm()) + " is gone after " + seconds + " s: "
                    + gone.departure().meaning());
        });
        for (Reclaimed stuck : left) {
            ObjectNode unused = describe(machines, stuck.vm(), "not_gone");
            say.line(name(stuck.vm())
                    + " is not gone yet; the node keeps trying, and \"omerta node machines\" says why");
        }
    }

    private ObjectNode describe(ArrayNode machines, HostedVm vm, String outcome) {
        return members.identify(
                machines.addObject()
                        .put("session", vm.session().toHex())
                        .put("consumer", vm.consumer().toHex())
                        .put("outcome", outcome),
                "consumer");
    }

    private String name(HostedVm vm) {
        return "VM " + vm.id() + " of "
                + members.annotate(Members.shortId(vm.consumer().toHex()));
    }

    /** Without a choice, the owner's own VMs stay. */
    private Predicate<HostedVm> chosen(VmRequests.Reclaim request) {
        List<HostedVm> hosted = provider == null ? List.of() : provider.hosted();
        String id = request.vm();
        String consumer = request.consumer();
        if (id != null && consumer != null) {
            throw new RentException("name a VM or a consumer, not both");
        }
        if (id != null) {
            HostedVm meant = one(
                    hosted.stream()
                            .filter(vm -> begins(vm.session().toHex(), id))
                            .toList(),
                    "hosted VM",
                    id);
            return vm -> vm.session().equals(meant.session());
        }
        if (consumer != null) {
            PeerId meant = consumer(consumer, hosted);
            return vm -> vm.consumer().equals(meant);
        }
        return vm -> provider != null && !provider.isOwner(vm.consumer());
    }

    private PeerId consumer(String text, List<HostedVm> hosted) {
        List<PeerId> all = hosted.stream().map(HostedVm::consumer).distinct().toList();
        List<PeerId> named = all.stream()
                .filter(peer -> !text.isEmpty()
                        && members.nameOf(Members.shortId(peer.toHex())).equalsIgnoreCase(text))
                .toList();
        List<PeerId> byId = all.stream()
                .filter(peer -> begins(peer.toHex(), text) || begins(Members.shortId(peer.toHex()), text))
                .toList();
        return one(named.isEmpty() ? byId : named, "consumer with a VM here", text);
    }

    private static boolean begins(String id, String text) {
        return !text.isEmpty() && id.startsWith(text.toLowerCase(Locale.ROOT));
    }

    private static <T> T one(List<T> meant, String what, String text) {
        if (meant.size() != 1) {
            throw new RentException((meant.isEmpty() ? "no " : "more than one ") + what + " is called \"" + text
                    + "\", so nothing has changed; \"omerta node machines\" lists VMs and their consumers");
        }
        return meant.get(0);
    }
}
