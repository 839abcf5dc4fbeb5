package io.omerta.node.login;

import io.omerta.node.shell.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of file by which desktops run a command at login. */
enum LoginFormat {
    /** The Desktop Application Autostart Specification. It works without systemd too. */
    XDG {
        @Override
        String fileName(String id) {
            return "omerta-" + id + ".desktop";
        }

        /** The shell is named because a desktop takes no program whose path has "=" or "%". */
        @Override
        String text(String id, Path launcher, List<String> arguments) {
            return """
                    [Desktop Entry]
                    Type=Application
                    Name=Omerta node
                    Comment=Starts your node in the background
                    Icon=omerta
                    Terminal=false
                    TryExec=%s
                    Exec=/bin/sh -c %s
                    """.formatted(escaped(launcher.toString()), quoted(script(id, launcher, arguments)));
        }

        @Override
        boolean isDisabled(String text) {
            return DISABLED.matcher(text).find();
        }
    },

    /** launchd.plist(5). The node outlives the command that starts it, hence AbandonProcessGroup. */
    LAUNCH_AGENT {
        @Override
        String fileName(String id) {
            return "io.omerta.node." + id + ".plist";
        }

        @Override
        String text(String id, Path launcher, List<String> arguments) {
            return """
                    <?xml version="1.0" encoding="UTF-8"?>
                    <plist version="1.0"><dict>
                    <key>Label</key><string>io.omerta.node.%s</string>
                    <key>ProgramArguments</key><array>%s%s</array>
                    <key>EnvironmentVariables</key><dict><key>PATH</key>
                    <string>/opt/homebrew/bin:/usr/local/bin:/usr/bin:/bin</string></dict>
                    <key>RunAtLoad</key><true/>
                    <key>AbandonProcessGroup</key><true/>
                    </dict></plist>
                    """.formatted(
                            id,
                            element(launcher.toString()),
                            Stream.concat(arguments.stream(), Stream.of(DETACH))
                                    .map(LoginFormat::element)
                                    .collect(Collectors.joining()));
        }

        @Override
        boolean isDisabled(String text) {
            return false;
        }
    };

    private static final String DETACH = "--detach";

    /**
     * A desktop gives the programs of a session 5 s at a logout, which is less than the notice for VMs. As in omerta.service, only the node
     * gets SIGTERM. Variables are passed by name, so that no value shows in the process list.
     */
    private static final String IN_OWN_UNIT = "systemd-run --user --quiet --collect --unit=omerta-%s"
            + " --property=KillMode=mixed --property=TimeoutStopSec=90 --property=SuccessExitStatus=143"
            + " $(env | sed -n 's/^\\([A-Za-z_][A-Za-z0-9_]*\\)=.*/--setenv=\\1/p')";

    /** What a desktop's own settings write to turn an entry off. */
    private static final Pattern DISABLED =
            Pattern.compile("(?m)^(Hidden *= *true|X-GNOME-Autostart-enabled *= *false)");

    abstract String fileName(String id);

    /** @param arguments of the command that runs the node in the foreground */
    abstract String text(String id, Path launcher, List<String> arguments);

    abstract boolean isDisabled(String text);

    /** Whether a file runs a launcher. */
    boolean runs(String text, Path launcher) {
        return text.contains(
                this == XDG ? "\nTryExec=" + escaped(launcher.toString()) + "\n" : element(launcher.toString()));
    }

    /** Without a user's systemd, the node detaches itself. systemd expands variables in a command, and reads $$ as $. */
    private static String script(String id, Path launcher, List<String> arguments) {
        String command = Stream.concat(Stream.of("/bin/sh", launcher.toString()), arguments.stream())
                .map(ShellWord::quoted)
                .collect(Collectors.joining(" "));
        return IN_OWN_UNIT.formatted(id) + " " + command.replace("$", "$$") + " || exec " + command + " " + DETACH;
    }

    /** One argument of Exec. A desktop undoes the escapes of all values first, and then the quoting. */
    private static String quoted(String word) {
        return escaped('"' + word.replaceAll("[\"`$\\\\]", "\\\\$0").replace("%", "%%") + '"');
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
    }

    private static String element(String word) {
        return "<string>" + word.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</string>";
    }
}
