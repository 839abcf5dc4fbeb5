package io.omerta.node.market;

import io.omerta.node.api.NodeRequests;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;

/** Pauses and resumes the offer of a running or stopped node. Both throw {@link NodeRefusedException} if nothing has changed. */
public record OfferSwitch(NodeFolder folder) {
    public void pause() {
        set(true);
    }

    /** Also cancels a drain. */
    public void resume() {
        set(false);
        try {
            DeskClient.ask(folder.machineSocket(), new NodeRequests.Drain(false));
        } catch (IOException | RentException stopped) {
            // A drain does not outlast its node.
        }
    }

    private void set(boolean paused) {
        try {
            new OfferPause(folder.root()).set(paused);
        } catch (IOException e) {
            throw new NodeRefusedException("the offer is unchanged: " + FileTrouble.describe(e), e);
        }
    }
}
