package io.lograft.cli.apply;

import io.lograft.base.Alike;
import io.lograft.base.text.Quantity;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** A value in a YAML file, with its line. Scalars stay text, so that {@code no} or {@code 010} can be a name. Throws {@link InvalidEntry}. */
final class YamlValue {
    private static final int MERGE_DEPTH_MAX = 8;

    private final String file;
    private final String name;
    private final Node node;

    private YamlValue(String file, String name, Node node) {
        this.file = file;
        this.name = name;
        this.node = node;
        if (!node.getTag().startsWith(Tag.PREFIX) || node.getTag().equals(Tag.BINARY)) {
            throw invalid(
                    "the tag " + Values.shown(node.getTag().getValue()) + " is not supported; write the value itself");
        }
    }

    /** The file's documents that are not empty. */
    static List<YamlValue> documents(TextFile file) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        // What counts is their size, which the parser bounds.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        List<YamlValue> documents = new ArrayList<>();
        StreamReader reader = reader(file);
        try {
            Parser parser = new BoundedParser(file.name(), new ParserImpl(reader, options));
            for (Composer composer = new Composer(parser, new Resolver(), options); composer.checkNode(); ) {
                Node node = composer.getNode();
                if (!node.getTag().equals(Tag.NULL)) {
                    documents.add(new YamlValue(file.name(), "the file", node));
                }
            }
        } catch (MarkedYAMLException malformed) {
            throw new InvalidEntry(where(file.name(), malformed.getProblemMark()), explain(malformed));
        } catch (ReaderException unprintable) {
            int at = Math.max(0, file.text().indexOf(unprintable.getCodePoint()));
            long line =
                    file.text().substring(0, at).chars().filter(c -> c == '\n').count() + 1;
            throw new InvalidEntry(
                    file.name() + ", line " + line,
                    "YAML does not allow the character U+%04X; remove it".formatted(unprintable.getCodePoint()));
        } catch (NumberFormatException overflow) {
            throw new InvalidEntry(
                    where(file.name(), reader.getMark()),
                    "an escape is not a Unicode character; correct it, or use single quotes");
        } catch (IllegalArgumentException | YAMLException malformed) {
            throw new InvalidEntry(file.name(), "this is not valid YAML: " + malformed.getMessage());
        }
        return documents;
    }

    /** SnakeYAML takes quadratic time for the length of one token. */
    private static StreamReader reader(TextFile file) {
        return new StreamReader(file.text()) {
            @Override
            public int peek(int index) {
                if (index > Limits.SCHEMA_BYTES_MAX) {
                    throw new InvalidEntry(
                            where(file.name(), getMark()),
                            "a value or comment has more than " + Limits.SCHEMA_BYTES_MAX
                                    + " characters in one line; shorten it");
                }
                return super.peek(index);
            }
        };
    }

    private static String explain(MarkedYAMLException malformed) {
        String context = Objects.requireNonNullElse(malformed.getContext(), "");
        if (context.contains("alias") || malformed.getProblem().contains("alias")) {
            return "a value that begins with * needs quotes, as in '*', unless it names an anchor above";
        }
        Mark start = malformed.getContextMark();
        boolean earlier =
                start != null && start.getLine() < malformed.getProblemMark().getLine();
        return "this is not valid YAML: " + malformed.getProblem()
                + (earlier ? " (" + context + " from line " + (start.getLine() + 1) + ")" : "")
                + "; check the indentation and quotes";
    }

    static String where(String file, Mark mark) {
        return file + ", line " + (mark.getLine() + 1);
    }

    /** The file and line. */
    String where() {
        return where(file, node.getStartMark());
    }

    InvalidEntry invalid(String problem) {
        return new InvalidEntry(where(), problem);
    }

    /** An error that shows this scalar, continuing "NAME 'VALUE' ...". */
    InvalidEntry refused(String problem) {
        return invalid(name + " " + Values.shown(text()) + " " + problem);
    }

    /** Empty only if it is written as {@code ""}. */
    String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw invalid(name + " is a list or a mapping; give one value");
        }
        if (node.getTag().equals(Tag.NULL)) {
            throw invalid(name + " has no value; give one, or remove the line");
        }
        return scalar.isPlain() ? Values.strip(scalar.getValue()) : scalar.getValue();
    }

    String name() {
        String text = text();
        if (text.isEmpty()) {
            throw invalid(name + " is empty; give a name");
        }
        if (text.matches("[“‘].*[”’]") && node instanceof ScalarNode scalar && scalar.isPlain()) {
            throw refused("has typographic quotes; use straight ones");
        }
        return text;
    }

    boolean bool() {
        return switch (Values.keyword(text())) {
            case "true", "yes" -> true;
            case "false", "no" -> false;
            default -> throw refused("is neither true nor false");
        };
    }

    /** False for an absent key. */
    static boolean isTrue(@Nullable YamlValue value) {
        return value != null && value.bool();
    }

    int positive() {
        long number = Quantity.COUNT.tryParse(text()).orElse(0);
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw refused("is not a whole number of 1 or more; correct it, or leave it out for the cluster's default");
        }
        return (int) number;
    }

    List<YamlValue> list() {
        if (!(node instanceof SequenceNode sequence)) {
            throw invalid(name + " is not a list; begin each entry with '- ', or write [] for none");
        }
        return sequence.getValue().stream()
                .map(item -> new YamlValue(file, name, item))
                .toList();
    }

    /** A list that is not empty, or a single value. */
    List<YamlValue> oneOrMore() {
        List<YamlValue> values = node instanceof SequenceNode ? list() : List.of(this);
        if (values.isEmpty()) {
            throw invalid(name + " is an empty list; give at least one value");
        }
        return values;
    }

    /** A list's values joined with commas, as in Kafka's settings. */
    String joined() {
        return node instanceof SequenceNode
                ? list().stream().map(YamlValue::text).collect(Collectors.joining(","))
                : text();
    }

    /** A mapping that has only these keys, and any that begin with {@code x-} to hold anchors. */
    Map<String, YamlValue> fields(Collection<String> known) {
        return fields(
                key -> {
                    if (!known.contains(key.text()) && !key.text().startsWith("x-")) {
                        List<String> alike = Alike.to(key.text(), known);
                        throw key.invalid("unknown key " + Values.shown(key.text())
                                + (alike.isEmpty()
                                        ? "; use " + String.join(", ", known)
                                        : "; did you mean " + Alike.listed(alike) + "?"));
                    }
                },
                0);
    }

    /** One of this mapping's fields. */
    YamlValue required(Map<String, YamlValue> fields, String key) {
        YamlValue value = fields.get(key);
        if (value == null) {
            throw invalid("the entry has no " + key + "; add it");
        }
        return value;
    }

    /** A mapping with any keys. */
    Map<String, YamlValue> fields() {
        return fields(key -> {}, 0);
    }

    private Map<String, YamlValue> fields(Consumer<YamlValue> checkKey, int mergeDepth) {
        if (!(node instanceof MappingNode mapping)) {
            throw invalid("expected 'key: value' lines in " + name
                    + "; check the indentation, and the space after each colon");
        }
        if (mergeDepth > MERGE_DEPTH_MAX) {
            throw invalid("'<<' merges more than " + MERGE_DEPTH_MAX + " mappings deep; write the values out");
        }
        Map<String, YamlValue> own = new LinkedHashMap<>();
        Map<String, YamlValue> merged = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            YamlValue key = new YamlValue(file, "a key", tuple.getKeyNode());
            YamlValue value = new YamlValue(file, key.text(), tuple.getValueNode());
            if (key.node.getTag().equals(Tag.MERGE)) {
                value.oneOrMore()
                        .forEach(source ->
                                source.fields(checkKey, mergeDepth + 1).forEach(merged::putIfAbsent));
                continue;
            }
            checkKey.accept(key);
            if (own.put(key.text(), value) != null) {
                throw key.invalid("the key " + Values.shown(key.text())
                        + " is repeated; remove one, or begin a new entry with '- '");
            }
        }
        merged.forEach(own::putIfAbsent);
        return own;
    }
}
