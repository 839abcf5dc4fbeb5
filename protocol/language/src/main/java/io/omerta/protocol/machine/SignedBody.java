package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The payload of a signed message: what is signed is the payload without its last field, the signature, under its own
 * name ({@code docs/language.md}, section 3).
 */
@API(status = API.Status.STABLE)
public final class SignedBody {
    /** What payloads are hashed for when they are signed. */
    public static final HashDomain DOMAIN = HashDomain.of("omerta.message");

    private final StructShape unsigned;

    /** Of the signature. */
    private final int place;

    /** @param signed the shape of the payload, whose last field is the signature */
    public SignedBody(StructShape signed) {
        List<String> fields = signed.fields();
        this.place = fields.size() - 1;
        this.unsigned = StructShape.of(signed.name(), fields.subList(0, place));
    }

    /** The shape without the signature. */
    StructShape unsigned() {
        return unsigned;
    }

    /** Whether a value of the message's type has a signature; a literal has none. */
    boolean hasSignature(Struct body) {
        return place < body.size();
    }

    /** Puts the signature of the other fields of a payload into the last place. */
    void sign(Value[] fields, Surroundings signer) {
        fields[place] = signer.sign(DOMAIN, unsigned, fields);
    }

    /** Whether a payload of the message's type has the signature of a peer. */
    public boolean isSignedBy(PeerId signer, Struct body, Hasher hasher, Verifier verifier) {
        return verifier.verify(signer, hasher, DOMAIN, body, unsigned);
    }

    /** The same, asked of the surroundings of a machine. */
    boolean isSignedBy(PeerId signer, Struct body, Surroundings asked) {
        return asked.verify(signer, DOMAIN, body, unsigned);
    }
}
