package io.omerta.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Arguments of a command line, to be given again with changes. */
final class ArgumentList {
    private ArgumentList() {}

    /**
     * The arguments without some options.
     *
     * @param valued options that take a value, which goes with them
     * @param flags options that take none
     */
    static List<String> without(List<String> arguments, Set<String> valued, Set<String> flags) {
        List<String> rest = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            int equals = argument.indexOf('=');
            if (valued.contains(argument)) {
                i++;
            } else if (!flags.contains(argument) && (equals < 0 || !valued.contains(argument.substring(0, equals)))) {
                rest.add(argument);
            }
        }
        return rest;
    }
}
