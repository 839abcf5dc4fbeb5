package io.omerta.protocol.session;

import io.omerta.protocol.account.ChainStates;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.PeerView;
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
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** What a machine of a node may ask, during one input. */
final class NodeSurroundings implements Surroundings {
    /** What all sessions of a node share. */
    record Shared(
            NodeIdentity identity,
            OwnChain chain,
            PeerKnowledge knowledge,
            NativeLibrary natives,
            SegmentReader segments,
            ChainStates states,
            SessionLimits limits) {}

    /** Some of them have to fit into one entry of the journal, with the message that asks for them. */
    private static final int STATE_BYTES_MAX = 128 << 10;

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
            case READ -> turn.answers.answer(() -> read((PeerId) arguments.get(0), ((Text) arguments.get(1)).text()));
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

    /** Where there is a journal, the answer belongs into it. */
    @Override
    public boolean surelyKnows(PeerId peer) {
        return turn.answers == Answers.UNKEPT && node.knowledge().hasView(peer);
    }

    private Chain chain() {
        return node.chain().chain();
    }

    private boolean contains(Value chain, Hash hash) {
        if (!(chain instanceof ByteString segment)) {
            return node.chain().contains(hash);
        }
        ChainReference reference = ChainReference.of(segment);
        return reference == null
                ? node.segments().upTo(segment, hash).isPresent()
                : isTrue(() -> node.knowledge().referred(reference, hash).isPresent());
    }

    private boolean isVerified(ByteString segment, PeerId owner) {
        ChainReference reference = ChainReference.of(segment);
        return reference == null
                ? node.segments()
                        .read(segment)
                        .filter(read -> read.owner().equals(owner))
                        .isPresent()
                : reference.head().owner().equals(owner)
                        && isTrue(() -> node.knowledge()
                                .referred(reference, reference.head().hash())
                                .isPresent());
    }

    /** What the node knows of others' chains is not in the journal, other than what it answered. */
    private boolean isTrue(BooleanSupplier question) {
        return turn.answers
                .answer(() -> new Value.Bool(question.getAsBoolean()))
                .equals(Value.Bool.TRUE);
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
                : turn.answers.answer(() -> ofJournal(state(node.knowledge().referred(reference, hash), hash)));
    }

    private static Value ofJournal(Value answer) {
        int bytes = answer.encodedBytes();
        if (bytes > STATE_BYTES_MAX) {
            throw new UnanswerableException(
                    "the state of the chain has " + bytes + " bytes, at most " + STATE_BYTES_MAX + " are written down");
        }
        return answer;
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

    private Value read(PeerId peer, String key) {
        Optional<PeerView> view = node.knowledge().view(peer);
        Optional<Value> answer =
                switch (key) {
                    case "head_hash" -> view.map(known -> known.checkpoint().hash());
                    case "head_height" -> view.map(
                            known -> new Value.Int(known.checkpoint().height()));
                    case "age" -> view.map(known -> new Value.Int(known.ageMillis(nowMillis())));
                    case "last_contact" -> view.map(known -> new Value.Timestamp(known.lastContactMillis()));
                    case "balance" -> number(node.knowledge().balanceMicros(peer));
                    case "trust" -> number(node.knowledge().trustMilli(peer));
                    default -> Optional.empty();
                };
        return answer.orElse(Value.Absent.INSTANCE);
    }

    private static Optional<Value> number(OptionalLong number) {
        return number.isPresent() ? Optional.of(new Value.Int(number.getAsLong())) : Optional.empty();
    }
}
