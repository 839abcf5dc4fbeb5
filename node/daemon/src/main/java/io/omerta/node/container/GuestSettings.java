package io.omerta.node.container;

import static io.omerta.node.shell.ShellWord.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns Env, User and WorkingDir into the shell fragment that the guest's scripts {@code init} and {@code enter} read. */
final class GuestSettings {
    static final String FILE = ".omerta-image";

    private static final String NUMBER = "[0-9]{1,10}";
    private static final int NAME = 0;
    private static final int ID = 2;
    private static final int GROUP = 3;
    private static final int HOME = 5;

    private GuestSettings() {}

    /** Resolves the user now, so that an unknown one is reported before a VM is rented. */
    static String script(JsonNode config, String passwd, String groups) throws IOException {
        String[] user = config.path("User").asText("").split(":", 2);
        String name = user[0].isEmpty() || user[0].equals("root") ? "0" : user[0];
        String group = user.length > 1 ? user[1] : "";
        List<String> account = find(passwd, "/etc/passwd", name, HOME)
                .orElse(
                        name.equals("0")
                                ? List.of("root", "x", "0", "0", "", "/root")
                                : List.of("user" + name, "x", name, "0", "", "/"));
        String gid = group.isEmpty()
                ? account.get(GROUP)
                : find(groups, "/etc/group", group, ID).map(row -> row.get(ID)).orElse(group);
        String workdir = config.path("WorkingDir").asText("").replaceFirst("^/?", "/");

        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        environment.put("HOME", account.get(HOME).isEmpty() ? "/" : account.get(HOME));
        environment.put("USER", account.get(NAME));
        environment.put("LOGNAME", account.get(NAME));
        for (String variable : ContainerImage.words(config.path("Env"))) {
            int sign = variable.indexOf('=');
            if (sign > 0) {
                environment.put(variable.substring(0, sign), variable.substring(sign + 1));
            }
        }
        environment.merge("PATH", ":/.omerta/bin", String::concat);
        environment.put("OMERTA_WORKDIR", workdir);

        StringBuilder script = new StringBuilder();
        new TreeMap<>(Map.of(
                        "user",
                        account.get(NAME),
                        "uid",
                        account.get(ID),
                        "gid",
                        gid,
                        "group",
                        group,
                        "home",
                        account.get(HOME),
                        "workdir",
                        workdir))
                .forEach((key, value) -> script.append(key + "=" + quoted(value) + "\n"));
        script.append("set --");
        environment.forEach((key, value) -> script.append(' ').append(quoted(key + "=" + value)));
        return script.append(" \"$@\"\n").toString();
    }

    /** The row for a name or number. Only a number may have none. */
    private static Optional<List<String>> find(String table, String file, String key, int lastColumn)
            throws IOException {
        boolean numeric = key.matches(NUMBER);
        Optional<List<String>> found = table.lines()
                .map(line -> List.of(line.split(":", -1)))
                .filter(row ->
                        row.size() > lastColumn && row.get(numeric ? ID : NAME).equals(key))
                .findFirst();
        if (found.isEmpty() && !numeric) {
            throw new IOException("its User names \"" + key + "\", which is not in its " + file
                    + "; correct the image, or add or pull it with --ignore-config");
        }
        return found;
    }
}
