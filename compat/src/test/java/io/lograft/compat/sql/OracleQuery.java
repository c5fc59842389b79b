package io.lograft.compat.sql;

import io.lograft.compat.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An entry of queries.sql, whose first paragraph explains the marks. */
record OracleQuery(String name, Set<String> marks, String sql, String postgres) {
    static List<OracleQuery> all() throws IOException {
        String file = Files.readString(Programs.ROOT.resolve("compat/src/test/resources/sql/queries.sql"));
        return Stream.of(file.split("\n\n", -1)).skip(1).map(OracleQuery::parse).toList();
    }

    private static OracleQuery parse(String entry) {
        String[] headingAndBody = entry.split("\n", 2);
        String[] nameAndMarks = headingAndBody[0].substring("-- ".length()).split(": ", 2);
        String[] texts = headingAndBody[1].split("\n-- postgres\n", 2);
        return new OracleQuery(
                nameAndMarks[0],
                nameAndMarks.length == 1 ? Set.of() : Set.of(nameAndMarks[1].split(" ", -1)),
                texts[0].strip(),
                texts[texts.length - 1].strip());
    }

    boolean isPersistent() {
        return marks.contains("stream") || marks.contains("table");
    }

    /** The name of its stored result. */
    String sink() {
        return name.replaceAll("\\W+", "_");
    }

    String settings() {
        return marks.contains("current") ? "SET 'sql.join.rows' = 'current'; " : "";
    }

    String create() {
        return settings() + "CREATE " + (marks.contains("table") ? "TABLE " : "STREAM ") + sink() + " AS " + sql
                + " EMIT CHANGES";
    }
}
