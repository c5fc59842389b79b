package io.lograft.features.registry.rest;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.LoopFutures;
import io.lograft.broker.request.Resource;
import io.lograft.features.api.RestService;
import io.lograft.features.registry.calls.TestRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The subject {@code a+b/c} has version 1 with ID 1. The codes are those of Confluent's API reference. */
final class RestApiTest {
    private final TestRegistry registry = new TestRegistry();

    private final RegistryService service = new RegistryService();

    @BeforeEach
    void register() {
        assertMentions("200 {'id':1,", send("POST SUBJECT/versions", "{'schema':'\\'int\\''}"));
    }

    private String send(String request, String body) {
        String[] parts = request.replace("SUBJECT", "/subjects/a+b%2Fc").split(" ", 2);
        RestService.Response response = registry.test.await(() -> LoopFutures.attempt(
                        () -> service.respond(registry, parts[0], parts[1], body.replace('\'', '"')))
                .exceptionally(service::failed));
        return response.status() + " " + response.body().replace('"', '\'');
    }

    private void assertError(int code, String request, String body) {
        assertMentions(Integer.toString(code).substring(0, 3) + " {'error_code':" + code + ",", send(request, body));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "/subjects|['a+b/c']",
                "/subjects?offset=1|[]",
                "/subjects?limit=-1|['a+b/c']",
                "/subjects?subjectPrefix=b|[]",
                "SUBJECT/versions/|[1]",
                "SUBJECT/versions/latest/schema|'int'",
                "/schemas/ids/1/versions|[{'subject':'a+b/c','version':1}]",
                "/config|{'compatibilityLevel':'BACKWARD'}",
                "/mode/x?defaultToGlobal=true|{'mode':'READWRITE'}"
            })
    void aReadHasConfluentsShape(String path, String body) {
        assertEquals("200 " + body, send("GET " + path, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "40401|GET /subjects/x/versions|{}",
                "40402|GET SUBJECT/versions/2|{}",
                "42202|GET SUBJECT/versions/0|{}",
                "42202|GET SUBJECT/versions/2147483648|{}",
                "40403|GET /schemas/ids/2|{}",
                "40403|GET /schemas/ids/x|{}",
                "40408|GET /config/x|{}",
                "404|GET /associations|{}",
                "400|GET /subjects?limit=x|{}",
                "400|GET /subjects/%zz|{}",
                "400|POST SUBJECT/versions|{",
                "422|POST SUBJECT/versions|[]",
                "42201|POST SUBJECT/versions|{'schema':'{'}",
                "409|POST SUBJECT/versions|{'schema':'\\'string\\''}",
                "42203|PUT /config|{'compatibility':'SOME'}",
                "42203|PUT /config|{'alias':'x'}",
                "42204|PUT /mode|{'mode':'SOME'}"
            })
    void aMistakeHasConfluentsCode(int code, String request, String body) {
        assertError(code, request, body);
    }

    @Test
    void aPermanentDeletionFollowsASoftOne() {
        assertError(40405, "DELETE SUBJECT?permanent=true", "");
        assertError(40407, "DELETE SUBJECT/versions/1?permanent=true", "");
        assertEquals("200 [1]", send("DELETE SUBJECT", ""));
        assertError(40404, "DELETE SUBJECT", "");
        assertEquals("200 ['a+b/c']", send("GET /subjects?deletedOnly=true", ""));
        assertEquals("200 [1]", send("DELETE SUBJECT?permanent=true", ""));
    }

    @Test
    void withoutAControllerTheStatusIs503InsteadOf404() {
        registry.hasController = false;
        assertError(50301, "GET /subjects/x/versions", "");
    }

    @Test
    void aDeniedSubjectIs403() {
        registry.denied.add(new Resource.Topic("a+b/c"));
        assertError(40301, "GET SUBJECT/versions", "");
    }
}
