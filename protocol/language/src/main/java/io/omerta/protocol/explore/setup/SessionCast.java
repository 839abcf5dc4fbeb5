package io.omerta.protocol.explore.setup;

import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members of the session that is explored, and the usual value of each type. */
record SessionCast(Session session, Domains domains) implements Cast {
    @Override
    public @Nullable PeerId member(String name) {
        Member member = session.member(name);
        return member == null ? null : member.peer();
    }

    @Override
    public List<String> members() {
        return session.members().stream().map(Member::name).toList();
    }

    @Override
    public @Nullable List<PeerId> role(String name) {
        return session.roles().contains(name)
                ? session.members(name).stream().map(Member::peer).toList()
                : null;
    }

    @Override
    public Value usual(String name, Type type) {
        return domains.of(name, type).get(0);
    }
}
