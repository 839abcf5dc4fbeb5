package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.Origin;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whom a history's owner follows. Nothing else makes two members with the same statements differ. */
public final class Follows {
    private static final String ONLY = "in force";

    private final @Nullable PeerId owner;
    private final Map<Hash, Follow> own;
    private final Table<PeerId, Follow> latest;
    private final Map<String, Origin> origin;
    private final Map<String, Members> assumed;

    Follows(Store store, @Nullable PeerId owner, Members first) {
        this.own = store.summary("follows.own", Codec.HASH, Codec.of(Follow.class));
        this.latest = store.history("follows.latest", Codec.PEER, Codec.of(Follow.class));
        this.origin = store.summary("follows.origin", Codec.TEXT, Codec.of(Origin.class));
        this.assumed = store.summary("members", Codec.TEXT, Codec.of(Members.class));
        this.owner = owner == null
                ? own.values().stream().map(Follow::member).findAny().orElse(null)
                : owner;
        assumed.putIfAbsent(ONLY, first);
    }

    public Collection<Follow> own() {
        return Collections.unmodifiableCollection(own.values());
    }

    /** What a member's owner has chosen last; null if it has never changed its steward. */
    public @Nullable Follow latestOf(PeerId member) {
        return latest.get(member);
    }

    /** Whose member lists count while the owner follows nothing else; null if nobody's do. */
    public @Nullable Origin origin() {
        return origin.get(ONLY);
    }

    /** What holds until a member list arrives. In a store of release 0.5 that is the list in force then. */
    public Members assumed() {
        return requireNonNull(assumed.get(ONLY));
    }

    @Nullable
    PeerId owner() {
        return owner;
    }

    boolean isOwn(Follow follow) {
        return Objects.equals(follow.member(), owner);
    }

    void add(Follow follow) {
        Follow before = latest.get(follow.member());
        if (before == null || before.chosenMillis() <= follow.chosenMillis()) {
            latest.put(follow.member(), follow);
        }
        if (isOwn(follow)) {
            own.put(follow.id(), follow);
        }
    }

    void set(Origin first) {
        origin.put(ONLY, first);
    }

    void assume(Members members) {
        assumed.put(ONLY, members);
    }
}
