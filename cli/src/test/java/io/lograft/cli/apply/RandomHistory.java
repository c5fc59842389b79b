package io.lograft.cli.apply;

import io.lograft.base.LograftException;
import io.lograft.cli.quota.Limit;
import io.lograft.client.Admin;
import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Changes a cluster at random, with names and texts that YAML could misread. Changes that the cluster refuses are skipped. */
record RandomHistory(Random random, Admin admin) {
    private static final List<String> TOPICS = List.of("orders", "no", "010", "1.10", "__x");
    private static final List<String> SUBJECTS =
            List.of("orders-value", "shared", "a: b #c", "~", " \u00e9\ud83d\ude00 ");

    private static final List<String> USERS = List.of("alice", "null", "<<", "\u201cbob\u201d", "a, b", "x*");
    private static final List<String> NAMES =
            List.of("*", "alice", "User:x", "CN=a, O=\u00e9", "a,b", "billing-*", "true", "- x", "'", "\u00a0y");
    private static final List<String> AROUND = List.of("", "\n", "\n\n", " ", "\r\n", "\t", " \n  ");
    private static final List<String> DOCS =
            List.of("a", "b", "# c: 'd'", "\u00e9\ud83d\ude00", "\u0085\u2028", "\ufeff", "\\\\n");

    void add(int changes) {
        for (int i = 0; i < changes; i++) {
            try {
                var unused = change().join();
            } catch (CompletionException failure) {
                if (!(failure.getCause() instanceof LograftException refused)
                        || refused.code().retriable()) {
                    throw failure;
                }
            }
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private CompletableFuture<?> change() {
        return switch (random.nextInt(28)) {
            case 0 -> admin.createTopic(new NewTopic(any(TOPICS), 1 + random.nextInt(2), 1, topicSetting()));
            case 1 ->
                admin.alterConfig(
                        ConfigTarget.topic(any(TOPICS)),
                        topicSetting(),
                        any(List.of(List.of(), List.of("segment.ms"))));
            case 2 -> random.nextBoolean() ? admin.deleteTopic(any(TOPICS)) : admin.addPartitions(any(TOPICS), 3);
            case 3 ->
                random.nextInt(3) == 0
                        ? admin.security().deleteUser(any(USERS))
                        : admin.security().createUser(any(USERS), "a password");
            case 4, 5, 6 -> admin.security().createAcls(List.of(acl()));
            case 7 ->
                admin.security()
                        .deleteAcls(List.of(Acl.newBuilder()
                                .setPrincipal("User:" + any(NAMES))
                                .build()));
            case 8 -> admin.security().alterQuota(quota());
            case 9 ->
                admin.alterConfig(
                        ConfigTarget.cluster(),
                        any(List.of(Map.of("num.partitions", "2"), Map.of("log.retention.ms", "-1"))),
                        List.of());
            case 10, 11, 12, 13 -> admin.schemas().alterSettings(schemaSettings());
            case 14, 15 -> deleteSchema();
            default -> admin.schemas().register(registration());
        };
    }

    private Map<String, String> topicSetting() {
        return any(List.of(
                Map.of("retention.ms", "7d"),
                Map.of("segment.ms", "3600000"),
                Map.of("cleanup.policy", "compact, delete"),
                Map.of("min.cleanable.dirty.ratio", "0.50"),
                Map.of("unclean.leader.election.enable", "TRUE")));
    }

    private Acl acl() {
        AclResourceType type = AclResourceType.forNumber(2 + random.nextInt(6));
        return Acl.newBuilder()
                .setPrincipal("User:" + any(NAMES))
                .setResourceType(type)
                .setResourceName(type == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER ? "" : any(NAMES))
                .setPatternType(
                        any(List.of(AclPatternType.ACL_PATTERN_TYPE_LITERAL, AclPatternType.ACL_PATTERN_TYPE_PREFIXED)))
                .setOperationValue(random.nextBoolean() ? AclOperation.ACL_OPERATION_ALL_VALUE : 2 + random.nextInt(14))
                .setPermission(any(List.of(AclPermission.ACL_PERMISSION_ALLOW, AclPermission.ACL_PERMISSION_DENY)))
                .setHost(any(List.of("*", "10.0.0.1", "::1")))
                .build();
    }

    private AlterQuotaRequest quota() {
        QuotaEntity.Builder entity = QuotaEntity.newBuilder();
        if (random.nextBoolean()) {
            entity.setUser(random.nextInt(4) == 0 ? "" : any(NAMES));
        }
        if (random.nextBoolean()) {
            entity.setClientId(random.nextInt(4) == 0 ? "" : any(NAMES));
        }
        return AlterQuotaRequest.newBuilder()
                .setEntity(entity)
                .putSet(any(List.of(Limit.values())).key(), any(List.of(1.0, 1.5, 1.125, 1e-8, 1e20)))
                .build();
    }

    private AlterSchemaSettingsRequest schemaSettings() {
        SchemaSettings.Builder set = SchemaSettings.newBuilder();
        switch (random.nextInt(6)) {
            case 0 -> set.setNormalize(random.nextBoolean());
            case 1 ->
                set.setModeValue(random.nextBoolean() ? SchemaMode.SCHEMA_MODE_READWRITE_VALUE : random.nextInt(5));
            case 2, 3 -> set.setCompatibility(SchemaCompatibility.SCHEMA_COMPATIBILITY_NONE);
            default -> set.setCompatibilityValue(random.nextInt(8));
        }
        return AlterSchemaSettingsRequest.newBuilder()
                .setSubject(random.nextInt(4) == 0 ? "" : any(SUBJECTS))
                .setSet(set)
                .setClearConfig(random.nextInt(4) == 0)
                .setClearMode(true)
                .setForce(true)
                .build();
    }

    private CompletableFuture<?> deleteSchema() {
        DeleteSchemaVersionsRequest.Builder request = DeleteSchemaVersionsRequest.newBuilder()
                .setSubject(any(SUBJECTS))
                .setVersion(random.nextInt(4));
        CompletableFuture<?> soft = admin.schemas().delete(request.build());
        return random.nextBoolean()
                ? soft
                : soft.thenCompose(done ->
                        admin.schemas().delete(request.setPermanent(true).build()));
    }

    private RegisterSchemaRequest registration() {
        Schema.Builder schema = Schema.newBuilder();
        String doc = any(DOCS);
        String text = switch (random.nextInt(10)) {
            case 0 -> {
                schema.setType(SchemaType.SCHEMA_TYPE_JSON);
                yield "{\"title\": \"" + doc + "\"}";
            }
            case 1 -> {
                schema.setType(SchemaType.SCHEMA_TYPE_PROTOBUF);
                yield "syntax = \"proto3\";\n\nmessage M {\n\t" + any(List.of("int32", "string")) + " a = 1;\n}";
            }
            case 2, 3, 4 -> {
                schema.addReferences(SchemaReference.newBuilder()
                        .setName("R")
                        .setSubject(any(SUBJECTS))
                        .setVersion(any(List.of(-1, 1, 2))));
                yield "{\"type\": \"record\", \"name\": \"User\", \"fields\": [{\"name\": \"r\", \"type\": \"R\"}]}";
            }
            default ->
                "{\"type\": \"record\", \"name\": \"R\", \"doc\": \"" + doc + "\"," + any(AROUND)
                        + "\"fields\": [{\"name\": \"a\", \"type\": \"" + any(List.of("int", "int", "string"))
                        + "\"}]}";
        };
        return RegisterSchemaRequest.newBuilder()
                .setSubject(any(SUBJECTS))
                .setSchema(schema.setText(any(AROUND) + text + any(AROUND)))
                .build();
    }
}
