package io.lograft.features.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.features.api.RestAccess;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CheckSchemaRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaResponse;
import io.lograft.proto.v1.GetSchemaVersionRequest;
import io.lograft.proto.v1.GetSchemaVersionResponse;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers one request about schemas and subjects. */
public final class RestApi {
    private static final int SCHEMAS_LIMIT_DEFAULT = 1_000;

    private final RestAccess broker;
    private final RestCall call;

    private RestApi(RestAccess broker, RestCall call) {
        this.broker = broker;
        this.call = call;
    }

    /** The response's body. Throws, or fails with, a {@link RestError} or a {@link LograftException}. */
    public static CompletableFuture<String> respond(RestAccess broker, RestCall call) {
        return new RestApi(broker, call)
                .respond()
                .thenApply(value -> value instanceof String text
                        ? text
                        : JsonText.MAPPER.valueToTree(value).toString());
    }

    private CompletableFuture<?> respond() {
        ListSchemaVersionsRequest.Builder list = ListSchemaVersionsRequest.newBuilder()
                .setIncludeDeleted(call.flag("deleted") || call.flag("deletedOnly"));
        RestSettings settings = new RestSettings(broker, call);
        return switch (call.route()) {
            case "GET schemas types" -> CompletableFuture.completedFuture(List.of("JSON", "PROTOBUF", "AVRO"));
            case "GET contexts" -> CompletableFuture.completedFuture(List.of("."));
            case "GET schemas" ->
                list(
                        prefixed(list).setLatestOnly(call.flag("latestOnly")).setWithSchemas(true),
                        SCHEMAS_LIMIT_DEFAULT,
                        RestApi::json);
            case "GET schemas ids *" ->
                schema(GetSchemaRequest.newBuilder().setId(call.id())).thenApply(RestApi::json);
            case "GET schemas ids * schema" ->
                schema(GetSchemaRequest.newBuilder().setId(call.id()))
                        .thenApply(found -> found.getSchema().getText());
            case "GET schemas ids * subjects" -> list(list.setId(call.id()), Long.MAX_VALUE, SchemaVersion::getSubject);
            case "GET schemas ids * versions" ->
                list(
                        list.setId(call.id()),
                        Long.MAX_VALUE,
                        version -> object().put("subject", version.getSubject()).put("version", version.getVersion()));
            case "GET schemas guids *" ->
                schema(GetSchemaRequest.newBuilder().setGuid(call.segment(2))).thenApply(RestApi::json);
            case "GET schemas guids * ids" ->
                schema(GetSchemaRequest.newBuilder().setGuid(call.segment(2)))
                        .thenApply(found -> List.of(object().put("context", ".").put("id", found.getId())));
            case "GET subjects" ->
                call.flag("deletedOnly") ? deletedSubjects(prefixed(list)) : subjects(prefixed(list));
            case "POST subjects *" -> lookup();
            case "GET subjects * versions" ->
                list(list.setSubject(call.segment(1)), Long.MAX_VALUE, SchemaVersion::getVersion);
            case "POST subjects * versions" -> register();
            case "GET subjects * versions *" -> version().thenApply(found -> json(found.getVersion()));
            case "GET subjects * versions * schema" ->
                version()
                        .thenApply(found ->
                                found.getVersion().getRegistered().getSchema().getText());
            case "GET subjects * versions * referencedby" ->
                version().thenApply(GetSchemaVersionResponse::getReferencedByList);
            case "DELETE subjects *" -> delete(0);
            case "DELETE subjects * versions *" -> delete(call.version(3)).thenApply(versions -> versions.get(0));
            case "POST compatibility subjects * versions" -> check(0);
            case "POST compatibility subjects * versions *" -> check(call.version(4));
            case "GET config", "GET config *" -> settings.config();
            case "PUT config", "PUT config *" -> settings.setConfig();
            case "DELETE config", "DELETE config *" -> settings.deleteConfig();
            case "GET mode", "GET mode *" -> settings.mode();
            case "PUT mode", "PUT mode *" -> settings.setMode();
            case "DELETE mode", "DELETE mode *" -> settings.deleteMode();
            // Serializers ask for associations first, and fall back to the topic's name on this status.
            default ->
                throw new RestError(
                        404,
                        "this registry does not serve "
                                + Values.shown(call.method() + " /" + String.join("/", call.path())));
        };
    }

    /** Without the prefixes for the default context and for all contexts. */
    private ListSchemaVersionsRequest.Builder prefixed(ListSchemaVersionsRequest.Builder list) {
        return list.setSubjectPrefix(call.parameter("subjectPrefix").replaceFirst("^:[.*]:", ""));
    }

    private CompletableFuture<List<String>> subjects(ListSchemaVersionsRequest.Builder list) {
        return list(list.setLatestOnly(true), Long.MAX_VALUE, SchemaVersion::getSubject);
    }

    private CompletableFuture<List<String>> deletedSubjects(ListSchemaVersionsRequest.Builder list) {
        Set<String> deleted = new LinkedHashSet<>();
        return pages(list.setLatestOnly(true).build(), version -> deleted.add(version.getSubject()))
                .thenCompose(all -> pages(list.setIncludeDeleted(false).build(), version -> {
                    deleted.remove(version.getSubject());
                    return true;
                }))
                .thenApply(live -> window(deleted.stream(), Long.MAX_VALUE));
    }

    private <T> CompletableFuture<List<T>> list(
            ListSchemaVersionsRequest.Builder request, long limitDefault, Function<SchemaVersion, T> shown) {
        long end = call.count("offset", 0) + Math.min(Integer.MAX_VALUE, call.count("limit", limitDefault));
        Set<T> found = new LinkedHashSet<>();
        return pages(request.build(), version -> {
                    if (version.getDeleted() || !call.flag("deletedOnly")) {
                        found.add(shown.apply(version));
                    }
                    return found.size() < end;
                })
                .thenApply(done -> window(found.stream(), limitDefault));
    }

    private <T> List<T> window(Stream<T> all, long limitDefault) {
        return all.skip(call.count("offset", 0))
                .limit(call.count("limit", limitDefault))
                .toList();
    }

    /** Passes on versions for as long as {@code wantsMore} returns true. */
    private CompletableFuture<Void> pages(ListSchemaVersionsRequest request, Predicate<SchemaVersion> wantsMore) {
        return broker.call(Rpc.LIST_SCHEMA_VERSIONS, request).thenCompose(page -> {
            broker.hold(page.getSerializedSize());
            if (!page.getVersionsList().stream().allMatch(wantsMore) || !page.getMore()) {
                return CompletableFuture.allOf();
            }
            SchemaVersion last = page.getVersions(page.getVersionsCount() - 1);
            return pages(
                    request.toBuilder()
                            .setAfter(SchemaReference.newBuilder()
                                    .setSubject(last.getSubject())
                                    .setVersion(last.getVersion()))
                            .build(),
                    wantsMore);
        });
    }

    private CompletableFuture<RegisteredSchema> schema(GetSchemaRequest.Builder request) {
        return broker.call(
                        Rpc.GET_SCHEMA, request.setSerialized(call.serialized()).build())
                .thenApply(GetSchemaResponse::getRegistered);
    }

    private CompletableFuture<GetSchemaVersionResponse> version() {
        int version = call.version(3);
        return broker.call(
                Rpc.GET_SCHEMA_VERSION,
                GetSchemaVersionRequest.newBuilder()
                        .setSubject(call.segment(1))
                        .setVersion(version)
                        // Clients resolve references with deleted=true, but never mean a deleted latest version.
                        .setIncludeDeleted(call.flag("deleted") && version > 0)
                        .setSerialized(call.serialized())
                        .build());
    }

    private CompletableFuture<ObjectNode> lookup() {
        return broker.call(
                        Rpc.LOOKUP_SCHEMA,
                        LookupSchemaRequest.newBuilder()
                                .setSubject(call.segment(1))
                                .setSchema(call.schema())
                                .setIncludeDeleted(call.flag("deleted"))
                                .setSerialized(call.serialized())
                                .build())
                .thenApply(found -> json(found.getVersion()));
    }

    private CompletableFuture<ObjectNode> register() {
        JsonNode body = call.json();
        int id = Math.max(0, SchemaJson.number(body, "id"));
        return broker.call(
                        Rpc.REGISTER_SCHEMA,
                        RegisterSchemaRequest.newBuilder()
                                .setSubject(call.segment(1))
                                .setSchema(call.schema())
                                .setNormalize(call.flag("normalize"))
                                .setId(id)
                                .setVersion(Math.max(0, SchemaJson.number(body, "version")))
                                .setGuid(id > 0 ? body.path("guid").asText("") : "")
                                .build())
                .thenApply(RegisterSchemaResponse::getVersion)
                .thenApply(version -> object().put("id", version.getRegistered().getId())
                        .put("version", version.getVersion())
                        .put("guid", version.getRegistered().getGuid()));
    }

    private CompletableFuture<List<Integer>> delete(int version) {
        boolean permanent = call.flag("permanent");
        return broker.call(
                        Rpc.DELETE_SCHEMA_VERSIONS,
                        DeleteSchemaVersionsRequest.newBuilder()
                                .setSubject(call.segment(1))
                                .setVersion(version)
                                .setPermanent(permanent)
                                .build())
                .thenApply(DeleteSchemaVersionsResponse::getVersionsList)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof LograftException refused
                                        && refused.code() == ErrorCode.SCHEMA_DELETION_ORDER
                                ? new RestError(
                                        (version == 0 ? 40404 : 40406) + (permanent ? 1 : 0),
                                        String.valueOf(refused.getMessage()))
                                : failure));
    }

    private CompletableFuture<ObjectNode> check(int version) {
        return broker.call(
                        Rpc.CHECK_SCHEMA,
                        CheckSchemaRequest.newBuilder()
                                .setSubject(call.segment(2))
                                .setVersion(version)
                                .setSchema(call.schema())
                                .build())
                .thenApply(verdict -> {
                    ObjectNode json = object().put("is_compatible", verdict.getProblemsCount() == 0);
                    if (call.flag("verbose")) {
                        verdict.getProblemsList().forEach(json.putArray("messages")::add);
                    }
                    return json;
                });
    }

    private static ObjectNode json(SchemaVersion version) {
        ObjectNode json = object().put("subject", version.getSubject()).put("version", version.getVersion());
        json.setAll(json(version.getRegistered()));
        return version.getDeleted() ? json.put("deleted", true) : json;
    }

    private static ObjectNode json(RegisteredSchema registered) {
        return SchemaJson.write(
                registered.getSchema(), object().put("id", registered.getId()).put("guid", registered.getGuid()));
    }

    private static ObjectNode object() {
        return JsonText.MAPPER.createObjectNode();
    }
}
