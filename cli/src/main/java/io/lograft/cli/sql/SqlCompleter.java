package io.lograft.cli.sql;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.Terminal;
import io.lograft.service.sql.SqlClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Completes keywords, the names of topics, streams and tables, and the columns of those that the statement names. */
record SqlCompleter(SqlClient client) implements Completer {
    private static final List<String> KEYWORDS = List.of("""
        ADVANCE AND AS AVG BEGINNING BETWEEN BIGINT BOOLEAN BY CASE CAST CHANGES COLLECT_LIST CONNECTOR CONNECTORS COUNT CREATE DAYS DELETE
        DESC DESCRIBE DISTINCT DOUBLE DROP EARLIEST_BY_OFFSET EMIT EXPLAIN EXTENDED FINAL FROM FULL FUNCTIONS GRACE GROUP HAVING HOPPING
        HOURS INSERT INT INTO JOIN KAFKA_TOPIC KEY LATEST_BY_OFFSET LEFT LIKE LIMIT MINUTES NULL ON ORDER PARTITION PARTITIONS PERIOD
        PRIMARY PRINT PROPERTIES QUERIES ROWKEY ROWOFFSET ROWPARTITION ROWTIME SECONDS SELECT SESSION SET SHOW SINK SIZE SOURCE STREAM
        STREAMS STRING STRUCT SUM TABLE TABLES TERMINATE TIMESTAMP TOPICS TUMBLING VALUES VALUE_FORMAT WHERE WINDOW WINDOWEND WINDOWSTART
        WITH WITHIN""".split("\\s+"));

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (line.wordIndex() > 0) {
            for (String relation : names("SHOW TOPICS; SHOW STREAMS; SHOW TABLES")) {
                if (words.add(relation) && line.words().stream().anyMatch(relation::equalsIgnoreCase)) {
                    words.addAll(names("DESCRIBE `" + relation.replace("`", "``") + "`"));
                }
            }
        }
        words.addAll(KEYWORDS);
        words.forEach(word -> candidates.add(new Candidate(Terminal.printable(word))));
    }

    private List<String> names(String script) {
        try {
            return client.rows(script).stream()
                    .map(row -> row.get("name").asText())
                    .toList();
        } catch (CommandFailure nothingToOffer) {
            return List.of();
        }
    }
}
