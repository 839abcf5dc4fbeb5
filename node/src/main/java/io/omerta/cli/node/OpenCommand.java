package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.process.DesktopNotice;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Opens the owner's page. It ends soon, whatever becomes of the page. */
@Command(
        name = "open",
        description =
                "Open your node's page in a browser, to lend this computer. Starts the node, or offers to create or join a network.",
        sortOptions = false)
public final class OpenCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(
            arity = "0..*",
            paramLabel = "INVITE",
            description =
                    "An invite to show on the page. It is used only after a click. With -, it is read from standard input.")
    private List<String> invite = new ArrayList<>();

    @Option(
            names = "--print",
            description = "Print the page's address, as without a desktop. Whoever has it controls the node.")
    private boolean prints;

    @Mixin
    private NodeIdentityOptions node;

    public OpenCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            return open().code();
        } catch (RuntimeException e) {
            DesktopNotice.show(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private CliExit open() throws InterruptedException {
        NodeFolder folder = node.folder();
        char[] passphrase = node.newPassphrase();
        PageStart.Outcome outcome =
                new PageStart(folder).start(passphrase, step -> terminal.err().println(step + "..."));
        boolean leavesInvite = !invite.isEmpty() && outcome.stage() != PageStart.Stage.NEW;
        if (leavesInvite) {
            terminal.err()
                    .println("warning: the invite is not used, because " + folder.root()
                            + " has a node already; for a second network, add --data DIR");
        }
        if (outcome.stage() == PageStart.Stage.FAILED) {
            terminal.err().println("error: the node does not start: " + outcome.text());
        }
        try {
            show(
                    outcome.stage() == PageStart.Stage.RUNNING
                            ? outcome
                            : SetupProcess.start(
                                    folder,
                                    outcome,
                                    leavesInvite ? "" : InviteArgument.text(invite, terminal),
                                    passphrase),
                    leavesInvite ? "&invite=unused" : "");
        } catch (IOException e) {
            throw new InvalidInputException("cannot serve the setup page: " + FileTrouble.describe(e), e);
        }
        return outcome.stage() == PageStart.Stage.FAILED ? CliExit.INVALID_INPUT : CliExit.HELD;
    }

    /** With a desktop, standard output may be the session's log, so the secret is not printed. */
    private void show(PageStart.Outcome page, String suffix) throws InterruptedException {
        Optional<Browser> browser =
                prints ? Optional.empty() : Browser.of(System.getProperty("os.name"), System.getenv());
        if (browser.isEmpty()) {
            int port = URI.create(page.text()).getPort();
            terminal.out().println(page.text() + suffix);
            terminal.err()
                    .println(
                            "Open this address in a browser, and keep it secret. From another computer, first run: ssh -L "
                                    + port + ":127.0.0.1:" + port + " THIS-COMPUTER");
            return;
        }
        try {
            browser.get().open(page.once() + suffix);
            terminal.out().println("opened in your browser; if nothing appears, run \"omerta open --print\"");
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot open a browser: " + FileTrouble.describe(e)
                            + "; run \"omerta open --print\" for the page's address",
                    e);
        }
    }
}
