package io.lograft.serde;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.lograft.client.Deserializer;
import io.lograft.client.Serializer;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.Resolved;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.avro.AvroSchema;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.protobuf.ProtoMessage;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.avro.specific.SpecificRecord;

/**
 * Serializers and deserializers in Confluent's wire format, for {@code TypedProducer} and {@code TypedConsumer}. The subject of a
 * topic T is T-value, or T-key for {@link #forKeys}. The first record of a schema blocks while the registry is asked. Thread-safe.
 */
public final class SchemaSerdes {
    private static final long CACHE_BYTES = 64 << 20;
    private static final int IDS_MAX = 10_000;

    private final SchemaRegistry registry;
    private final String suffix;
    private final boolean registers;
    private final ParsedSchemas parsed;

    /** By topic and schema. */
    private final Map<List<Object>, Integer> ids = new ConcurrentHashMap<>();

    /** For values. A schema that its subject lacks is registered. */
    public SchemaSerdes(SchemaRegistry registry) {
        this(registry, "-value", true, new ParsedSchemas(registry, CACHE_BYTES));
    }

    private SchemaSerdes(SchemaRegistry registry, String suffix, boolean registers, ParsedSchemas parsed) {
        this.registry = registry;
        this.suffix = suffix;
        this.registers = registers;
        this.parsed = parsed;
    }

    public SchemaSerdes forKeys() {
        return new SchemaSerdes(registry, "-key", registers, parsed);
    }

    /** A record fails if its subject lacks its schema. */
    public SchemaSerdes withoutRegistering() {
        return new SchemaSerdes(registry, suffix, false, parsed);
    }

    /** For generic records and generated classes. */
    public <T extends IndexedRecord> Serializer<T> avroSerializer() {
        return (topic, record) -> {
            int id = id(
                    topic,
                    record.getSchema(),
                    () -> schema(SchemaType.SCHEMA_TYPE_AVRO, record.getSchema().toString())
                            .build());
            ByteArrayOutputStream payload = new ByteArrayOutputStream();
            DatumWriter<T> writer = record instanceof SpecificRecord
                    ? new SpecificDatumWriter<>(record.getSchema(), SpecificData.getForClass(record.getClass()))
                    : new GenericDatumWriter<>(record.getSchema());
            try {
                writer.write(record, EncoderFactory.get().directBinaryEncoder(payload, null));
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return Frame.write(id, List.of(), payload.toByteArray());
        };
    }

    /** Each record has the schema that it was written with. */
    public Deserializer<GenericRecord> avroDeserializer() {
        return avro(GenericDatumReader::new);
    }

    /** Converts each record to the reader's schema. */
    public Deserializer<GenericRecord> avroDeserializer(org.apache.avro.Schema reader) {
        return avro(writer -> new GenericDatumReader<>(writer, reader));
    }

    /** Converts each record to a generated class. */
    public <T extends SpecificRecord> Deserializer<T> avroDeserializer(Class<T> type) {
        SpecificData model = SpecificData.getForClass(type);
        return avro(writer -> new SpecificDatumReader<>(writer, model.getSchema(type), model));
    }

    private <T> Deserializer<T> avro(Function<org.apache.avro.Schema, DatumReader<T>> newReader) {
        Map<org.apache.avro.Schema, DatumReader<T>> readers = new ConcurrentHashMap<>();
        return deserializer(SchemaType.SCHEMA_TYPE_AVRO, (type, payload) -> {
            // Avro's reader would allocate whatever a damaged length says.
            type.validate(payload);
            org.apache.avro.Schema writer = ((AvroSchema) type).avro();
            // If it knows how many bytes are left, Avro's reader refuses arrays whose elements it promotes.
            InputStream in = new BufferedInputStream(
                    new ByteArrayInputStream(
                            payload.array(), payload.arrayOffset() + payload.position(), payload.remaining()),
                    payload.remaining() + 1);
            return bounded(readers)
                    .computeIfAbsent(writer, newReader)
                    .read(null, DecoderFactory.get().directBinaryDecoder(in, null));
        });
    }

    /** An imported file is registered under its own name. */
    public <T extends Message> Serializer<T> protobufSerializer() {
        return (topic, message) -> {
            Descriptor type = message.getDescriptorForType();
            int id = id(topic, type.getFile(), () -> protobufSchema(type.getFile(), new HashMap<>()));
            return Frame.write(id, ProtoMessage.indexes(type), message.toByteArray());
        };
    }

    private Schema protobufSchema(FileDescriptor file, Map<String, Integer> versions) {
        Schema.Builder schema = schema(SchemaType.SCHEMA_TYPE_PROTOBUF, ProtobufSchema.textOf(file));
        for (FileDescriptor imported : file.getDependencies()) {
            String name = imported.getName();
            if (ProtobufSchema.isBuiltIn(name)) {
                continue;
            }
            if (!versions.containsKey(name)) {
                Schema referenced = protobufSchema(imported, versions);
                id(name, referenced);
                versions.put(name, registry.lookup(name, referenced).getVersion());
            }
            schema.addReferencesBuilder().setName(name).setSubject(name).setVersion(versions.getOrDefault(name, 0));
        }
        return schema.build();
    }

    /** Each record has the type that it was written with. */
    public Deserializer<DynamicMessage> protobufDeserializer() {
        return deserializer(
                SchemaType.SCHEMA_TYPE_PROTOBUF,
                (type, payload) -> DynamicMessage.parseFrom(
                        ((ProtoMessage) type).descriptor(), CodedInputStream.newInstance(payload)));
    }

    /** For a generated class, such as {@code protobufDeserializer(Order.parser())}. A record of another message fails. */
    public <T extends Message> Deserializer<T> protobufDeserializer(Parser<T> parser) {
        return deserializer(SchemaType.SCHEMA_TYPE_PROTOBUF, (type, payload) -> {
            T message = parser.parseFrom(payload);
            if (!message.getDescriptorForType().getFullName().equals(type.name())) {
                throw new RecordMismatch("it is a " + type.name() + ", and not a "
                        + message.getDescriptorForType().getFullName());
            }
            return message;
        });
    }

    /** Writes objects with Jackson, and fails those that do not match the JSON Schema. */
    public <T> Serializer<T> jsonSerializer(String schemaText, ObjectMapper mapper) {
        Schema schema = schema(SchemaType.SCHEMA_TYPE_JSON, schemaText).build();
        RecordType type = Resolved.of(schema, registry).parsed().recordType(List.of());
        return (topic, value) -> {
            try {
                byte[] payload = mapper.writeValueAsBytes(value);
                type.validate(ByteBuffer.wrap(payload));
                return Frame.write(id(topic, schema, () -> schema), List.of(), payload);
            } catch (JsonProcessingException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        };
    }

    public <T> Deserializer<T> jsonDeserializer(Class<T> target, ObjectMapper mapper) {
        return deserializer(
                SchemaType.SCHEMA_TYPE_JSON,
                (type, payload) -> mapper.readValue(
                        payload.array(), payload.arrayOffset() + payload.position(), payload.remaining(), target));
    }

    private interface PayloadReader<T> {
        T read(RecordType type, ByteBuffer payload) throws IOException;
    }

    private <T> Deserializer<T> deserializer(SchemaType expected, PayloadReader<T> reader) {
        return (topic, bytes) -> {
            Frame frame = Frame.of(ByteBuffer.wrap(bytes), null);
            ParsedSchema schema = parsed.of(frame).parsed();
            if (schema.type() != expected) {
                throw new RecordMismatch(frame.name() + " is " + SchemaJson.name(schema.type())
                        + ", and this deserializer reads " + SchemaJson.name(expected));
            }
            Frame.Body body = frame.body(schema);
            try {
                return reader.read(body.type(), body.payload());
            } catch (IOException malformed) {
                throw new UncheckedIOException(malformed);
            }
        };
    }

    private static Schema.Builder schema(SchemaType type, String text) {
        return Schema.newBuilder().setType(type).setText(text);
    }

    private int id(String topic, Object identity, Supplier<Schema> schema) {
        List<Object> key = List.of(topic, identity);
        Integer id = ids.get(key);
        if (id == null) {
            id = id(topic + suffix, schema.get());
            bounded(ids).put(key, id);
        }
        return id;
    }

    private int id(String subject, Schema schema) {
        return registers
                ? registry.register(subject, schema)
                : registry.lookup(subject, schema).getRegistered().getId();
    }

    private static <K, V> Map<K, V> bounded(Map<K, V> cache) {
        if (cache.size() >= IDS_MAX) {
            cache.clear();
        }
        return cache;
    }
}
