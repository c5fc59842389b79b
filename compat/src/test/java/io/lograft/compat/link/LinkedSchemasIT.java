package io.lograft.compat.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.CheckLinkRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.serde.RestRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both registries of a link are in use, as they are while topics move one at a time. */
final class LinkedSchemasIT {
    private final LograftCluster source = LograftCluster.start();
    private final LograftCluster copy = LograftCluster.start();
    private final ClusterLink link = ClusterLink.newBuilder()
            .setName("old")
            .setBootstrapServers(source.bootstrapServers())
            .setSchemas(true)
            .build();
    private final Map<String, String> registry = Map.of("schema.registry.url", "http://" + source.httpAddress(1));

    @BeforeEach
    void createTopics() {
        for (String topic : List.of("first", "second")) {
            source.createTopic(topic, 1);
            register(source, topic + "-value", topic);
        }
    }

    @AfterEach
    void stop() {
        copy.close();
        source.close();
    }

    @Test
    void aCheckFindsAnIdWithAnotherMeaning() {
        register(copy, "own-value", "own");

        List<String> obstacles = copy.admin()
                .links()
                .check(CheckLinkRequest.newBuilder()
                        .setLink(link)
                        .putAllSourceConfig(registry)
                        .build())
                .join()
                .getObstaclesList();

        assertTrue(obstacles.toString().contains("the ID 1 has been given to another schema"), obstacles::toString);
    }

    @Test
    void bothClustersRegisterWithoutSharingAnId() {
        moveFirst();

        assertNotEquals(register(copy, "own-value", "own"), register(source, "new-value", "later"));

        promote("second");
        assertEquals(version(source, "new-value"), version(copy, "new-value"));
    }

    @Test
    void cleaningUpTheSourceLeavesAPromotedTopicItsSchema() {
        moveFirst();
        SchemaVersion needed = version(copy, "first-value");
        delete(source, "first-value", false);
        delete(source, "second-value", false);

        promote("second");

        assertEquals(needed, version(copy, "first-value"));
        assertEquals("[\"first-value\"]", rest(copy).get("/subjects").toString());
    }

    @Test
    void aVersionWhoseNumberIsTakenGetsTheNextOne() {
        source.createTopic("third", 1);
        moveFirst();
        SchemaVersion former = version(copy, "second-value");
        delete(source, "second-value", true);
        int recreated = register(source, "second-value", "recreated");
        Schema.Builder referrer = Schema.newBuilder().setText("{\"type\":\"array\",\"items\":\"recreated\"}");
        referrer.addReferencesBuilder()
                .setName("recreated")
                .setSubject("second-value")
                .setVersion(1);
        source.admin().schemas().register("list-value", referrer.build()).join();

        promote("second");
        promote("third");

        assertEquals("[2]", rest(copy).get("/subjects/second-value/versions").toString());
        assertEquals(former, version(copy, "second-value"));
        assertEquals(
                recreated, rest(copy).version("second-value", 2).getRegistered().getId());
        assertEquals(
                2,
                version(copy, "list-value")
                        .getRegistered()
                        .getSchema()
                        .getReferences(0)
                        .getVersion());
    }

    @Test
    void aSchemaThatTheSourceRegistersAgainIsLiveAgain() {
        delete(source, "second-value", false);
        moveFirst();
        source.admin()
                .schemas()
                .delete(DeleteSchemaVersionsRequest.newBuilder()
                        .setSubject("second-value")
                        .setPermanent(true)
                        .build())
                .join();
        int again = register(source, "second-value", "second");

        promote("second");

        assertEquals(again, latestId(copy, "second-value"));
    }

    @Test
    void theSourceDoesNotReplaceTheLatestVersionOfAPromotedTopic() {
        moveFirst();
        int own = latestId(copy, "first-value");
        delete(source, "first-value", true);
        int other = register(source, "first-value", "other");

        promote("second");

        assertEquals(own, latestId(copy, "first-value"));
        assertEquals(
                rest(source).get("/schemas/ids/" + other).get("schema"),
                rest(copy).get("/schemas/ids/" + other).get("schema"));
    }

    @Test
    void aRefusedSubjectHoldsUpNoOther() {
        copy.admin()
                .schemas()
                .register(RegisterSchemaRequest.newBuilder()
                        .setImported(true)
                        .setSubject("own-value")
                        .setId(2)
                        .setSchema(Schema.newBuilder().setText("\"int\""))
                        .build())
                .join();

        String refusal =
                assertThrows(CompletionException.class, this::moveFirst).getMessage();

        assertTrue(refusal.contains("'second-value': the ID 2"), refusal);
        assertEquals(version(source, "first-value"), version(copy, "first-value"));
    }

    private void moveFirst() {
        copy.admin()
                .links()
                .create(CreateLinkRequest.newBuilder()
                        .setLink(link)
                        .putAllSourceConfig(registry)
                        .build())
                .join();
        promote("first");
    }

    private void promote(String topic) {
        copy.admin()
                .links()
                .promote(PromoteLinkRequest.newBuilder()
                        .setName("old")
                        .setTopics(topic)
                        .build())
                .join();
    }

    private static int register(LograftCluster cluster, String subject, String name) {
        String text = "{\"type\":\"fixed\",\"size\":1,\"name\":\"" + name + "\"}";
        cluster.admin()
                .schemas()
                .register(subject, Schema.newBuilder().setText(text).build())
                .join();
        return version(cluster, subject).getRegistered().getId();
    }

    private static void delete(LograftCluster cluster, String subject, boolean permanent) {
        var request = DeleteSchemaVersionsRequest.newBuilder().setSubject(subject);
        cluster.admin().schemas().delete(request.build()).join();
        if (permanent) {
            cluster.admin().schemas().delete(request.setPermanent(true).build()).join();
        }
    }

    private static SchemaVersion version(LograftCluster cluster, String subject) {
        return rest(cluster).version(subject, 1);
    }

    private static int latestId(LograftCluster cluster, String subject) {
        return rest(cluster)
                .get("/subjects/" + subject + "/versions/latest")
                .get("id")
                .asInt();
    }

    private static RestRegistry rest(LograftCluster cluster) {
        return new RestRegistry("http://" + cluster.httpAddress(1), null, null);
    }
}
