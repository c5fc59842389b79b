package io.lograft.compat.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One row of the access matrix.
 *
 * @param method a gRPC method, a Kafka API with a version, or an HTTP path
 * @param rights all that the request needs, as {@link SecureCluster#acl} reads them
 * @param shown a text that only an allowed caller gets; may be empty
 */
record Rule(String method, List<String> rights, String request, String shown) {
    private static final Map<String, String> NAMES =
            Map.of("topic", " orders", "group", " billing", "transactional_id", " payments", "cluster", "");

    /** Reads lines of the form {@code method | rights | request | shown}. */
    static List<Rule> read(String resource) throws IOException {
        try (InputStream table = Rule.class.getResourceAsStream("/security/" + resource)) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> (line + "|||").split("\\s*\\|\\s*", -1))
                    .map(cells -> new Rule(cells[0], rights(cells[1]), cells[2], cells[3]))
                    .toList();
        }
    }

    private static List<String> rights(String cell) {
        return cell.equals("-")
                ? List.of()
                : Stream.of(cell.split(", ", -1))
                        .map(right -> right + NAMES.get(right.substring(right.indexOf(' ') + 1)))
                        .toList();
    }
}
