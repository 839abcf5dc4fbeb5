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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Type;

/** The name server of one machine. On the tunnels' thread, where its answers are given too. */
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
    private final Executor lookups;
    private final Consumer<String> refused;
    private @Nullable PrivateNetwork network;

    /** Waits, and gives what makes the answer on the tunnels' thread. */
    private interface Lookup {
        Supplier<ByteBuffer> make() throws IOException;
    }

    /**
     * @param lookups does what waits for the answers of {@code names}
     * @param refused is told the names that the machine may not ask for
     */
    NameService(Executor loop, EgressRules rules, Names names, Executor lookups, Consumer<String> refused) {
        this.loop = loop;
        this.rules = rules;
        this.names = names;
        this.lookups = lookups;
        this.refused = refused;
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
            refused.accept(name);
            answer.accept(question.answer(DnsMessage.REFUSED, List.of()));
        } else if (question.type() == DnsMessage.ADDRESS) {
            later(question, answer, () -> {
                // NXDOMAIN would deny the name's other records too (RFC 2308).
                Optional<List<Integer>> found = names.find(name);
                List<Integer> addresses = found.orElse(List.of());
                return () -> {
                    rules.learn(name, addresses);
                    return question.answer(found.isEmpty() ? DnsMessage.NO_SUCH_NAME : DnsMessage.OK, addresses);
                };
            });
        } else if (PASSED_ON.contains(question.type())) {
            later(question, answer, () -> {
                ByteBuffer records = question.answerAs(names.records(name, question.type()));
                return () -> records;
            });
        } else {
            answer.accept(question.answer(DnsMessage.OK, List.of()));
        }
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
