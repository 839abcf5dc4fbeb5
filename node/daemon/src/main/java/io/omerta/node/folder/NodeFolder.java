package io.omerta.node.folder;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.IdentityFolder;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.store.ChainFile;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.crypto.CachingSigner;
import io.omerta.protocol.crypto.CachingVerifier;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.text.Utf8;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where a node keeps everything. One folder is one member of one network. */
public record NodeFolder(Path root) {
    /** A node writes little, but must never be unable to. */
    public static final long DISK_BYTES_MIN = 16 << 20;

    /** Public keys and signatures that a node remembers as checked. */
    private static final int KEYS_MAX = 4_096;

    private static final int SIGNATURES_MAX = 16_384;

    /** Signatures of its own that it neither makes nor checks again. */
    private static final int OWN_SIGNATURES_MAX = 1_024;

    private static final HashDomain SECRET = HashDomain.of("omerta.node.secret");

    public Path chain() {
        return root.resolve("chain");
    }

    public Path journal() {
        return root.resolve("journal");
    }

    /** How much of the journal is certainly on the disk. */
    public Path synced() {
        return root.resolve("journal.synced");
    }

    public Path terms() {
        return root.resolve("terms");
    }

    public Path networkKey() {
        return root.resolve("network.key");
    }

    /** The network's key, and the former one while it is being changed. */
    public NetworkKeys networkKeys() {
        return new NetworkKeys(networkKey());
    }

    /**
     * What the owner calls the peers, as it is written now.
     *
     * @throws NodeRefusedException if that cannot be read
     */
    public PeerNames names() {
        Path file = root.resolve("names");
        try {
            return new PeerNames(file);
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    public Path peers() {
        return root.resolve("peers");
    }

    /** The newest recording. */
    public Path recording() {
        return root.resolve("recording");
    }

    /** The file with the invite's members to begin with, one a line. */
    public Path bootstrap() {
        return root.resolve("bootstrap");
    }

    public boolean wasInvited() {
        return Files.exists(bootstrap());
    }

    /** The socket by which the running node is asked; its folder is its owner's alone. */
    public Path machineSocket() {
        return root.resolve("admin").resolve("machines");
    }

    /** The images of machines. */
    public Path images() {
        return root.resolve("images");
    }

    /** Whether a node has yet to be made here. A folder that this user cannot look into is not vacant. */
    public boolean isVacant() {
        return (Files.notExists(chain()) || origin().isMaking()) && !origin().isRestoring();
    }

    public Path config() {
        return root.resolve(NodeConfig.FILE);
    }

    /** Whether this is the folder in which the node last ran. */
    public FolderOrigin origin() {
        return new FolderOrigin(root, identityKey());
    }

    /** See {@link FolderOrigin#isCopy}. */
    public boolean isCopy() {
        try {
            return origin().isCopy();
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, root), e);
        }
    }

    private Path identityKey() {
        return root.resolve("identity.key");
    }

    /** Whether there is an identity, with or without a node. */
    public boolean hasIdentity() {
        return Files.exists(identityKey());
    }

    /** The key of the identity, also before a node is created with it. */
    public PeerId preparedId(char @Nullable [] passphrase) {
        return identity(isSealed() ? passphrase : null, new SecureRandom())
                .signer()
                .peerId();
    }

    /** Whether there is an identity that needs a passphrase. */
    public boolean isSealed() {
        return hasIdentity() && KeyFile.isSealed(identityKey());
    }

    /**
     * Makes an identity for a node that is made later, in this folder: so that it can be given something before.
     *
     * @throws NodeRefusedException if the folder is not empty, or cannot be written; it names an identity that is there
     */
    public PeerId prepare(char @Nullable [] passphrase, SecureRandom random) {
        if (hasIdentity()) {
            throw new NodeRefusedException(root + ": there is an identity already, which stays as it is; its key is "
                    + identity(passphrase, random).signer().peerId().toHex());
        }
        fresh().makeEmpty();
        return IdentityFolder.create(root, passphrase, random);
    }

    /**
     * Begins a new node, with the identity that is prepared here or a new one. It is one when it is {@linkplain #found founded}.
     *
     * @param passphrase seals the identity, or null
     * @return who it is
     * @throws NodeRefusedException if there is a node already, or the folder cannot be written
     */
    public Signer create(NetworkKey network, char @Nullable [] passphrase, SecureRandom random) {
        requireNoNode();
        fresh().begin();
        if (!hasIdentity()) {
            IdentityFolder.create(root, passphrase, random);
        } else if (passphrase != null && !isSealed()) {
            IdentityFolder.seal(root, passphrase, random);
        }
        return join(network, passphrase, random);
    }

    /**
     * The same with the identity that a private key stands for, in an empty folder.
     *
     * @throws NodeRefusedException as above
     */
    public Signer create(NetworkKey network, byte[] identity, char @Nullable [] passphrase, SecureRandom random) {
        requireNoNode();
        fresh().makeEmpty();
        origin().beginMaking();
        IdentityFolder.create(root, identity, passphrase, random);
        return join(network, passphrase, random);
    }

    /**
     * Makes a whole node, with a chain of its own, while no other command can.
     *
     * @param members whom it asks first
     * @param terms of the network, by who the node is
     * @throws NodeRefusedException as above
     */
    public PeerId make(
            NetworkKey network,
            char @Nullable [] passphrase,
            List<BootstrapPeer> members,
            Function<PeerId, NetworkTerms> terms) {
        requireNoNode();
        return fresh().alone(() -> {
            Signer signer = create(network, passphrase, new SecureRandom());
            if (!members.isEmpty()) {
                introduce(members);
            }
            found(Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()), terms.apply(signer.peerId()));
            return signer.peerId();
        });
    }

    /**
     * Makes the first node of a new network, as its steward.
     *
     * @throws NodeRefusedException as above
     */
    public PeerId createNetwork(char @Nullable [] passphrase, long grantMicros, GracePeriod grace) {
        byte[] secret = new byte[NetworkKey.BYTES];
        new SecureRandom().nextBytes(secret);
        NetworkKey key = new NetworkKey(secret);
        return make(key, passphrase, List.of(), self -> {
            Appointment first = new Appointment(self, key.networkId());
            new StewardFile(this).write(first);
            return NetworkTerms.created(first, grantMicros, grace, Map.of());
        });
    }

    /**
     * Makes a node in the network of an invite.
     *
     * @throws NodeRefusedException as above, or if this program cannot read the invite; nothing is written then
     */
    public PeerId joinNetwork(Invite invite, char @Nullable [] passphrase) {
        NetworkTerms terms = TermsFile.of(invite);
        Optional<Choice> steward = StewardFile.namedBy(invite);
        InviteDetails details = InviteDetails.of(invite);
        return make(invite.key(), passphrase, invite.bootstrap(), self -> {
            steward.ifPresent(new StewardFile(this)::take);
            if (terms.isImported()) {
                new GrantFile(this).write(details.grantMicros());
            }
            return terms;
        });
    }

    private void requireNoNode() {
        if (Files.exists(chain()) && !origin().isMaking()) {
            throw new NodeRefusedException(root + ": there is a node already; it stays as it is");
        }
    }

    private Signer join(NetworkKey network, char @Nullable [] passphrase, SecureRandom random) {
        Signer signer = identity(passphrase, random).signer();
        KeyFile.create(networkKey(), KeyFile.Kind.NETWORK, network.secret(), null, random);
        return signer;
    }

    public NewFolder fresh() {
        return new NewFolder(root, origin());
    }

    /**
     * Writes the last that a new node begins with: from then on it is one.
     *
     * @throws NodeRefusedException if it cannot be written
     */
    public void found(Chain chain, NetworkTerms terms) {
        try {
            DurableFile.write(config(), NodeConfig.template());
        } catch (IOException e) {
            throw new NodeRefusedException(config() + ": cannot be written: " + FileTrouble.reason(e), e);
        }
        TermsFile.write(terms(), terms);
        ChainFile.write(chain(), chain);
        origin().settle();
    }

    /** Writes the members that a new node asks first. */
    public void introduce(List<BootstrapPeer> members) {
        try {
            DurableFile.write(
                    bootstrap(), members.stream().map(BootstrapPeer::toString).toList());
        } catch (IOException e) {
            throw new NodeRefusedException(bootstrap() + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /**
     * The members that the node was introduced to.
     *
     * @throws NodeRefusedException if the file cannot be read
     */
    public List<BootstrapPeer> introduced() {
        try {
            return Files.exists(bootstrap())
                    ? Utf8.decode(Files.readAllBytes(bootstrap()))
                            .lines()
                            .map(BootstrapPeer::parse)
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new NodeRefusedException(bootstrap() + ": cannot be read: " + FileTrouble.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(bootstrap() + ": cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * What a repair has kept and lost.
     *
     * @param lostBytes at the end of the journal; none if it was not damaged
     */
    public record Repaired(int entries, long lostBytes) {}

    /**
     * Drops everything from the first damaged entry of the journal on. The next start takes the folder for a copy, and asks the
     * neighbours for what is missing.
     *
     * @throws NodeRefusedException if there is no node, it runs, or the journal is something else
     */
    public Repaired repair() {
        requireNode();
        try {
            long before = Files.exists(journal()) ? Files.size(journal()) : 0;
            try (FileJournal journal = FileJournal.recover(journal())) {
                long lost = Math.max(0, before - journal.bytes());
                if (lost > 0) {
                    origin().doubt();
                }
                return new Repaired(journal.readAll().size(), lost);
            }
        } catch (JournalException | IOException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Who the node is. */
    public PeerId peerId(char @Nullable [] passphrase) {
        requireNode();
        try {
            return inProtocol(identity(passphrase, new SecureRandom()).signer()).peerId();
        } catch (InvalidIdentityException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    public Identity identity(char @Nullable [] passphrase, SecureRandom random) {
        return IdentityFolder.open(root, passphrase, random);
    }

    public NetworkKey network() {
        return new NetworkKey(KeyFile.read(networkKey(), KeyFile.Kind.NETWORK, null));
    }

    public NetworkTerms networkTerms() {
        NetworkTerms terms = TermsFile.read(terms());
        MigrationFiles files = new MigrationFiles(this);
        return terms.base() != null && files.hasSwitched() ? terms.on(files.requireBase(terms.base())) : terms;
    }

    public Chain chainOf(NodeIdentity identity) {
        return ChainFile.read(chain(), identity.peerId(), new SegmentVerifier(identity.hasher(), identity.verifier()));
    }

    /** Who a node is in the protocol, for work with few signatures. */
    public static NodeIdentity inProtocol(Signer signer) {
        return inProtocol(signer, new Ed25519Verifier(KEYS_MAX));
    }

    /** The verifier of the node's peer, which takes all statements. */
    public Verifier verifier() {
        return NativeVerifier.orJava(() -> NativeVerifier.load(root), KEYS_MAX);
    }

    public static NodeIdentity inProtocol(Signer signer, Verifier verifier) {
        Hasher hasher = new Sha256Hasher();
        // Nobody else can make this signature, and the node makes the same one after a restart.
        Hash secret = hasher.hash(SECRET, signer.sign(hasher.hash(SECRET, new Text("secret"))));
        CachingSigner own = new CachingSigner(signer, OWN_SIGNATURES_MAX);
        return new NodeIdentity(
                own,
                hasher,
                new CachingVerifier(own.before(verifier), SIGNATURES_MAX),
                ByteString.of(secret.toByteArray()));
    }

    /** Whether a node runs here, in whichever process. */
    public boolean isInUse() {
        return Files.exists(journal()) && FileJournal.isInUse(journal());
    }

    /** @throws NodeRefusedException if there is no node */
    public void requireNode() {
        if (Files.isRegularFile(root)) {
            throw new NodeRefusedException(root + ": this is a file; --data takes a node's folder");
        }
        if (Files.exists(root) && !Files.isExecutable(root)) {
            throw new NodeRefusedException(root + ": the folder belongs to another user, as whom the node must be run");
        }
        if (origin().isRestoring()) {
            throw new NodeRefusedException(root
                    + ": \"omerta node restore\" has not finished here; if it does not run any more, run it again");
        }
        if (origin().isMaking()) {
            throw new NodeRefusedException(
                    root
                            + ": \"omerta node create\" or \"join\" has not finished here; if it does not run any more, run it again");
        }
        if (!Files.exists(chain())) {
            throw new NodeRefusedException(
                    root + ": there is no node here; make one with \"omerta node create --data " + root + "\"");
        }
        if (!Files.isWritable(root)) {
            throw new NodeRefusedException(root + ": the folder cannot be written by this user");
        }
    }

    /** @throws NodeRefusedException if the disk is all but full */
    public void requireRoom() {
        long free = freeBytes();
        if (free < DISK_BYTES_MIN) {
            throw NodeRefusedException.passing(
                    root + ": the disk has " + (free >> 20) + " MiB left; a node needs " + (DISK_BYTES_MIN >> 20)
                            + " MiB for its journal",
                    null);
        }
    }

    /** Room on the disk of the folder. A {@code FileStore} would look for the disk's mount, which a chroot does not show. */
    public long freeBytes() {
        return root.toFile().getUsableSpace();
    }
}
