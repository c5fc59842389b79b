package io.lograft.cli.apply;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/** Passes on a YAML file's events, until the file would be too large with its aliases written out. Throws {@link InvalidEntry}. */
final class BoundedParser implements Parser {
    static final int VALUES_MAX = 2_000_000;
    private static final int CHARACTERS_MAX = 128 << 20;

    /** An anchor has this size until its collection ends. */
    private static final Size OPEN = new Size(-1, -1);

    private record Size(long values, long characters) {}

    private record Start(@Nullable String anchor, Size before) {}

    private final String file;
    private final Parser parser;
    private final Map<String, Size> anchors = new HashMap<>();
    private final Deque<Start> open = new ArrayDeque<>();
    private long values;
    private long characters;

    BoundedParser(String file, Parser parser) {
        this.file = file;
        this.parser = parser;
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public Event getEvent() {
        Event event = parser.getEvent();
        if (event instanceof ScalarEvent scalar) {
            Size size = new Size(1, scalar.getValue().length());
            name(scalar.getAnchor(), size);
            add(size, event);
        } else if (event instanceof CollectionStartEvent start) {
            open.push(new Start(start.getAnchor(), new Size(values, characters)));
            name(start.getAnchor(), OPEN);
            add(new Size(1, 0), event);
        } else if (event instanceof CollectionEndEvent) {
            end(open.pop());
        } else if (event instanceof AliasEvent alias) {
            add(anchors.getOrDefault(alias.getAnchor(), new Size(1, 0)), event);
        }
        return event;
    }

    private void name(@Nullable String anchor, Size size) {
        if (anchor != null) {
            anchors.put(anchor, size);
        }
    }

    /** A value within the collection may have taken over its anchor. */
    private void end(Start start) {
        if (start.anchor() != null) {
            anchors.replace(
                    start.anchor(),
                    OPEN,
                    new Size(
                            values - start.before().values(),
                            characters - start.before().characters()));
        }
    }

    private void add(Size size, Event event) {
        if (size.equals(OPEN)) {
            throw new InvalidEntry(
                    YamlValue.where(file, event.getStartMark()),
                    "the alias names a value that contains it; name another anchor");
        }
        values += size.values();
        characters += size.characters();
        if (values > VALUES_MAX || characters > CHARACTERS_MAX) {
            throw new InvalidEntry(
                    YamlValue.where(file, event.getStartMark()),
                    "with its aliases written out, the file has more than "
                            + (values > VALUES_MAX ? VALUES_MAX + " values" : CHARACTERS_MAX + " characters")
                            + "; use fewer aliases, or split it");
        }
    }
}
