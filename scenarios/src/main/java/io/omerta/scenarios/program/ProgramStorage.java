package io.omerta.scenarios.program;

import io.omerta.sim.network.Disks;
import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Carries out a program's writes, and tells it what a crash has left of them. */
final class ProgramStorage {
    private static final int KEY_LENGTH_MAX = 1_000;

    private final Disks disks;
    private boolean isUsed;

    ProgramStorage(Disks disks) {
        this.disks = disks;
    }

    void change(int node, Effect effect) {
        String key = effect.text("key");
        if (key.length() > KEY_LENGTH_MAX) {
            throw new InvalidAnswer("a key has " + key.length() + " characters; the limit is 1,000");
        }
        isUsed = true;
        Body body = effect.body();
        switch (effect.kind()) {
            case APPEND -> disks.append(node, key, body, body.json.length);
            case TRUNCATE -> disks.truncate(
                    node, key, (int) effect.integer("length", "a whole number", Integer.MAX_VALUE));
            case DELETE -> disks.delete(node, key);
            default -> {
                if (effect.has("atomic") && !effect.flag("atomic")) {
                    disks.overwrite(node, key, body, body.json.length);
                } else {
                    disks.write(node, key, body, body.json.length);
                }
            }
        }
    }

    /** The field {@code storage} of an event, after a comma; nothing for an empty disk. */
    String field(int node) {
        List<String> keys = disks.keys(node);
        if (keys.isEmpty()) {
            return "";
        }
        StringJoiner values = new StringJoiner(",", "{", "}");
        StringJoiner logs = new StringJoiner(",", "{", "}");
        StringJoiner torn = new StringJoiner(",", "[", "]");
        for (String key : keys) {
            String name = ProgramModel.quoted(key);
            Object value = disks.read(node, key);
            if (value != null) {
                values.add(name + ":" + json(value));
            }
            if (Disks.TORN.equals(value)) {
                torn.add("{\"key\":" + name + "}");
            }
            List<Object> records = disks.records(node, key);
            StringJoiner log = new StringJoiner(",", "[", "]");
            for (int index = 0; index < records.size(); index++) {
                log.add(json(records.get(index)));
                if (Disks.TORN.equals(records.get(index))) {
                    torn.add("{\"key\":" + name + ",\"index\":" + index + "}");
                }
            }
            if (!records.isEmpty()) {
                logs.add(name + ":" + log);
            }
        }
        return ",\"storage\":{\"values\":" + values + ",\"logs\":" + logs + ",\"torn\":" + torn + "}";
    }

    Stream<Notice> notice(List<Fault> faults) {
        return isUsed || faults.stream().noneMatch(DiskFault.class::isInstance)
                ? Stream.empty()
                : Stream.of(new Notice(
                        "the fault disk",
                        "the fault disk has no effect: no node wrote to its storage, and Python's self.disk is durable"
                                + " at once; use storage, or remove the fault",
                        true,
                        WarningId.FAULT_NOT_INJECTED));
    }

    private static String json(Object value) {
        return value instanceof Body body ? new String(body.json, StandardCharsets.UTF_8) : "null";
    }
}
