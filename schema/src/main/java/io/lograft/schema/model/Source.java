package io.lograft.schema.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A schema's text, and the schemas that its references name. One that several others reference is one instance. */
public final class Source {
    private final String text;
    private final Map<String, Source> references;

    public Source(String text, Map<String, Source> references) {
        // Editors on Windows begin a file with a byte order mark.
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.references = Collections.unmodifiableMap(references);
    }

    public String text() {
        return text;
    }

    public Map<String, Source> references() {
        return references;
    }

    /** Its references, then theirs, and so on. Of two with one name, the first counts for this schema. */
    public List<Map.Entry<String, Source>> nearestFirst() {
        List<Map.Entry<String, Source>> all = new ArrayList<>(references.entrySet());
        Set<Map.Entry<String, Source>> listed = new HashSet<>(all);
        Set<Source> visited = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            Source next = all.get(i).getValue();
            if (visited.add(next)) {
                next.references.entrySet().stream().filter(listed::add).forEach(all::add);
            }
        }
        return all;
    }
}
