package io.omerta.node.egress;

import io.omerta.node.guest.Addresses;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Machines of one consumer that reach each other, wherever they are. Each has a number, from which its address and its name follow.
 * Nothing leads from one network into another. For use by several threads.
 */
public final class PrivateNetwork {
    static final String DOMAIN = "." + Addresses.DOMAIN;
    private static final Pattern NAME = Pattern.compile("worker-(0|[1-9][0-9]{0,2})(\\.swarm)?");

    private final Map<Integer, @Nullable Egress> machines = new HashMap<>();

    /** Gives a machine that is to come the lowest free number, or -1 if there is none. */
    public synchronized int reserve() {
        for (int number = 0; number < Addresses.MACHINES_MAX; number++) {
            if (!machines.containsKey(number)) {
                machines.put(number, null);
                return number;
            }
        }
        return -1;
    }

    /** Gives a number back that no machine has taken. */
    public void release(int number) {
        remove(number, null);
    }

    synchronized void remove(int number, @Nullable Egress machine) {
        machines.remove(number, machine);
    }

    /** Whether no machine has a number here. */
    public synchronized boolean isEmpty() {
        return machines.isEmpty();
    }

    synchronized void add(int number, Egress machine) {
        machines.put(number, machine);
    }

    /** The machine with an address, if it is there. */
    synchronized @Nullable Egress at(int address) {
        return machines.get(address - Addresses.MACHINE);
    }

    /** The name of a machine. */
    public static String nameOf(int number) {
        return "worker-" + number + DOMAIN;
    }

    /** Whether an address is that of a machine in such a network. */
    static boolean covers(int address) {
        return address >= Addresses.MACHINE && address < Addresses.MACHINE + Addresses.MACHINES_MAX;
    }

    /** Whether a name is looked up here and nowhere else. */
    static boolean covers(String name) {
        return name.endsWith(DOMAIN) || NAME.matcher(name).matches();
    }

    /** The address of a name, or 0 if no machine here has it. */
    synchronized int lookUp(String name) {
        Matcher matcher = NAME.matcher(name);
        int number = matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
        return machines.get(number) == null ? 0 : Addresses.MACHINE + number;
    }
}
