package io.omerta.node.ledger;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.GrantFile;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.identity.Identity;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.wallet.PastMoney;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The files besides journal and history without which a node does not start. {@code start} and {@code doctor} both read them here, so a
 * new file of that kind belongs here too. Reading changes nothing.
 */
public record FolderFiles(Identity identity, LivePeer.Self self, Optional<PastMoney> past) {
    /** Reads one part of a folder. It is empty if the part is refused and the others are to be read all the same. */
    public interface Parts {
        <T> Optional<T> read(String what, Supplier<T> reading);
    }

    /** For a start, which ends with the first refusal. */
    public static FolderFiles require(NodeFolder folder, NodeConfig config, char @Nullable [] passphrase) {
        Parts strictly = new Parts() {
            @Override
            public <T> Optional<T> read(String what, Supplier<T> reading) {
                return Optional.of(reading.get());
            }
        };
        return read(folder, config, passphrase, strictly).orElseThrow();
    }

    /** Empty if a part that the peer consists of is refused. */
    public static Optional<FolderFiles> read(
            NodeFolder folder, NodeConfig config, char @Nullable [] passphrase, Parts parts) {
        Optional<Identity> identity = parts.read("identity", () -> folder.identity(passphrase, new SecureRandom()));
        parts.read("network key", () -> {
            folder.networkKeys().all();
            return folder.networkKeys().revoked();
        });
        boolean hasTerms = parts.read("terms", folder::networkTerms).isPresent();
        parts.read("steward", new StewardFile(folder)::read);
        parts.read("grant", new GrantFile(folder)::micros);
        parts.read("names", folder::names);
        MigrationFiles imported = new MigrationFiles(folder);
        Optional<PastMoney> past = imported.isImported()
                ? parts.read("imported payments", imported::past).flatMap(read -> read)
                : Optional.empty();
        boolean hasBootstrap = parts.read("bootstrap", folder::introduced).isPresent();
        return identity.filter(any -> hasTerms && hasBootstrap)
                .flatMap(own ->
                        parts.read("chain", () -> new FolderFiles(own, PeerSetup.running(folder, own, config), past)));
    }
}
