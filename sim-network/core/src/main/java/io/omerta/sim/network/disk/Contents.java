package io.omerta.sim.network.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The values and logs of a disk, as the writes that made them. */
@API(status = API.Status.INTERNAL)
public final class Contents {
    private final TreeMap<String, Write> values = new TreeMap<>();
    private final TreeMap<String, List<Write>> logs = new TreeMap<>();
    private long bytes;

    void apply(Write write) {
        switch (write.type()) {
            case REPLACE, OVERWRITE -> replace(values.put(write.key(), write), write);
            case APPEND -> {
                List<Write> log = logs.computeIfAbsent(write.key(), any -> new ArrayList<>());
                while (log.size() <= write.index()) {
                    log.add(write.torn()); // stays where a crash has lost an earlier record
                    replace(null, write.torn());
                }
                replace(log.set(write.index(), write), write);
            }
            case TRUNCATE -> truncate(write.key(), write.index());
            case DELETE -> {
                replace(values.remove(write.key()), null);
                truncate(write.key(), 0);
            }
        }
    }

    private void replace(@Nullable Write before, @Nullable Write after) {
        bytes += (after == null ? 0 : after.heapBytes()) - (before == null ? 0 : before.heapBytes());
    }

    private void truncate(String key, int length) {
        List<Write> log = logs.getOrDefault(key, List.of());
        while (log.size() > length) {
            replace(log.remove(log.size() - 1), null);
        }
        if (log.isEmpty()) {
            logs.remove(key);
        }
    }

    Contents copy() {
        Contents copy = new Contents();
        copy.values.putAll(values);
        logs.forEach((key, log) -> copy.logs.put(key, new ArrayList<>(log)));
        copy.bytes = bytes;
        return copy;
    }

    long heapBytes() {
        return bytes;
    }

    public @Nullable Object read(String key) {
        Write write = values.get(key);
        return write == null ? null : write.value();
    }

    public List<Object> records(String key) {
        return logs.getOrDefault(key, List.of()).stream().map(Write::value).toList();
    }

    public int length(String key) {
        return logs.getOrDefault(key, List.of()).size();
    }

    public List<String> keys() {
        TreeSet<String> keys = new TreeSet<>(values.keySet());
        keys.addAll(logs.keySet());
        return List.copyOf(keys);
    }
}
