package io.lograft.compat.schema;

import static io.lograft.compat.schema.Rest.record;
import static io.lograft.compat.schema.Rest.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@LograftTest
class RestApiTest {
    private static final String A = "{'name':'a','type':'int'}";
    private static final ObjectNode ONE = schema(record("R", A));
    private static final ObjectNode TWO = schema(record("R", A + ",{'name':'b','type':'int','default':0}"));
    private static final ObjectNode BREAKING = schema(record("R", A + ",{'name':'c','type':'int'}"));

    private Rest rest;

    @BeforeEach
    void connect(LograftCluster cluster) {
        rest = new Rest(cluster.httpAddress(1));
    }

    @Test
    void versionsAreRegisteredFoundAndDeleted() {
        String subject = "/subjects/a%2Fb%20c";
        int first = rest.register("a%2Fb%20c", ONE);
        rest.register("a%2Fb%20c", TWO);
        assertEquals(first, rest.register("a%2Fb%20c", schema(" " + record("R", A))));
        assertEquals("['a/b c']", rest.get("/subjects?subjectPrefix=a/"));
        assertEquals("[1,2]", rest.get(subject + "/versions"));
        assertEquals("[2]", rest.get(subject + "/versions?offset=1&limit=1"));
        assertEquals(record("R", A), rest.get(subject + "/versions/1/schema"));
        JsonNode found = rest.json("POST", subject, ONE);
        assertEquals(found, rest.json("GET", subject + "/versions/1", ""));
        assertEquals(
                ONE.get("schema"),
                rest.json("GET", "/schemas/guids/" + found.get("guid").asText(), "")
                        .get("schema"));
        assertTrue(rest.get("/schemas/ids/" + first + "/versions").contains("{'subject':'a/b c','version':1}"));
        assertEquals(
                2,
                rest.json("GET", "/schemas?subjectPrefix=a/&latestOnly=true", "")
                        .at("/0/version")
                        .asInt());

        assertEquals("40407", rest.call("DELETE", subject + "/versions/2?permanent=true", ""));
        assertEquals("2", rest.call("DELETE", subject + "/versions/latest", ""));
        assertEquals("40406", rest.call("DELETE", subject + "/versions/2", ""));
        assertEquals("40402", rest.get(subject + "/versions/2"));
        assertEquals("[2]", rest.get(subject + "/versions?deletedOnly=true"));
        assertEquals("40405", rest.call("DELETE", subject + "?permanent=true", ""));
        assertEquals("[1]", rest.call("DELETE", subject, ""));
        assertEquals("40404", rest.call("DELETE", subject, ""));
        assertEquals("['a/b c']", rest.get("/subjects?subjectPrefix=a/&deletedOnly=true"));
        assertEquals("[1,2]", rest.call("DELETE", subject + "?permanent=true", ""));
        assertEquals("40401", rest.get(subject + "/versions?deleted=true"));
    }

    @Test
    void theLevelDecidesWhatMayFollow() {
        rest.register("level", ONE);
        HttpResponse<String> refused =
                rest.send("POST", "/subjects/level/versions", BREAKING).join();
        assertEquals(409, refused.statusCode());
        assertTrue(
                refused.body().contains("field 'c'") && refused.body().contains("READER_FIELD_MISSING_DEFAULT_VALUE"),
                refused.body());
        assertEquals(
                "{'is_compatible':false}",
                rest.call("POST", "/compatibility/subjects/level/versions/latest", BREAKING));
        assertEquals("40408", rest.get("/config/level"));
        assertEquals("{'compatibilityLevel':'BACKWARD'}", rest.get("/config/level?defaultToGlobal=true"));
        assertEquals("{'compatibility':'FORWARD'}", rest.call("PUT", "/config/level", "{'compatibility':'FORWARD'}"));
        rest.register("level", BREAKING);

        rest.call("PUT", "/config/level", "{'compatibility':'BACKWARD'}");
        ObjectNode onlyC = schema(record("R", "{'name':'c','type':'int'}"));
        assertEquals(
                "{'is_compatible':true,'messages':[]}",
                rest.call("POST", "/compatibility/subjects/level/versions?verbose=true", onlyC));
        rest.call("PUT", "/config/level", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        assertEquals("409", rest.call("POST", "/subjects/level/versions", onlyC));
        assertEquals("{'compatibilityLevel':'BACKWARD_TRANSITIVE'}", rest.call("DELETE", "/config/level", ""));
    }

    @Test
    void anImportKeepsIdsAndReferencesProtectVersions() {
        ObjectNode money =
                schema("syntax = 'proto3'; message Money { int32 cents = 1; }").put("schemaType", "PROTOBUF");
        assertEquals(
                "42205",
                rest.call("POST", "/subjects/money/versions", money.deepCopy().put("id", 5_000)));
        assertEquals("{'mode':'IMPORT'}", rest.call("PUT", "/mode/money", "{'mode':'IMPORT'}"));
        assertEquals(
                5_000, rest.register("money", money.deepCopy().put("id", 5_000).put("version", 4)));
        ObjectNode order = schema("syntax = 'proto3'; import 'money.proto'; message Order { Money total = 1; }")
                .put("schemaType", "PROTOBUF");
        assertEquals("42201", rest.call("POST", "/subjects/order/versions", order));
        order.putArray("references")
                .addObject()
                .put("name", "money.proto")
                .put("subject", "money")
                .put("version", -1);
        int id = rest.register("order", order);
        assertTrue(id > 5_000);
        assertEquals("[" + id + "]", rest.get("/subjects/money/versions/4/referencedby"));
        assertEquals("42206", rest.call("DELETE", "/subjects/money", ""));
        assertEquals(id, rest.register("order", rest.json("GET", "/schemas/ids/" + id + "?format=serialized", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        GET  | /schemas/ids/999999              | ``                                              | 40403
        GET  | /subjects/none/versions/1        | ``                                              | 40401
        GET  | /subjects/none/versions/0        | ``                                              | 42202
        GET  | /associations/resources/-/orders | ``                                              | 404
        POST | /subjects/bad/versions           | {                                               | 400
        POST | /subjects/bad/versions           | {'schema':'{'}                                  | 42201
        POST | /subjects/bad/versions           | {'schema':'{}','schemaType':'XML'}              | 42201
        POST | /subjects/bad/versions           | {'schema':'{}','schemaType':'JSON','ruleSet':{'domainRules':[{'name':'r'}]}} | 42201
        POST | /subjects/:.other:bad/versions   | {'schema':'{}','schemaType':'JSON'}             | 42208
        PUT  | /config                          | {'compatibility':'SIDEWAYS'}                    | 42203
        PUT  | /config/bad                      | {'alias':'other'}                               | 42203
        PUT  | /mode                            | {'mode':'OFF'}                                  | 42204
        """)
    void mistakesGetConfluentsCodes(String method, String path, String body, String code) {
        assertEquals(code, rest.call(method, path, body));
    }

    @Test
    void anotherSiteCannotUseAVisitorsBrowser() {
        assertEquals(
                403,
                rest.send("POST", "/subjects/forged/versions", ONE, "Origin", "http://other.example")
                        .join()
                        .statusCode());
    }

    @Test
    void manyProducersThatStartAtOnceAreAllServed() {
        List<CompletableFuture<HttpResponse<String>>> responses = IntStream.range(0, 500)
                .mapToObj(i ->
                        rest.send("POST", "/subjects/many-" + i % 50 + "/versions", schema(record("Many" + i % 50, A))))
                .toList();
        assertEquals(
                Set.of(200),
                responses.stream().map(response -> response.join().statusCode()).collect(Collectors.toSet()));
        assertEquals(
                50,
                responses.stream()
                        .map(response -> response.join().body())
                        .distinct()
                        .count());
    }
}
