package io.lograft.schema.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Subschemas that all apply to one value, with their references and {@code allOf} resolved, and indexed by keyword and property. */
final class Members {
    private final Lookups lookups;
    private final Set<Node> all;
    private final Map<String, List<Node>> byKeyword = new HashMap<>();
    private @Nullable Properties properties;

    private record Properties(Map<String, List<Node>> listing, List<Node> wildcards, Set<String> required) {}

    Members(List<Node> schemas, Lookups lookups) {
        this.lookups = lookups;
        this.all = lookups.closure(schemas, Node::parts);
    }

    Set<Node> all() {
        return all;
    }

    List<Node> having(String keyword) {
        return byKeyword.computeIfAbsent(keyword, wanted -> {
            lookups.steps().takeSmall(all.size());
            return all.stream().filter(schema -> schema.has(wanted)).toList();
        });
    }

    Set<String> names() {
        return properties().listing.keySet();
    }

    Set<String> required() {
        return properties().required;
    }

    Stream<Node> property(String name) {
        return Stream.concat(
                        properties().listing.getOrDefault(name, List.of()).stream(), properties().wildcards.stream())
                .distinct()
                .flatMap(schema -> lookups.property(schema, name).stream());
    }

    private Properties properties() {
        if (properties == null) {
            Map<String, List<Node>> listing = new LinkedHashMap<>();
            Set<String> required = new LinkedHashSet<>();
            for (Node schema : all) {
                lookups.steps()
                        .takeSmall(4L * schema.get("properties").size()
                                + schema.get("required").size());
                schema.get("properties")
                        .fieldNames()
                        .forEachRemaining(name -> listing.computeIfAbsent(name, first -> new ArrayList<>(1))
                                .add(schema));
                required.addAll(schema.required());
            }
            properties = new Properties(
                    listing, all.stream().filter(Node::hasWildcard).toList(), required);
        }
        return properties;
    }
}
