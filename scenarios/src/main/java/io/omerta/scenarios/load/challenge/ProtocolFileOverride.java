package io.omerta.scenarios.load.challenge;

import io.omerta.scenarios.load.session.ProtocolChanges;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.text.Resolved;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a changed protocol file into an argument of {@code --set}. */
public final class ProtocolFileOverride {
    private static final Pattern HEADER = Pattern.compile("(?m)^\\h*transaction\\s+(0[0-5])\\s+version\\s+([23])\\b");

    /** The one file that the transactions import. */
    private static final String SHARED = "money.omt";

    private ProtocolFileOverride() {}

    /**
     * The override that makes honest nodes run the file.
     *
     * @throws InvalidInputException if it cannot be read, or is not a file of Omerta's protocol
     */
    public static String of(Path file) {
        Matcher header;
        try {
            header = HEADER.matcher(TextFile.read(file, "protocol file", ProtocolChanges.LONGEST_FILE)
                    .text());
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        boolean isTransaction = header.find();
        if (!isTransaction && !file.endsWith(SHARED)) {
            throw new InvalidInputException(file
                    + " is not a file of Omerta's protocol; it must declare one of the transactions 00 to 05 with \"version 2\" or \"version 3\", or be named "
                    + SHARED);
        }
        return "workload.changes+={transaction: \"" + (isTransaction ? header.group(1) + "@" + header.group(2) : "00@2")
                + "\", file: " + Resolved.quote(file.toAbsolutePath().toString()) + "}";
    }
}
