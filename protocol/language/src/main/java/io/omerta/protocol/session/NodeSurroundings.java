package io.omerta.protocol.session;

import io.omerta.protocol.account.ChainStates;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.Surroundings;
import io.omerta.protocol.machine.UnanswerableException;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What a machine of a node may ask, during one input. */
final class NodeSurroundings implements Surroundings {
    /** What all sessions of a node share. */
    record Shared(
            NodeIdentity identity,
            OwnChain chain,
            NativeLibrary natives,
            SegmentReader segments,
            ChainStates states,
            SessionLimits limits) {}

    private static final HashDomain NONCE = HashDomain.of("omerta.nonce");

    private final Turn turn;
    private final Hasher hasher;
    private final Verifier verifier;
    private Signer signer;
    private Shared node;
    private Session session;

    @SuppressWarnings("NullAway.Init") // asked only after it was turned to a machine
    NodeSurroundings(Turn turn, Hasher hasher, Verifier verifier) {
        this.hasher = hasher;
        this.verifier = verifier;
        this.turn = turn;
    }

    /** From now on they are those of that machine. */
    NodeSurroundings of(Shared shared, Signer ofNode, Session machine) {
        signer = ofNode;
        node = shared;
        session = machine;
        return this;
    }

    @Override
    public PeerId self() {
        return session.self;
    }

    @Override
    public Hash session() {
        return session.id;
    }

    @Override
    public long nowMillis() {
        return turn.nowMillis();
    }

    /** Derived from the node's secret, so that they are the same when the input is taken again. */
    @Override
    public ByteString randomBytes(int count) {
        byte[] bytes = new byte[(count + Hash.BYTES - 1) / Hash.BYTES * Hash.BYTES];
        for (int at = 0; at < count; at += Hash.BYTES) {
            nextNonce().copyTo(bytes, at);
        }
        return ByteString.ofOwned(bytes.length == count ? bytes : Arrays.copyOf(bytes, count));
    }

    private Hash nextNonce() {
        return hasher.hash(
                NONCE,
                ValueList.ofOwned(
                        node.identity().secret(),
                        session.part.program().name,
                        session.id,
                        session.part.name(),
                        new Value.Int(session.draws++)));
    }

    @Override
    public Hash hash(HashDomain domain, Value value) {
        return hasher.hash(domain, value);
    }

    @Override
    public Signature sign(HashDomain domain, StructShape shape, Value[] values) {
        return signer.sign(hasher, domain, shape, values);
    }

    @Override
    public Signature sign(Hash hash) {
        return signer.sign(hash);
    }

    @Override
    public boolean verify(PeerId peer, Hash hash, Signature signature) {
        return verifier.verify(peer, hash, signature);
    }

    @Override
    public boolean verify(PeerId peer, HashDomain domain, Struct signed, StructShape unsigned) {
        return verifier.verify(peer, hasher, domain, signed, unsigned);
    }

    @Override
    public Value call(NativeModel function, List<Value> arguments) {
        if (function.asksForRevision()) {
            return new Value.Bool(turn.answers.isRevised(arguments.get(0)));
        }
        NativeCall at = new NativeCall(self(), session(), nowMillis(), node.chain(), node.segments());
        NativeLibrary natives = node.natives();
        return turn.answers == Answers.UNKEPT
                ? session.function(function, natives).call(at, arguments)
                : turn.answers.answer(() -> natives.call(function, at, arguments));
    }

    @Override
    public Value ask(Builtin builtin, List<Value> arguments) {
        return switch (builtin) {
            case READ -> turn.answers.answer(() -> Value.Absent.INSTANCE);
            case CHAIN_HEAD -> chain().checkpoint().hash();
            case CHAIN_CONTAINS, CHAIN_CONTAINS_HASH -> new Value.Bool(
                    contains(arguments.get(0), (Hash) arguments.get(1)));
            case CHAIN_SEGMENT -> segment((Hash) arguments.get(1));
            case CHAIN_STATE_AT -> state(arguments.get(0), (Hash) arguments.get(1));
            case VERIFY_CHAIN_SEGMENT -> new Value.Bool(
                    isVerified((ByteString) arguments.get(0), (PeerId) arguments.get(1)));
            default -> throw new UnanswerableException("a node does not answer " + builtin);
        };
    }

    private Chain chain() {
        return node.chain().chain();
    }

    private boolean contains(Value chain, Hash hash) {
        if (!(chain instanceof ByteString segment)) {
            return node.chain().contains(hash);
        }
        ChainReference reference = ChainReference.of(segment);
        return reference == null ? node.segments().upTo(segment, hash).isPresent() : isReferredChainKnown();
    }

    private boolean isVerified(ByteString segment, PeerId owner) {
        ChainReference reference = ChainReference.of(segment);
        return reference == null
                ? node.segments()
                        .read(segment)
                        .filter(read -> read.owner().equals(owner))
                        .isPresent()
                : reference.head().owner().equals(owner) && isReferredChainKnown();
    }

    /** A node holds no chain but its own. One of an earlier release did, and its journal has the answers. */
    private boolean isReferredChainKnown() {
        return turn.answers.answer(() -> Value.Bool.FALSE).equals(Value.Bool.TRUE);
    }

    /** The blocks themselves, or a reference to them if they are too many for a message. */
    private ByteString segment(Hash upTo) {
        Chain beginning = node.chain().endingIn(upTo);
        if (beginning == null) {
            throw new UnanswerableException("the own chain lacks the block " + upTo);
        }
        ByteString bytes =
                node.limits().segmentBytesMax() == 0 ? null : node.segments().write(beginning);
        return bytes != null && bytes.length() <= node.limits().segmentBytesMax()
                ? bytes
                : ByteString.ofOwned(ChainReference.CODEC.encode(new ChainReference(beginning.checkpoint())));
    }

    private Value state(Value chain, Hash hash) {
        if (!(chain instanceof ByteString segment)) {
            return node.states().of(ownUpTo(hash), hash);
        }
        ChainReference reference = ChainReference.of(segment);
        return reference == null
                ? state(node.segments().upTo(segment, hash), hash)
                : turn.answers.answer(() -> state(Optional.empty(), hash));
    }

    private Value state(Optional<List<Block>> blocks, Hash hash) {
        return blocks.map(known -> node.states().of(known, hash))
                .orElseThrow(() -> new UnanswerableException("the segment does not verify or lacks the block " + hash));
    }

    private List<Block> ownUpTo(Hash hash) {
        List<Block> blocks = node.chain().allUpTo(hash);
        if (blocks == null) {
            throw new UnanswerableException("the own chain lacks the block " + hash);
        }
        return blocks;
    }
}
