package io.lograft.sql.http.ksqldb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.statement.InsertJson;
import io.lograft.sql.statement.Services;
import io.lograft.sql.syntax.SqlError;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;

/** {@code POST /inserts-stream}: a line that names a stream, then a row per line. Each is acknowledged, up to the first error. */
record InsertsRoute(Services services, Exchange exchange) {

    void run() throws IOException, Refusal {
        InputStream in = new BufferedInputStream(exchange.input());
        InsertJson stream;
        try {
            String target = Arguments.parse(line(in)).text("target");
            stream = new InsertJson(services, exchange.access(), target);
        } catch (SqlError unusable) {
            throw Arguments.invalid(String.valueOf(unusable.getMessage()));
        }
        exchange.respond(HttpStatus.OK_200, wantsArray() ? Wire.JSON : Wire.DELIMITED);
        write("[", "");
        // A client may wait for the status before it sends rows.
        exchange.flush();
        long sequence = 0;
        try {
            for (byte[] row = line(in); row.length > 0; row = line(in), sequence++) {
                stream.insert(Arguments.parse(row).json());
                acknowledge(Wire.object().put("status", "ok"), sequence);
            }
        } catch (Refusal refusal) {
            acknowledge(
                    Wire.error(refusal.status, String.valueOf(refusal.getMessage()))
                            .put("status", "error"),
                    sequence);
        } catch (RuntimeException failed) {
            Failure failure = Failure.of(failed);
            acknowledge(Wire.error(failure.status(), failure.message()).put("status", "error"), sequence);
        }
        write("]", "");
    }

    private boolean wantsArray() {
        String accept = exchange.mediaTypes(HttpHeader.ACCEPT);
        return accept.contains(Wire.JSON) && !accept.contains(Wire.DELIMITED);
    }

    private void write(String inArray, String inLines) throws IOException {
        exchange.write((wantsArray() ? inArray : inLines).getBytes(UTF_8));
    }

    private void acknowledge(ObjectNode result, long sequence) throws IOException {
        write(sequence == 0 ? "" : ",", "");
        exchange.write(Wire.bytes(result.put("seq", sequence)));
        write("", "\n");
        exchange.flush();
    }

    /** The next line that is not blank; empty at the end. */
    private static byte[] line(InputStream in) throws IOException, Refusal {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && (next != '\n' || line.size() == 0); next = in.read()) {
            if (line.size() >= Exchange.BODY_BYTES_MAX) {
                throw new Refusal(HttpStatus.PAYLOAD_TOO_LARGE_413, "a row is larger than 1 MiB; send one per line");
            }
            if (line.size() > 0 || next > ' ') {
                line.write(next);
            }
        }
        return line.toByteArray();
    }
}
