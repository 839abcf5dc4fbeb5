package io.omerta.node.rent.shell;

import io.omerta.node.rent.VmLostException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.function.Consumer;

/**
 * The way to one VM for commands and transfers that somebody waits for. Each ends with a {@link VmLostException} when the VM is lost.
 *
 * @param say see {@link VmCall#begin}
 */
public record VmCalls(MachineLine line, Consumer<String> say) {
    /** Without a time limit. */
    public int use(MachineLine.Use use) throws IOException {
        return use(0, use);
    }

    /** @param limitSeconds see {@link VmCall#begin} */
    public int use(long limitSeconds, MachineLine.Use use) throws IOException {
        try (VmCall call = VmCall.begin(line.socket(), line.id(), limitSeconds, say)) {
            try {
                return line.use(use, call::onLoss);
            } catch (FileSystemException local) {
                throw local;
            } catch (IOException broken) {
                if (!Thread.currentThread().isInterrupted()) {
                    explain(call);
                }
                throw broken;
            }
        }
    }

    private static void explain(VmCall call) {
        try {
            call.explainBreak();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }
}
