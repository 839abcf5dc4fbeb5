package io.omerta.scenarios.load.plugin;

import io.omerta.scenarios.model.InvalidInputException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Loads only classes that a run records. A manifest can also name the folder around its jar, which is not recorded. */
public final class PluginLoader extends URLClassLoader {
    private final List<Path> recorded;

    /** @param recorded the jars and folders of the plug-ins and of the libraries that they name */
    public PluginLoader(List<URL> plugins, List<Path> recorded) {
        super(plugins.toArray(URL[]::new), PluginLoader.class.getClassLoader());
        this.recorded = List.copyOf(recorded);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        URL found = findResource(file);
        if (found != null
                && found.getProtocol().equals("file")
                && recorded.stream().noneMatch(folder -> Files.isRegularFile(folder.resolve(file)))) {
            throw new InvalidInputException("the class " + name + " is at " + found.getPath()
                    + ", where a run cannot record it; put it into the plug-in's jar");
        }
        return super.findClass(name);
    }
}
