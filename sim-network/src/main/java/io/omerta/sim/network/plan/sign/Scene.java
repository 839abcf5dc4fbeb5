package io.omerta.sim.network.plan.sign;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.ValueList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The network in which a cheat signs, and the keys that it has. */
public interface Scene {
    Reader reader();

    PeerId peer(String name);

    /** @throws IllegalArgumentException unless the cheat has that key */
    NodeIdentity own(PeerId identity);

    /** Any member's key, for statements that count nowhere in this network. */
    NodeIdentity elsewhere(PeerId member);

    /** One that nobody has met. */
    NodeIdentity stranger(int number);

    /** Whom worthless statements name. */
    PeerId firstMember();

    /** What the cheat knows of the ledger. */
    History history();

    /** The latest term of the path with a property, or else the present one. */
    default Term lastTerm(Predicate<Term> property) {
        Terms terms = history().offices();
        return terms.path().reversed().stream().filter(property).findFirst().orElseGet(terms::present);
    }

    /** What an entry follows whose move names none; null makes it the account's first. */
    default @Nullable Hash beginning(PeerId account) {
        return null;
    }

    long clockSeconds();

    /** The usual price of an hour. */
    long rateMicros();

    /** An id that no statement has. */
    default Hash invented(String name) {
        return reader().hasher().hash(HashDomain.of("omerta.tuple"), ValueList.of(new Text(name)));
    }

    /** Of another network with the same terms. */
    default Reader foreignReader() {
        Network here = reader().network();
        return new Reader(
                new Network(invented("another network"), here.locks(), here.ledger()),
                reader().hasher(),
                elsewhere(firstMember()).verifier());
    }
}
