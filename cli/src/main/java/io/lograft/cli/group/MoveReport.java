package io.lograft.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.diagnostics.reset.OffsetMove;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** What is printed of a group that reads on elsewhere. */
public final class MoveReport {
    private MoveReport() {}

    static void print(PrintStream out, List<OffsetMove> moves, boolean asJson) throws IOException {
        if (asJson) {
            Json.print(out, json -> write(json, moves));
            return;
        }
        Table table = new Table("TOPIC", "PARTITION", "CURRENT-OFFSET", "NEW-OFFSET");
        moves.forEach(
                move -> table.row(move.partition().topic(), move.partition().partition(), move.from(), move.to()));
        table.print(out);
    }

    public static void sayClipped(Terminal terminal, List<OffsetMove> moves) {
        List<OffsetMove> clipped = moves.stream().filter(OffsetMove::isClipped).toList();
        if (!clipped.isEmpty()) {
            terminal.say("the requested offset is out of range in "
                    + PartitionRanges.of(
                            clipped.stream().map(OffsetMove::partition).toList())
                    + "; the nearest offset was used");
        }
    }

    private static void write(JsonGenerator json, List<OffsetMove> moves) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("partitions");
        for (OffsetMove move : moves) {
            json.writeStartObject();
            json.writeStringField("topic", move.partition().topic());
            json.writeNumberField("partition", move.partition().partition());
            json.writeObjectField("currentOffset", move.from());
            json.writeNumberField("newOffset", move.to());
            json.writeBooleanField("clipped", move.isClipped());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
