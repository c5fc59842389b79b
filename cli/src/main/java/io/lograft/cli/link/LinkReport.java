package io.lograft.cli.link;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.output.Counts;
import io.lograft.cli.output.Durations;
import io.lograft.cli.output.Table;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.LinkStatus;
import io.lograft.proto.v1.MirrorPartition;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Links and their topics, as tables and as JSON. */
final class LinkReport {
    private LinkReport() {}

    static void printLinks(List<LinkStatus> links) {
        Table table = new Table("LINK", "SOURCE", "STATE", "MIRRORED", "PROMOTED", "LAG", "PROBLEMS");
        for (LinkStatus link : links) {
            List<MirrorTopic> topics = link.getTopicsList();
            long promoted = topics.stream()
                    .filter(topic -> topic.getState() == MirrorState.MIRROR_STATE_PROMOTED)
                    .count();
            table.row(
                    link.getLink().getName(),
                    link.getLink().getBootstrapServers(),
                    link.getLink().getPaused() ? "paused" : "running",
                    topics.size() - promoted,
                    promoted,
                    lag(topics),
                    link.getProblemsCount()
                            + topics.stream()
                                    .filter(topic -> !topic.getProblem().isEmpty())
                                    .count());
        }
        table.print(System.out);
    }

    static void printTopics(List<MirrorTopic> topics, boolean byPartition, boolean paused) {
        Table table = byPartition
                ? new Table("TOPIC", "PARTITION", "END", "SOURCE-END", "LAG-TIME", "PROBLEM")
                : new Table("TOPIC", "STATE", "LAG", "LAG-TIME", "PROBLEM");
        for (MirrorTopic topic : topics) {
            if (byPartition) {
                topic.getPartitionsList()
                        .forEach(one -> table.row(
                                topic.getName(),
                                one.getPartition(),
                                one.getEndOffset(),
                                sourceEnd(one),
                                Durations.coarse(one.getLagMs()),
                                one.getProblem()));
            } else {
                table.row(
                        topic.getName(),
                        paused && topic.getState() == MirrorState.MIRROR_STATE_MIRRORING ? "paused" : state(topic),
                        lag(List.of(topic)),
                        Durations.coarse(topic.getLagMs()),
                        topic.getProblem());
            }
        }
        table.print(System.out);
    }

    static void warn(List<String> warnings) {
        warnings.forEach(warning -> Terminal.standard().say("warning: " + Terminal.printable(warning)));
    }

    static void printTexts(String kind, List<String> texts) {
        texts.forEach(text -> System.out.println(kind + ": " + Terminal.printable(text)));
    }

    static void write(JsonGenerator json, LinkStatus status) throws IOException {
        ClusterLink link = status.getLink();
        json.writeStartObject();
        json.writeStringField("name", link.getName());
        json.writeStringField("source", link.getBootstrapServers());
        json.writeStringField("pattern", link.getTopics());
        json.writeBooleanField("paused", link.getPaused());
        json.writeBooleanField("acls", link.getAcls());
        json.writeBooleanField("schemas", link.getSchemas());
        json.writeBooleanField("truncate", link.getTruncate());
        json.writeNumberField("rateBytes", link.getRateBytes());
        writeTopics(json, status.getTopicsList());
        writeTexts(json, "problems", status.getProblemsList());
        json.writeEndObject();
    }

    static void writeTopics(JsonGenerator json, List<MirrorTopic> topics) throws IOException {
        json.writeArrayFieldStart("topics");
        for (MirrorTopic topic : topics) {
            json.writeStartObject();
            json.writeStringField("name", topic.getName());
            json.writeStringField("state", state(topic));
            json.writeObjectField("lagRecords", topic.getLagUnknown() ? null : topic.getLagRecords());
            json.writeNumberField("lagRecordsAtLeast", topic.getLagRecords());
            json.writeNumberField("lagMs", topic.getLagMs());
            json.writeStringField("problem", topic.getProblem().isEmpty() ? null : topic.getProblem());
            json.writeArrayFieldStart("partitions");
            for (MirrorPartition partition : topic.getPartitionsList()) {
                json.writeStartObject();
                json.writeNumberField("partition", partition.getPartition());
                json.writeNumberField("startOffset", partition.getStartOffset());
                json.writeNumberField("endOffset", partition.getEndOffset());
                json.writeObjectField("sourceEndOffset", sourceEnd(partition));
                json.writeNumberField("lagMs", partition.getLagMs());
                json.writeStringField("problem", partition.getProblem().isEmpty() ? null : partition.getProblem());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void writeTexts(JsonGenerator json, String field, List<String> texts) throws IOException {
        json.writeFieldName(field);
        json.writeArray(texts.toArray(String[]::new), 0, texts.size());
    }

    private static Object lag(List<MirrorTopic> topics) {
        return Counts.shown(
                topics.stream().mapToLong(MirrorTopic::getLagRecords).sum(),
                topics.stream().noneMatch(MirrorTopic::getLagUnknown));
    }

    private static @Nullable Long sourceEnd(MirrorPartition partition) {
        return partition.getLagUnknown() || partition.getSourceEndOffset() < 0 ? null : partition.getSourceEndOffset();
    }

    private static String state(MirrorTopic topic) {
        return topic.getState().name().replace("MIRROR_STATE_", "").toLowerCase(Locale.ROOT);
    }
}
