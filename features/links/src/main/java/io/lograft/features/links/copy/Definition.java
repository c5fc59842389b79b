package io.lograft.features.links.copy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.ClusterLink;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads what a client has said about a link. Mistakes are thrown as {@link LograftException}. */
final class Definition {
    private static final int TEXT_LENGTH_MAX = 10_000;
    private static final int EXPANDED_LENGTH_MAX = 1_000_000;
    private static final int PROPERTIES_LENGTH_MAX = 1 << 20;

    private Definition() {}

    /** Checks everything but the name. Nothing is sent before the first request. */
    static Source open(LocalCluster cluster, ClusterLink link, Map<String, String> properties) {
        var unused = topics(link.getTopics());
        if (link.getRateBytes() < 0) {
            throw invalid("the rate is " + link.getRateBytes() + "; give bytes per second, or 0 for no limit");
        }
        if (link.getSchemas() && !properties.containsKey(SchemaCopy.URL)) {
            throw invalid("copying schemas needs " + SchemaCopy.URL + " in the source's configuration");
        }
        if (properties.values().stream().mapToLong(String::length).sum() > PROPERTIES_LENGTH_MAX) {
            throw invalid("the source's configuration exceeds " + PROPERTIES_LENGTH_MAX
                    + " characters; leave out unneeded certificates");
        }
        List<Address> bootstrap;
        try {
            bootstrap = Stream.of(bounded(link.getBootstrapServers()).split(","))
                    .map(String::strip)
                    .map(Address::parse)
                    .toList();
        } catch (IllegalArgumentException malformed) {
            bootstrap = List.of();
        }
        if (bootstrap.isEmpty()) {
            throw invalid("the source is " + Values.shown(link.getBootstrapServers())
                    + "; write HOST:PORT, or several with commas between them");
        }
        Map<String, String> client = new TreeMap<>(properties);
        client.keySet().removeAll(Set.of(SchemaCopy.URL, SchemaCopy.LOGIN, SchemaCopy.TRUSTED));
        return new CheckedSource(cluster.node().sources().open(bootstrap, client), cluster.loop());
    }

    /** The empty pattern matches every name. */
    static Predicate<String> topics(String pattern) {
        if (PatternSize.of(bounded(pattern)) > EXPANDED_LENGTH_MAX) {
            throw tooComplex(pattern);
        }
        try {
            Pattern compiled = withinStack(pattern, () -> Pattern.compile(pattern.isEmpty() ? ".*" : pattern));
            return name -> withinStack(pattern, () -> compiled.matches(name));
        } catch (PatternSyntaxException malformed) {
            throw invalid("the topics' pattern " + Values.shown(pattern) + " is invalid (" + malformed.getDescription()
                    + "); use RE2 syntax, such as orders.*|payments");
        }
    }

    /** The library compiles and matches recursively, and has no limit of its own. */
    private static <T> T withinStack(String pattern, Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError tooDeep) {
            throw tooComplex(pattern);
        }
    }

    private static LograftException tooComplex(String pattern) {
        return invalid("the topics' pattern " + Values.shown(pattern)
                + " nests or repeats too much; simplify it, and use * or + instead of counts");
    }

    private static String bounded(String text) {
        if (text.length() > TEXT_LENGTH_MAX) {
            throw invalid(Values.shown(text) + " is longer than " + TEXT_LENGTH_MAX + " characters; shorten it");
        }
        return text;
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_CONFIG, message);
    }
}
