package io.lograft.torture.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;

/** Loads everything of ours a second time, with the classes of a canary in the place of the real ones. */
final class CanaryLoader extends ClassLoader {
    private static final String OURS = "io.lograft.";

    private final Map<String, byte[]> planted;

    /** @param planted bytes of classes by their binary names */
    CanaryLoader(Map<String, byte[]> planted) {
        super(CanaryLoader.class.getClassLoader());
        this.planted = planted;
    }

    /** Runs {@code torture/sim} with these arguments on the planted classes; its exit code. */
    int run(String[] args, PrintWriter out, PrintWriter err) {
        try {
            return (int) loadClass(SimMain.class.getName())
                    .getMethod("runPlanted", String[].class, PrintWriter.class, PrintWriter.class)
                    .invoke(null, args, out, err);
        } catch (InvocationTargetException failed) {
            throw new IllegalStateException("the simulation failed", failed.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = planted.containsKey(name) ? planted.get(name) : read(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] read(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
