package io.omerta.node.compute;

import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A program that has a room with real machines, says each moment around an entry of its journal, and stands still there until it
 * gets a line. Its arguments: the folder, whether QEMU is confined, and either nothing, to start and end, or two sessions: one whose
 * machine is there throughout, and one whose machine comes and goes.
 */
final class SteppedRoom implements Machines {
    private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private final QemuMachines qemu;
    private final Map<Hash, FutureTask<Running>> boots = new HashMap<>();
    private boolean stepping;
    private String entry = "";

    private SteppedRoom(QemuMachines qemu) {
        this.qemu = qemu;
    }

    /** @param withDisk the sessions whose machines have one, and hence a key */
    static QemuMachines machines(boolean confined, Tunnels tunnels, Predicate<Hash> withDisk) throws IOException {
        ImageStore images = Guests.store();
        Image image = Guests.image(images);
        QemuCheck found = Guests.qemu();
        return new QemuMachines(
                new QemuCheck(found.program(), found.version(), confined && found.confined()),
                tunnels,
                images,
                session -> Optional.of(new Order(
                        PeerId.of(new byte[PeerId.BYTES]),
                        new MachineSize(1, 128L << 20, withDisk.test(session) ? 64L << 20 : 0),
                        image,
                        "A".repeat(68),
                        Order.ALONE)));
    }

    public static void main(String[] arguments) throws IOException {
        List<Hash> sessions = Arrays.stream(arguments)
                .skip(2)
                .map(hex -> Hash.of(HexFormat.of().parseHex(hex)))
                .toList();
        boolean confined = Boolean.parseBoolean(arguments[1]);
        SteppedRoom steps = new SteppedRoom(machines(
                confined, new Tunnels((to, message) -> {}), session -> confined && sessions.indexOf(session) == 1));
        steps.stepping = sessions.isEmpty();
        try (MachineRoom room = new MachineRoom(steps, Path.of(arguments[0]), System.err::println, steps::watched)) {
            if (!sessions.isEmpty()) {
                room.create(sessions.get(0));
                steps.stepping = true;
                room.create(sessions.get(1));
                room.remove(sessions.get(1));
                steps.stepping = false;
                room.remove(sessions.get(0));
            }
        }
        System.exit(0);
    }

    private void at(String moment) {
        if (stepping) {
            System.out.println(moment);
            try {
                String unused = in.readLine();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Journal watched(Journal journal) {
        return new Journal() {
            @Override
            public void append(byte[] bytes) {
                entry = bytes[0] == 1 ? "MADE" : "GONE";
                at("before " + entry);
                journal.append(bytes);
                at(entry + " written");
            }

            @Override
            public void sync() {
                journal.sync();
                at(entry + " synced");
            }

            @Override
            public List<byte[]> readAll() {
                return journal.readAll();
            }

            @Override
            public void replace(List<byte[]> entries) {
                at("before compacting");
                journal.replace(entries);
                at("compacted");
            }
        };
    }

    /** Returns when QEMU runs: all that can be left of a machine is there then, its disk's key too. */
    @Override
    public Running create(Hash session, Path folder) throws IOException {
        at("folder made");
        FutureTask<Running> booting = new FutureTask<>(() -> qemu.create(session, folder));
        Thread machine = new Thread(booting, "machine");
        machine.setDaemon(true); // a failure of the program is not to wait for a boot
        machine.start();
        while (!Files.exists(folder.resolve("qmp"))) {
            if (booting.isDone()) {
                throw new IOException("QEMU does not start: " + booting);
            }
            LockSupport.parkNanos(5_000_000);
        }
        boots.put(session, booting);
        at("QEMU runs");
        return new Running() {
            @Override
            public PeerId key() {
                return PeerId.of(session.toByteArray());
            }

            @Override
            public String endpoint() {
                return QemuMachines.ENDPOINT;
            }

            @Override
            public Optional<Signature> answer(Hash of, ByteString nonce) {
                return Optional.empty();
            }
        };
    }

    @Override
    public void remove(Hash session, Path folder) throws IOException {
        for (FutureTask<Running> booting = boots.get(session); booting != null && !booting.isDone(); ) {
            qemu.giveUp(session);
            LockSupport.parkNanos(5_000_000);
        }
        qemu.remove(session, folder);
        at("QEMU ended");
    }
}
