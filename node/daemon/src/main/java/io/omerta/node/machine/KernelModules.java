package io.omerta.node.machine;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.compressors.zstandard.ZstdCompressorInputStream;
import org.tukaani.xz.XZInputStream;

/** The modules that a kernel has to load for some drivers. Releases differ in which are built in, need each other, and are packed. */
final class KernelModules {
    private static final Pattern FILE = Pattern.compile("(?:.*/)?([^/]+)\\.ko(\\.[a-z]+)?");

    /** Among the texts of a module's section ".modinfo". */
    private static final Pattern NEEDS = Pattern.compile("\0depends=([\\w,-]+)\0");

    private final PackageTree tree;

    private final Set<String> known = new HashSet<>();
    private final Map<String, byte[]> modules = new LinkedHashMap<>();

    private KernelModules(PackageTree tree) {
        this.tree = tree;
    }

    /** Gives the modules by name, each after those that it needs. */
    static Map<String, byte[]> of(List<String> drivers, PackageTree tree) throws IOException {
        KernelModules kernel = new KernelModules(tree);
        for (String builtIn : Files.readAllLines(tree.file("modules.builtin"))) {
            kernel.known.add(nameOf(builtIn));
        }
        for (String driver : drivers) {
            kernel.add(driver);
        }
        return kernel.modules;
    }

    /** Empty if the file is no module. To the kernel "-" and "_" are the same. */
    private static String nameOf(String file) {
        Matcher module = FILE.matcher(file);
        return module.matches() ? module.group(1).replace('-', '_') : "";
    }

    private void add(String wanted) throws IOException {
        String name = wanted.replace('-', '_');
        if (!known.add(name)) {
            return;
        }
        byte[] content = unpacked(tree.find(file -> nameOf(file).equals(name))
                .orElseThrow(() -> PackageTree.lacking("module " + name + " for their kernel")));
        Matcher needs = NEEDS.matcher(new String(content, StandardCharsets.ISO_8859_1));
        if (needs.find()) {
            for (String needed : needs.group(1).split(",", -1)) {
                add(needed);
            }
        }
        modules.put(name, content);
    }

    private static byte[] unpacked(Path module) throws IOException {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(module));
                InputStream content = module.toString().endsWith(".xz")
                        ? new XZInputStream(file)
                        : module.toString().endsWith(".zst") ? new ZstdCompressorInputStream(file) : file) {
            return content.readAllBytes();
        }
    }
}
