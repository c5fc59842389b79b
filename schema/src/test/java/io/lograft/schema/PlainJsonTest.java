package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.avro;
import static io.lograft.schema.TestSchemas.json;
import static io.lograft.schema.TestSchemas.proto;
import static io.lograft.schema.TestSchemas.quoted;
import static io.lograft.schema.TestSchemas.type;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.JsonText;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class PlainJsonTest {
    private static String read(Resolved schema, byte[] payload) {
        return PlainJson.read(new Frame.Body(type(schema), ByteBuffer.wrap(payload)))
                .toString()
                .replace('"', '\'');
    }

    private static String plain(Resolved schema, String own) {
        return read(schema, type(schema).fromJson(quoted(own)));
    }

    private static String shape(DataType type) {
        return type.kind()
                + (type.optional() ? "?" : "")
                + (type.fields().isEmpty()
                        ? ""
                        : type.fields().stream()
                                .map(field -> (field.name() + " " + shape(field.type())).strip())
                                .toList());
    }

    @Test
    void aUnionIsAStructThatAnotherSchemaCanName() {
        Resolved schema = avro(
                "['string',{'type':'record','name':'com.x.A','fields':[{'name':'next','type':['null','com.x.A']}]}]");
        assertEquals(
                "STRUCT[string STRING?, A STRUCT?[next ANY?]]",
                shape(type(schema).dataType()));
        assertEquals("{'A':{'next':null}}", plain(schema, "{'com.x.A':{'next':null}}"));
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 1, 2, 0},
                PlainJson.write(1, type(schema), JsonText.record(quoted("{'string':null,'a':{}}"))));
        Resolved.of(PlainJson.schema(SchemaType.SCHEMA_TYPE_AVRO, type(schema).dataType()), null)
                .checkNew();
    }

    @Test
    void protobufNumbersAndDatesArePlain() {
        Resolved schema = proto(
                "import 'google/type/date.proto'; message M { uint64 big = 1; google.type.Date day = 2; google.type.Date year = 3; }");
        assertEquals(
                "{'big':18446744073709551615,'day':'2020-02-29','year':{'year':2020,'month':0,'day':0}}",
                plain(
                        schema,
                        "{'big':'18446744073709551615','day':{'year':2020,'month':2,'day':29},'year':{'year':2020}}"));
    }

    @Test
    void anAnyOfAnUnknownTypeShowsItsBytes() {
        Resolved schema =
                proto("import 'google/protobuf/any.proto'; message M { repeated google.protobuf.Any details = 1; }");
        Any any = Any.newBuilder()
                .setTypeUrl("type.googleapis.com/shop.Refund")
                .setValue(ByteString.copyFromUtf8("ab"))
                .build();
        assertEquals(
                "{'details':[{'@type':'type.googleapis.com/shop.Refund','value':'YWI='}]}",
                read(schema, BytesValue.of(any.toByteString()).toByteArray()));
    }

    @Test
    void aJsonSchemaIsFollowedThroughItsReferences() {
        Resolved schema = json(
                "{'allOf':[{'$ref':'#/definitions/base'}],'properties':{'kind':{'enum':['a']},'self':{'$ref':'#'},'any':{'type':['string','integer']},"
                        + "'tags':{'type':'object','additionalProperties':{'type':['number','null']}}},'definitions':{'base':{'properties':{'id':{'type':'integer'}},'required':['id']}}}");
        assertEquals(
                "STRUCT[kind STRING?, self ANY?, any ANY?, tags MAP?[FLOAT64?], id INT64]",
                shape(type(schema).dataType()));
    }

    @Test
    void aSchemaThatDoublesAtEachLevelIsRefused() {
        String text = "{'type':'record','name':'R0','fields':[]}";
        for (int level = 1; level < 25; level++) {
            text = "{'type':'record','name':'R" + level + "','fields':[{'name':'a','type':" + text
                    + "},{'name':'b','type':'R" + (level - 1) + "'}]}";
        }
        assertFails("expands to more than 20000 fields", type(avro(text))::dataType);
    }

    @Test
    void confluentsOptionsNeedNoImport() {
        Resolved schema = proto(
                "message M { int32 a = 1 [(confluent.field_meta) = { params: [ { key: 'connect.type', value: 'int16' } ] }]; }");
        assertEquals("STRUCT[a INT16?]", shape(type(schema).dataType()));
        assertEquals(schema.fingerprint(), proto(schema.parsed().normalized()).fingerprint());
    }
}
