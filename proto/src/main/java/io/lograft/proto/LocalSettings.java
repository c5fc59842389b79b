package io.lograft.proto;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The settings that a mirror topic does not take from its source: durability and placement are each cluster's own. Pure. */
@NullMarked
public final class LocalSettings {
    private static final Pattern NAMES = Pattern.compile(
            "min\\.insync\\.replicas|unclean\\..*|flush.*|remote\\..*|local\\.retention\\..*|.*\\.throttled\\.replicas");

    private LocalSettings() {}

    public static boolean has(String name) {
        return NAMES.matcher(name).matches();
    }
}
