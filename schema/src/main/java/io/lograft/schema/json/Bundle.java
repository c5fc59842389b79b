package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SpecificationVersion;
import io.lograft.base.LograftException;
import io.lograft.schema.model.Source;
import io.lograft.schema.pattern.EcmaPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** A schema and its references, with the target of every {@code $ref}. Nothing is ever loaded from a URL or a file. Thread-safe. */
final class Bundle {
    private static final long BYTES_PER_CONTAINER = 500;
    private static final long BYTES_PER_MEMBER = 350;
    private static final long BYTES_PER_VALUE = 200;
    private static final long BYTES_PER_CHAR = 6;
    private static final long BYTES_PER_PATTERN_CHAR = 100;

    private final JsonNode root;
    private final long heapBytes;
    private final IdentityHashMap<JsonNode, JsonNode> targets = new IdentityHashMap<>();

    /** Of the root, of all targets, and of subschemas that name one. */
    private final IdentityHashMap<JsonNode, SpecificationVersion> drafts = new IdentityHashMap<>();

    private final Map<String, EcmaPattern> patterns = new ConcurrentHashMap<>();

    /** The documents that are in use, each parsed once. */
    private static final class Documents {
        final Map<Source, Document> parsed = new HashMap<>();
        final List<Document> all = new ArrayList<>();

        Document of(Source source) {
            return parsed.computeIfAbsent(source, unparsed -> {
                all.add(new Document(
                        source,
                        all.isEmpty()
                                ? SpecificationVersion.DRAFT_7
                                : all.get(0).draft(all.get(0).root()),
                        this::of));
                return all.get(all.size() - 1);
            });
        }
    }

    Bundle(Source source) {
        this(source, new Documents());
    }

    private Bundle(Source source, Documents documents) {
        Document first = documents.of(source);
        root = first.root();
        drafts.put(root, first.draft(root));
        Map<Document, Integer> resolved = new HashMap<>();
        List<Document> open = new ArrayList<>(List.of(first));
        while (!open.isEmpty()) {
            Document document = open.remove(open.size() - 1);
            for (int i = resolved.getOrDefault(document, 0);
                    i < document.referring().size();
                    i++) {
                ObjectNode node = document.referring().get(i);
                Document.Place target = document.target(node);
                targets.put(node, target.json);
                drafts.put(target.json, target.document.draft(target.json));
                open.add(target.document);
            }
            resolved.put(document, document.referring().size());
        }
        heapBytes = documents.all.stream()
                .mapToLong(document -> heapBytes(document.root(), ""))
                .sum();
    }

    static boolean resolvesAsBefore(Source source, Map<String, Source> referenced) {
        Documents documents = new Documents();
        Bundle bundle = new Bundle(source, documents);
        FormerResolver former = new FormerResolver(bundle.root);
        try {
            referenced.forEach(
                    (name, other) -> former.add(name, documents.of(other).root()));
            return former.agreesWith(bundle.targets);
        } catch (LograftException refused) {
            return false;
        }
    }

    /** With the validators and the patterns that are built from it when records are checked. */
    long heapBytes() {
        return heapBytes;
    }

    private static long heapBytes(JsonNode value, String key) {
        if (value.isValueNode() && !value.isBoolean()) {
            return BYTES_PER_VALUE
                    + (key.equals("pattern") ? BYTES_PER_PATTERN_CHAR : BYTES_PER_CHAR)
                            * value.asText().length();
        }
        long perNameChar = key.equals("patternProperties") ? BYTES_PER_PATTERN_CHAR : BYTES_PER_CHAR;
        return BYTES_PER_CONTAINER
                + (value.isArray()
                        ? value.valueStream()
                                .mapToLong(element -> heapBytes(element, ""))
                                .sum()
                        : value.propertyStream()
                                .mapToLong(member -> BYTES_PER_MEMBER
                                        + perNameChar * member.getKey().length()
                                        + heapBytes(member.getValue(), member.getKey()))
                                .sum());
    }

    Node root() {
        return new Node(root, this, SpecificationVersion.DRAFT_7);
    }

    /** A resource within another may name its own draft. */
    SpecificationVersion draft(JsonNode schema, SpecificationVersion enclosing) {
        SpecificationVersion known = drafts.get(schema);
        if (known != null) {
            return known;
        }
        return schema.has("$schema") && schema.has(enclosing == SpecificationVersion.DRAFT_4 ? "id" : "$id")
                ? Document.draftOf(schema).orElse(enclosing)
                : enclosing;
    }

    JsonNode target(JsonNode node) {
        return Objects.requireNonNull(targets.get(node));
    }

    boolean isTarget(JsonNode schema) {
        return drafts.containsKey(schema);
    }

    /** One of its own patterns. Throws {@code LograftException} if that is invalid. */
    EcmaPattern pattern(String source) {
        return patterns.computeIfAbsent(source, EcmaPattern::new);
    }
}
