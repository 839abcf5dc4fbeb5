package io.omerta.node.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.node.service.V3Network;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.risk.ComplaintMessage;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Live nodes on loopback. The lab is the cheaper of two providers, and fails Bob: it cannot start the VM for which he has paid. */
@Timeout(400)
class ComplaintsIT {
    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode lab;
    private RunningNode shop;

    @AfterEach
    void stop() {
        if (net != null) {
            net.close();
        }
    }

    @Test
    void theOthersFollowAComplaintAndNeitherAForgedNorARepeatedOne() throws Exception {
        Guests.qemu();
        net = new V3Network(root);
        ann = net.create("ann");
        lab = provider("lab", "1");
        shop = provider("shop", "1.2");
        RunningNode bob = net.admitted("bob");
        net.stop(net.admitted("away"));
        assertEquals(List.of(lab.peerId(), shop.peerId()), order(ann));

        failAtLab(bob);

        TestNodes.await(() -> order(ann).get(0).equals(shop.peerId()));
        assertEquals(List.of(shop.peerId(), lab.peerId()), order(bob));
        JsonNode complaint = complaints(ann, lab).get(0);
        assertEquals(bob.peerId().toHex(), complaint.path("accuser").asText());
        assertEquals(1, complaint.path("weight").asDouble());
        String text = machine(ann, "offers").out();
        assertTrue(text.contains("its price counts 34 % higher since members' complaints weigh 1;"), text);
        assertTrue(text.contains("  about " + ann.names().text(lab.peerId()) + ": "), text);
        assertTrue(machine(bob, "offers").out().contains(": this node on 20"));

        // The accuser has gone when the member that was away returns.
        PeerId accuser = bob.peerId();
        ComplaintList genuine = stored("bob");
        Hash network = ann.peer().terms().network().id();
        net.stop(bob);
        RunningNode eve = net.start("away");
        TestNodes.await(() -> order(eve).get(0).equals(shop.peerId()));

        ComplaintList.Keys keys =
                ComplaintList.Keys.of(NodeFolder.inProtocol(eve.identity().signer()), network);
        ComplaintList ownSigned = keys.sign(
                genuine.number() + 1,
                List.of(new ComplaintList.Complaint(
                        shop.peerId(), genuine.complaints().get(0).atSeconds())));
        press(eve, new ComplaintList(accuser, ownSigned.number(), ownSigned.complaints(), ownSigned.signature()));
        press(eve, genuine);
        assertEquals(List.of(shop.peerId(), lab.peerId()), order(ann));
        assertEquals("[" + complaint + "]", complaints(ann, lab).toString());
        assertEquals(0, complaints(ann, shop).size());

        // The control: the same complaint in her own name arrives by the same way.
        press(eve, ownSigned);
        assertEquals(1, complaints(ann, shop).size());
        assertEquals(List.of(lab.peerId(), shop.peerId()), order(ann));

        List.of(eve, ann, lab, shop).forEach(net::stop);
        RunningNode alone = net.start("bob");
        var risks = alone.providing().market().preference().risks();
        TestNodes.await(() -> !risks.about(lab.peerId()).isEmpty());
        assertTrue(risks.about(lab.peerId()).get(0).isOwn());
    }

    private RunningNode provider(String name, String price) throws Exception {
        Files.writeString(
                net.invited(name).config(),
                "\nmachines: {kind: qemu, allow_unconfined: true, pricing: fixed, names: \"127.0.0.1:9\", price: "
                        + price + "}\n",
                StandardOpenOption.APPEND);
        RunningNode node = net.start(name);
        TestNodes.await(() -> ann.isConnected(node.peerId()));
        net.ask(ann, "admit", "peer", node.peerId().toHex());
        return node;
    }

    /** No guest is needed: QEMU refuses this kernel. With these scripts, a provider takes the image for a current small one. */
    private void addBrokenImage(RunningNode node, String name) throws IOException {
        Path initramfs = root.resolve("initramfs");
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(initramfs))) {
            for (String script : List.of("init", "nohup", "enter", "wget", "inventory")) {
                try (InputStream text = SmallImage.class.getResourceAsStream(script)) {
                    text.transferTo(packed);
                }
            }
        }
        ImageStore images = new ImageStore(node.folder().images());
        images.name(
                name,
                new Image(List.of(
                        images.add(Image.Role.KERNEL, Files.writeString(root.resolve("kernel"), "no kernel")),
                        images.add(Image.Role.INITRAMFS, initramfs))));
        assertTrue(SmallImage.isCurrent(images, images.find(name).orElseThrow()));
    }

    /** The consumer's broken image is not the lab's fault, but the lab's own is. */
    private void failAtLab(RunningNode consumer) throws Exception {
        addBrokenImage(consumer, "untried");
        addBrokenImage(lab, "small");
        assertEquals(lab.peerId(), order(consumer).get(0));
        String from = "--from=" + lab.peerId().toHex();

        machine(consumer, "request", from, "--image=untried");
        assertEquals(shop.peerId(), order(consumer).get(0));
        assertEquals(0, complaints(consumer, lab).size());

        while (complaints(consumer, lab).isEmpty()) {
            machine(consumer, "request", from); // the lab's VM may still be taken
        }
    }

    /** Announces a list to Ann under a number that she lacks, until she has asked for it twice, and so has read the first answer. */
    private void press(RunningNode sender, ComplaintList list) throws Exception {
        AtomicInteger fetched = new AtomicInteger();
        ComplaintMessage.Head head = new ComplaintMessage.Head(list.accuser(), list.number() + 10);
        sender.mesh().onRequest(ComplaintSharing.TOPIC, (from, content, answer) -> {
            if (from.equals(ann.peerId())
                    && ComplaintMessage.CODEC.parse(content) instanceof Parsed.Read<ComplaintMessage> read
                    && read.record().wanted().stream()
                            .anyMatch(each -> each.accuser().equals(list.accuser()))) {
                fetched.incrementAndGet();
            }
            answer.accept(ComplaintMessage.CODEC.encode(new ComplaintMessage(1, List.of(), List.of(), List.of(list))));
        });
        byte[] announcement =
                ComplaintMessage.CODEC.encode(new ComplaintMessage(1, List.of(head), List.of(), List.of()));
        while (fetched.get() < 2) {
            var unused =
                    sender.mesh().request(ann.peerId(), ComplaintSharing.TOPIC, announcement, Duration.ofSeconds(5));
            Thread.sleep(1_000);
        }
    }

    private ComplaintList stored(String name) throws IOException {
        String line = Files.readString(net.folder(name).root().resolve("complaints"));
        return ((Parsed.Read<ComplaintList>)
                        ComplaintList.CODEC.parse(HexFormat.of().parseHex(line.strip())))
                .record();
    }

    private static Transcript machine(RunningNode node, String... words) {
        Transcript transcript = Transcript.ofFiles();
        Omerta.run(
                transcript.terminal(),
                Stream.of(
                                List.of("machine"),
                                List.of(words),
                                List.of("--data=" + node.folder().root()))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
        System.out.print(transcript.err()); // it shows why a wait has not ended
        return transcript;
    }

    private static boolean isReady(RunningNode node) throws IOException {
        try {
            return DeskClient.ask(node.folder().machineSocket(), new VmRequests.Version())
                    .path("ready")
                    .asBoolean();
        } catch (NoAnswerException notYet) {
            return false;
        }
    }

    /** Waits until the node serves its owner, and has two admitted providers that it can pay. */
    private static List<JsonNode> offers(RunningNode node) {
        try {
            while (true) {
                if (isReady(node)) {
                    List<JsonNode> offers = new RentedMachines(node.folder().machineSocket())
                            .offers()
                            .valueStream()
                            .filter(offer -> offer.path("admitted").asBoolean()
                                    && !offer.path("rank_reason").asText().contains("skipped"))
                            .sorted(Comparator.comparingInt(
                                    offer -> offer.path("rank").asInt()))
                            .toList();
                    if (offers.size() == 2) {
                        return offers;
                    }
                }
                Thread.sleep(200);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<PeerId> order(RunningNode node) {
        return offers(node).stream()
                .map(offer -> PeerId.ofHex(offer.path("provider").asText()))
                .toList();
    }

    private static JsonNode complaints(RunningNode at, RunningNode about) {
        return offers(at).stream()
                .filter(offer ->
                        offer.path("provider").asText().equals(about.peerId().toHex()))
                .findFirst()
                .orElseThrow()
                .path("complaints");
    }
}
