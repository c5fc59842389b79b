package io.lograft.sql.engine;

import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Functions;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.functions.UserDefinedFunction;
import org.apache.flink.table.module.CoreModule;
import org.apache.flink.table.module.Module;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The functions in the operator's jars, as of the server's start. Stored plans refer to them by name. Thread-safe. */
final class UserFunctions implements Module {
    private static final Logger LOG = LogManager.getLogger(UserFunctions.class);

    private final List<Path> jars;
    private final ClassLoader loader;
    private final Map<String, Constructor<? extends UserDefinedFunction>> functions = new TreeMap<>();

    UserFunctions(Optional<Path> directory) throws IOException {
        try (Stream<Path> files = directory.isEmpty() ? Stream.empty() : Files.list(directory.get())) {
            jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        ClassLoader own = UserFunctions.class.getClassLoader();
        loader = jars.isEmpty() ? own : new URLClassLoader(urls.toArray(URL[]::new), own);
        for (Path jar : jars) {
            scan(jar);
        }
    }

    private void scan(Path jar) throws IOException {
        List<String> entries;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            entries = zip.stream().map(ZipEntry::getName).toList();
        } catch (IOException damaged) {
            throw new IOException("cannot read " + jar + ": " + damaged.getMessage() + "; replace it, or remove it");
        }
        int before = functions.size();
        String problem = "";
        for (String entry : entries) {
            // A hyphen marks META-INF and module-info.
            if (entry.endsWith(".class") && !entry.contains("-")) {
                String name = entry.substring(0, entry.lastIndexOf('.')).replace('/', '.');
                try {
                    add(Class.forName(name, false, loader));
                } catch (ClassNotFoundException | LinkageError unusable) {
                    // Libraries have classes for optional dependencies.
                    problem = "; the last class that could not be loaded is " + name + ": " + unusable;
                }
            }
        }
        LOG.info("{} has {} functions{}", jar, functions.size() - before, problem);
    }

    private void add(Class<?> type) throws IOException {
        // Flink's own classes come from the server, also if a jar includes them.
        if (!UserDefinedFunction.class.isAssignableFrom(type)
                || !loader.equals(type.getClassLoader())
                || !Modifier.isPublic(type.getModifiers())
                || Modifier.isAbstract(type.getModifiers())) {
            return;
        }
        String name = type.getSimpleName()
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_")
                .toUpperCase(Locale.ROOT);
        if (functions.containsKey(name)
                || Functions.names(List.of()).contains(name)
                || new KsqlModule(true).getFunctionDefinition(name).isPresent()
                || CoreModule.INSTANCE.getFunctionDefinition(name).isPresent()) {
            throw new IOException("the class " + type.getName() + " in functions.dir would be the function " + name
                    + ", which exists; rename it, or remove its jar");
        }
        try {
            functions.put(name, type.asSubclass(UserDefinedFunction.class).getConstructor());
        } catch (NoSuchMethodException parameterized) {
            LOG.warn("{} is no function, because it has no public constructor without arguments", type.getName());
        }
    }

    List<String> jarUrls() {
        return jars.stream().map(jar -> jar.toUri().toString()).toList();
    }

    /** Has the server's classes and the jars'. */
    ClassLoader loader() {
        return loader;
    }

    @Override
    public Set<String> listFunctions() {
        return functions.keySet();
    }

    @Override
    public Optional<FunctionDefinition> getFunctionDefinition(String name) {
        return Optional.ofNullable(functions.get(name.toUpperCase(Locale.ROOT))).map(constructor -> {
            try {
                return constructor.newInstance();
            } catch (ReflectiveOperationException | LinkageError failure) {
                throw new SqlError("cannot create the function " + name + ": " + FlinkErrors.cause(failure)
                        + "; ask an administrator to check its jar");
            }
        });
    }
}
