package io.lograft.cli.common;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.Map;

/** The node's classes, which are reached by name, here and nowhere else: most commands never load them. */
public final class NodeClasses {
    private static final String MAIN = "io.lograft.server.Main";
    private static final String PREVIEW = "io.lograft.server.Preview";

    private NodeClasses() {}

    /** Becomes a node. It ends this process itself, with an exit code of its own. */
    public static void run(String... arguments) throws Exception {
        call(MAIN, "main", MethodType.methodType(void.class, String[].class), (Object) arguments);
    }

    /** As {@link #run}. The task runs when the node has stopped, before the process ends. */
    public static void runThen(String[] arguments, Runnable afterStop) throws Exception {
        call(MAIN, "runThen", MethodType.methodType(void.class, String[].class, Runnable.class), arguments, afterStop);
    }

    /** What a node would do with this file; the exception's message names every mistake in it. */
    @SuppressWarnings("unchecked")
    public static Map<String, String> preview(Path file) throws Exception {
        return (Map<String, String>) call(PREVIEW, "of", MethodType.methodType(Map.class, Path.class), file);
    }

    private static Object call(String type, String method, MethodType signature, Object... arguments) throws Exception {
        MethodHandle handle = MethodHandles.publicLookup().findStatic(Class.forName(type), method, signature);
        try {
            return handle.invokeWithArguments(arguments);
        } catch (Exception | Error failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
