package io.omerta.node.compute;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Port: makes machines of one kind, and removes them. */
public interface Machines {
    /** A machine that runs. */
    interface Running {
        /** The key with which it signs, made in it. */
        PeerId key();

        /** The hash of what it was made of, which its provider signs; zeros if nothing was ordered. */
        default ByteString madeOf() {
            return ByteString.of(new byte[Hash.BYTES]);
        }

        /** Where the consumer reaches it, host and port. */
        String endpoint();

        /**
         * What it signs when it is asked, see {@link io.omerta.protocol.transaction.ComputeNatives#statement}; nothing if it
         * does not answer at once.
         */
        Optional<Signature> answer(Hash session, ByteString nonce);

        /** Lets it stand still, or run again; the same again changes nothing. May be called from any thread. */
        default void pause(boolean paused) {}

        /** Sets who is told, in one line, of a trouble that its provider can mend. */
        default void onTrouble(Consumer<String> action) {}

        /** Sets what is done when it ends by itself, at once if it has. May be called from any thread. */
        default void onEnd(Runnable action) {}
    }

    /**
     * Makes a machine. Everything that it leaves behind is in its folder or can be found by what is there.
     *
     * @param folder exists and is empty
     * @throws IOException if it does not come up; what there is of it is then to be removed
     */
    Running create(Hash session, Path folder) throws IOException;

    /** Lets {@link #create} of a machine fail soon: nobody wants it any more. May be called from any thread. */
    default void giveUp(Hash session) {}

    /**
     * Ends a machine and everything outside of its folder that belongs to it, also one that another process has made.
     *
     * @throws IOException if something of it is still there
     */
    void remove(Hash session, Path folder) throws IOException;
}
