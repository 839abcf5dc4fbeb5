package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.SymbolicTerms;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Answer;
import io.omerta.protocol.explore.state.Letter;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fingerprints of parts of a state under a {@link Naming}, with lists whose order does not matter as bags. Hashes,
 * signatures and random bytes are looked into, for they too tell of members.
 */
public final class TermHash {
    private final Session session;
    private final SymbolicTerms terms;
    private final ListOrder order;

    /** Hashes are of values with hashes and signatures in them: each is looked into once. */
    private final Map<Hash, Digest> digests = new LinkedHashMap<>();

    /** By place of the member and slot, the last variable that was looked into under everybody's own name. */
    private final @Nullable Variable[][] recent;

    private record Variable(Value value, long high, long low) {}

    /** What is known of one hash: the members that it tells of, a bit for each, and its fingerprints by naming of these. */
    private static final class Digest {
        private final long members;
        private @Nullable Map<Long, Fingerprint> earlier;
        private long lastNaming;
        private @Nullable Fingerprint last;

        Digest(long members) {
            this.members = members;
        }

        Fingerprint under(long naming, Consumer<StructuralHash> content) {
            long local = naming & Naming.mask(members);
            Fingerprint fingerprint = last;
            if (fingerprint != null && local != lastNaming) {
                if (earlier == null) {
                    earlier = new LinkedHashMap<>();
                }
                earlier.putIfAbsent(lastNaming, fingerprint);
                fingerprint = earlier.get(local);
            }
            if (fingerprint == null) {
                fingerprint = of(content);
            }
            lastNaming = local;
            last = fingerprint;
            return fingerprint;
        }
    }

    private static Fingerprint of(Consumer<StructuralHash> content) {
        StructuralHash hash = new StructuralHash();
        content.accept(hash);
        return new Fingerprint(hash.high(), hash.low());
    }

    public TermHash(Session session, SymbolicTerms terms, ListOrder order) {
        this.session = session;
        this.terms = terms;
        this.order = order;
        this.recent = session.members().stream()
                .map(member -> new Variable[member.machine().model().variables().size()])
                .toArray(Variable[][]::new);
    }

    Fingerprint of(ActorState actor, long naming) {
        return of(hash -> add(hash, actor, naming));
    }

    Fingerprint of(Letter letter, long naming) {
        return of(hash -> add(hash, letter, naming));
    }

    Fingerprint of(Answer answer, long naming) {
        return of(List.of(answer.key(), answer.value()), naming);
    }

    /** Of values in a row. */
    Fingerprint of(List<Value> row, long naming) {
        return of(hash -> row.forEach(value -> add(hash, value, naming)));
    }

    private void add(StructuralHash hash, Letter letter, long naming) {
        hash.add(Naming.name(naming, letter.from().place()))
                .add(Naming.name(naming, letter.to().place()));
        add(hash, letter.body(), naming);
    }

    /** Those that it tells of, a bit for each. */
    long members(Letter letter) {
        return bit(letter.from()) | bit(letter.to()) | members(letter.body());
    }

    private void add(StructuralHash hash, ActorState actor, long naming) {
        Configuration configuration = actor.configuration;
        hash.add(Naming.name(naming, actor.member.place()))
                .add(new Text(actor.member.role()))
                .add(actor.state)
                .add(actor.drawn)
                .add(configuration.armedTimers())
                .add(configuration.expiredTimers());
        for (int slot = 0; slot < recent[actor.place].length; slot++) {
            Variable variable = variable(actor, slot, naming);
            hash.add(variable.high).add(variable.low);
        }
        for (Configuration.Waiting waiting : configuration.waiting()) {
            add(hash, waiting.sender(), naming);
            add(hash, waiting.body(), naming);
            hash.add(waiting.sinceMillis());
        }
    }

    @SuppressWarnings("ReferenceEquality") // what a step leaves alone stays the same object
    private Variable variable(ActorState actor, int slot, long naming) {
        Value value = actor.configuration.variable(slot);
        Variable known = recent[actor.place][slot];
        if (naming == Naming.OWN && known != null && known.value == value) {
            return known;
        }
        StructuralHash hash = new StructuralHash();
        add(hash, value, naming);
        Variable variable = new Variable(value, hash.high(), hash.low());
        if (naming == Naming.OWN) {
            recent[actor.place][slot] = variable;
        }
        return variable;
    }

    private void add(StructuralHash hash, Value value, long naming) {
        hash.add(value.kind().ordinal());
        if (value instanceof PeerId peer && session.member(peer) != null) {
            hash.add(Naming.name(naming, place(peer)));
        } else if (value instanceof Hash digest && isTerm(digest)) {
            addOrigin(hash, digest, naming);
        } else if (value instanceof Signature signature) {
            add(hash, terms.signer(signature), naming);
            add(hash, terms.signed(signature), naming);
        } else if (value instanceof ByteString bytes && terms.origin(bytes) != null) {
            addOrigin(hash, bytes, naming);
        } else if (value instanceof ValueList list) {
            addList(hash, list, naming);
        } else if (value instanceof Struct struct) {
            hash.add(new Text(struct.shape().name()));
            for (int i = 0; i < struct.size(); i++) {
                add(hash, struct.get(i), naming);
            }
        } else if (value instanceof ValueMap map) {
            hash.add(map.size());
            map.keys().forEach(part -> add(hash, part, naming));
            map.values().forEach(part -> add(hash, part, naming));
        } else {
            hash.add(value);
        }
    }

    private void addOrigin(StructuralHash hash, Hash digest, long naming) {
        SymbolicTerms.HashOf origin = terms.origin(digest);
        if (origin != null) {
            Fingerprint term = digest(digest, origin)
                    .under(naming, inner -> add(inner.add(origin.domain().label()), origin.value(), naming));
            hash.add(term.high()).add(term.low());
        }
    }

    private Digest digest(Hash digest, SymbolicTerms.HashOf origin) {
        Digest known = digests.get(digest);
        if (known == null) {
            known = new Digest(members(origin.value()));
            digests.put(digest, known);
        }
        return known;
    }

    private void addOrigin(StructuralHash hash, ByteString bytes, long naming) {
        Value origin = terms.origin(bytes);
        if (origin != null) {
            hash.add(bytes.length());
            add(hash, origin, naming);
        }
    }

    private void addList(StructuralHash hash, ValueList list, long naming) {
        hash.add(list.size());
        if (order.matters(list)) {
            list.elements().forEach(part -> add(hash, part, naming));
            return;
        }
        long highs = 0;
        long lows = 0;
        StructuralHash one = new StructuralHash();
        for (Value element : list.elements()) {
            add(one.clear(), element, naming);
            highs += one.high();
            lows += one.low();
        }
        hash.add(highs).add(lows);
    }

    /** Whether a hash is looked into. The session's identity is the same for all, whoever began the session. */
    private boolean isTerm(Hash digest) {
        return !digest.equals(session.id()) && terms.origin(digest) != null;
    }

    private int place(PeerId peer) {
        Member member = session.member(peer);
        return member == null ? 0 : member.place();
    }

    private static long bit(Member member) {
        return 1L << member.place();
    }

    long members(Answer answer) {
        return members(answer.key()) | members(answer.value());
    }

    long members(ActorState actor) {
        long members = bit(actor.member);
        for (Value value : actor.configuration.variables()) {
            members |= members(value);
        }
        for (Configuration.Waiting waiting : actor.configuration.waiting()) {
            members |= members(waiting.sender()) | members(waiting.body());
        }
        return members;
    }

    private long members(Value value) {
        if (value instanceof PeerId peer) {
            return session.member(peer) == null ? 0 : 1L << place(peer);
        } else if (value instanceof Hash digest) {
            SymbolicTerms.HashOf origin = terms.origin(digest);
            return origin == null || !isTerm(digest) ? 0 : digest(digest, origin).members;
        } else if (value instanceof Signature signature) {
            return members(terms.signer(signature)) | members(terms.signed(signature));
        } else if (value instanceof ByteString bytes) {
            Value origin = terms.origin(bytes);
            return origin == null ? 0 : members(origin);
        } else if (value instanceof ValueList list) {
            return members(list.elements());
        } else if (value instanceof Struct struct) {
            return members(struct.values());
        } else if (value instanceof ValueMap map) {
            return members(map.keys()) | members(map.values());
        }
        return 0;
    }

    private long members(List<Value> values) {
        long members = 0;
        for (Value value : values) {
            members |= members(value);
        }
        return members;
    }
}
