package io.omerta.sim.network.world;

import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.List;

/** What the owners of simulated nodes order of a rental. */
public final class RentalCommands {
    public static final String METERING = "01@2";

    private RentalCommands() {}

    /** @param number of the session among those of the run */
    public static ByteString salt(long number) {
        return ByteString.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** The consumer asks for a VM, at no more than a rate and until no later than a time of its clock. */
    public static SessionCommand.Trigger lock(
            Hash session,
            ByteString salt,
            PeerId provider,
            long micros,
            long rateMicros,
            long untilMillis,
            List<PeerId> meters) {
        return new SessionCommand.Trigger(
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                List.of(
                        salt,
                        provider,
                        new Value.Int(micros),
                        new Value.Int(rateMicros),
                        new Value.Timestamp(untilMillis),
                        ValueList.of(meters)));
    }

    /** The provider's VM is up. */
    public static SessionCommand.Trigger ready(Hash session, PeerId vm) {
        return new SessionCommand.Trigger(
                new SessionKey(METERING, session, "Provider"),
                "ready",
                List.of(vm, ByteString.of(new byte[Hash.BYTES]), new Text("198.51.100.1:51820")));
    }

    /** The consumer needs its VM no more. */
    public static SessionCommand.Trigger release(Hash session) {
        return stop(session, "Consumer", "DONE");
    }

    /** The provider's VM is gone. */
    public static SessionCommand.Trigger died(Hash session) {
        return stop(session, "Provider", "MACHINE_DIED");
    }

    private static SessionCommand.Trigger stop(Hash session, String role, String reason) {
        return new SessionCommand.Trigger(
                new SessionKey(METERING, session, role), "stop", List.of(new Value.EnumMember(reason)));
    }
}
