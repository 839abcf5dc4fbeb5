package io.omerta.node.egress;

import io.omerta.node.guest.Addresses;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Type;

/**
 * The name server of one machine. A name of the consumer's home looks to it like one that does not exist. On the tunnels' thread, where
 * its answers are given too.
 */
final class NameService {
    static final int PORT = 53;

    /** By this name the machine finds the consumer's own computer. */
    private static final String CONSUMER_NAME = "consumer";

    /**
     * Other types lead to addresses that the machine cannot use, or tell it the names in
     * the consumer's networks.
     */
    private static final Set<Integer> PASSED_ON =
            Set.of(Type.NS, Type.CNAME, Type.SOA, Type.MX, Type.TXT, Type.SRV, Type.NAPTR, Type.CAA);

    private final Executor loop;
    private final EgressRules rules;
    private final Names names;
    private final LocalNames localNames;
    private final IntPredicate home;
    private final Executor lookups;
    private final TrafficRecord traffic;
    private @Nullable PrivateNetwork network;

    /** Waits, and gives what makes the answer on the tunnels' thread. */
    private interface Lookup {
        Supplier<ByteBuffer> make() throws IOException;
    }

    /** @param lookups does what waits for the consumer's DNS */
    NameService(
            Executor loop,
            EgressRules rules,
            ConsumerNetwork consumer,
            IntPredicate home,
            Executor lookups,
            TrafficRecord traffic) {
        this.loop = loop;
        this.rules = rules;
        this.names = consumer.names;
        this.localNames = consumer.localNames;
        this.home = home;
        this.lookups = lookups;
        this.traffic = traffic;
    }

    void join(PrivateNetwork theirNetwork) {
        network = theirNetwork;
    }

    /** Answers once, now or later. */
    void answer(DnsMessage question, Consumer<ByteBuffer> answer) {
        String name = question.name();
        if (name.equals(CONSUMER_NAME) || name.equals(CONSUMER_NAME + PrivateNetwork.DOMAIN)) {
            answer.accept(withAddress(question, Addresses.CONSUMER));
        } else if (network != null && PrivateNetwork.covers(name)) {
            answer.accept(withAddress(question, network.lookUp(name)));
        } else if (name.endsWith(PrivateNetwork.DOMAIN)) {
            answer.accept(withAddress(question, 0)); // it has no neighbours
        } else if (!rules.allowsName(name)) {
            traffic.refuse(name);
            answer.accept(question.answer(DnsMessage.REFUSED, List.of()));
        } else if (question.type() == DnsMessage.ADDRESS) {
            later(question, answer, () -> addresses(question));
        } else if (PASSED_ON.contains(question.type())) {
            later(question, answer, () -> records(question));
        } else {
            answer.accept(question.answer(DnsMessage.OK, List.of()));
        }
    }

    /** The local names that the owner has not given. */
    private Predicate<String> hiddenNames() throws IOException {
        return localNames.read().and(name -> !rules.lists(name));
    }

    private Supplier<ByteBuffer> addresses(DnsMessage question) throws IOException {
        String name = question.name();
        if (hiddenNames().test(name)) {
            List<Integer> addresses = rules.opensAnyAddress() ? addressesOrNone(name) : List.of();
            return () -> tell(question, addresses, rules::opens);
        }
        // NXDOMAIN would deny the name's other records too (RFC 2308).
        Optional<List<Integer>> found = names.find(name);
        List<Integer> addresses = found.orElse(List.of());
        return () -> addresses.isEmpty()
                ? question.answer(found.isEmpty() ? DnsMessage.NO_SUCH_NAME : DnsMessage.OK, addresses)
                : tell(question, addresses, this::mayKnow);
    }

    /** A failure must not tell the local names that exist from the others. */
    private List<Integer> addressesOrNone(String name) {
        try {
            return names.lookUp(name);
        } catch (IOException failed) {
            return List.of();
        }
    }

    private boolean mayKnow(int address) {
        return rules.opens(address) || !home.test(address);
    }

    private ByteBuffer tell(DnsMessage question, List<Integer> addresses, Predicate<Integer> mayKnow) {
        List<Integer> told = addresses.stream().filter(mayKnow).toList();
        if (told.isEmpty()) {
            return hide(question);
        }
        rules.learn(question.name(), told);
        traffic.resolved(question.name(), told);
        return question.answer(DnsMessage.OK, told);
    }

    /** Under a public domain, a name of the home is known by its addresses. */
    private Supplier<ByteBuffer> records(DnsMessage question) throws IOException {
        String name = question.name();
        Predicate<String> hidden = hiddenNames();
        if (hidden.test(name)) {
            return () -> hide(question);
        }
        List<Integer> addresses = rules.lists(name) ? List.of() : names.lookUp(name);
        ByteBuffer records = question.answerAs(names.records(name, question.type()), hidden);
        return () ->
                records != null && (addresses.isEmpty() || addresses.stream().anyMatch(this::mayKnow))
                        ? records
                        : hide(question);
    }

    private ByteBuffer hide(DnsMessage question) {
        traffic.refuse(question.name());
        return question.answer(DnsMessage.NO_SUCH_NAME, List.of());
    }

    /** @param address 0 if the name has none */
    private static ByteBuffer withAddress(DnsMessage question, int address) {
        return address == 0
                ? question.answer(DnsMessage.NO_SUCH_NAME, List.of())
                : question.answer(DnsMessage.OK, question.type() == DnsMessage.ADDRESS ? List.of(address) : List.of());
    }

    private void later(DnsMessage question, Consumer<ByteBuffer> answer, Lookup lookup) {
        Supplier<ByteBuffer> failure = () -> question.answer(DnsMessage.FAILED, List.of());
        try {
            lookups.execute(() -> {
                Supplier<ByteBuffer> found = found(lookup, failure);
                loop.execute(() -> answer.accept(found.get()));
            });
        } catch (RejectedExecutionException busy) {
            answer.accept(failure.get());
        }
    }

    private static Supplier<ByteBuffer> found(Lookup lookup, Supplier<ByteBuffer> failure) {
        try {
            return lookup.make();
        } catch (IOException | RuntimeException failed) {
            return failure;
        }
    }
}
