package io.lograft.schema;

import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_AVRO;
import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_JSON;
import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_PROTOBUF;
import static io.lograft.schema.TestRegistry.schema;
import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReferencesTest {
    private final TestRegistry registry = new TestRegistry();

    private Resolved json(String subject, String text, String... references) {
        return registry.add(subject, schema(SCHEMA_TYPE_JSON, text, references));
    }

    private Resolved proto(String subject, String text, String... references) {
        return registry.add(subject, schema(SCHEMA_TYPE_PROTOBUF, "syntax = 'proto3'; " + text, references));
    }

    private Resolved avro(String subject, String text, String... references) {
        return registry.add(subject, schema(SCHEMA_TYPE_AVRO, text, references));
    }

    @Test
    void eachJsonSchemaHasItsOwnNames() {
        json("numbers", "{'$id':'https://example.org/types','type':'integer'}");
        json("texts", "{'$id':'https://example.org/types','type':'string'}");
        String part = "{'properties':{'id':{'$ref':'types.json'},'key':{'$ref':'https://example.org/types'}}}";
        json("billing", part, "types.json=numbers");
        json("shipping", part, "types.json=texts");
        Resolved order =
                json("order", "{'properties':{'bill':{'$ref':'b'},'ship':{'$ref':'s'}}}", "b=billing", "s=shipping");
        order.checkNew();
        String valid = "{'bill':{'id':1,'key':1},'ship':{'id':'x','key':'x'}}";
        assertEquals(valid, roundTrip(order, valid));
        assertFails("field 'ship.id'", () -> roundTrip(order, "{'ship':{'id':2}}"));
        assertFails("field 'ship.key'", () -> roundTrip(order, "{'ship':{'key':2}}"));
    }

    @Test
    void aReferencedJsonSchemaKeepsItsDraft() {
        json("pair", "{'$schema':'https://json-schema.org/draft/2020-12/schema','prefixItems':[{'type':'string'}]}");
        json("price", "{'$schema':'http://json-schema.org/draft-04/schema#','minimum':0,'exclusiveMinimum':true}");
        Resolved order = json("order", "{'properties':{'a':{'$ref':'a'},'b':{'$ref':'b'}}}", "a=pair", "b=price");
        assertEquals("{'a':['x'],'b':1}", roundTrip(order, "{'a':['x'],'b':1}"));
        assertFails("field 'a[0]'", () -> roundTrip(order, "{'a':[1]}"));
        assertFails("field 'b'", () -> roundTrip(order, "{'b':0}"));
    }

    @Test
    void eachProtobufFileHasItsOwnImports() {
        proto("numbers", "package billing; message Id { int32 v = 1; }");
        proto("texts", "package shipping; message Id { string v = 1; }");
        proto("billing", "package billing; import 'types.proto'; message Bill { Id id = 1; }", "types.proto=numbers");
        proto("shipping", "package shipping; import 'types.proto'; message Ship { Id id = 1; }", "types.proto=texts");
        Resolved order = proto(
                "order",
                "import 'b.proto'; import 's.proto'; message Order { billing.Bill bill = 1; shipping.Ship ship = 2; }",
                "b.proto=billing",
                "s.proto=shipping");
        order.checkNew();
        String record = "{'bill':{'id':{'v':1}},'ship':{'id':{'v':'x'}}}";
        assertEquals(record, roundTrip(order, record));
    }

    @Test
    void twoDefinitionsOfAnAvroNameAreRefusedButStayReadableIfStored() {
        avro("old", "{'type':'record','name':'Id','fields':[{'name':'v','type':'int'}]}");
        avro("new", "{'type':'record','name':'Id','fields':[{'name':'v','type':'string'}]}");
        avro("bill", "{'type':'record','name':'Bill','fields':[{'name':'id','type':'Id'}]}", "Id=old");
        Resolved order = avro(
                "order",
                "{'type':'record','name':'Order','fields':[{'name':'b','type':'Bill'}]}",
                "Id=new",
                "Bill=bill");
        assertFails("different versions", order::checkNew);
        assertEquals("{'b':{'id':{'v':'x'}}}", roundTrip(order, "{'b':{'id':{'v':'x'}}}"));
    }

    @Test
    void ofTwoVersionsOfAProtobufFileTheDirectReferenceCountsEverywhere() {
        proto("common", "message C { int32 x = 1; }");
        proto("a", "import 'common.proto'; message A { C c = 1; }", "common.proto=common");
        proto("common", "message C { int32 x = 1; int32 y = 2; }");
        Resolved order = proto(
                "order",
                "import 'a.proto'; import 'common.proto'; message Order { A a = 1; }",
                "a.proto=a",
                "common.proto=common=2");
        order.checkNew();
        assertEquals("{'a':{'c':{'x':1,'y':1}}}", roundTrip(order, "{'a':{'c':{'x':1,'y':1}}}"));
    }

    @Test
    void ofTwoVersionsOfAJsonSchemaTheDirectReferenceCountsEverywhere() {
        json("common", "{'type':'integer'}");
        json("a", "{'properties':{'c':{'$ref':'common'}}}", "common=common");
        json("common", "{'type':'number'}");
        Resolved order = json("order", "{'$ref':'a'}", "a=a", "common=common=2");
        order.checkNew();
        assertEquals("{'c':1.5}", roundTrip(order, "{'c':1.5}"));
    }

    @Test
    void aVersionMayReferenceAnEarlierOneUnderItsOwnName() {
        proto("common", "message C { int32 x = 1; }");
        proto("common", "message C { int32 y = 2; }", "common.proto=common");
        Resolved order = proto("order", "import 'common.proto'; message Order { C c = 1; }", "common.proto=common=2");
        order.checkNew();
        assertEquals("{'c':{'y':1}}", roundTrip(order, "{'c':{'y':1}}"));
    }
}
