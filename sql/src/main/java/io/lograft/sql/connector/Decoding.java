package io.lograft.sql.connector;

import io.lograft.base.text.Values;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.RecordDecoder;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Turns each record into a row, a text for {@link Progress#report}, both or neither. */
final class Decoding implements KafkaRecordDeserializationSchema<Either<RowData, String>> {
    private static final long serialVersionUID = 1L;

    private final Projection projection;
    private final int[] fields;
    private final TypeInformation<RowData> type;
    private final ReadPositions positions;
    private final Clients clients;
    private transient @Nullable RecordDecoder decoder;
    private transient boolean noted;

    Decoding(Projection projection, TypeInformation<RowData> type, ReadPositions positions, Clients clients) {
        this.positions = positions;
        this.clients = clients;
        this.projection = projection;
        fields = projection.fields();
        this.type = type;
    }

    @Override
    public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<Either<RowData, String>> out) {
        if (decoder == null) {
            decoder = new RecordDecoder(
                    projection.relation(),
                    projection.columns()::contains,
                    projection.pseudocolumns(),
                    clients.registry());
        }
        positions.set(record.partition(), record.offset() + 1);
        GenericRowData row;
        try {
            row = decoder.decode(record);
        } catch (BadRecord bad) {
            out.collect(Either.Right(bad.getMessage()));
            return;
        }
        String unknown = noted ? null : decoder.unknownField();
        if (unknown != null) {
            noted = true;
            out.collect(
                    Either.Right(
                            Progress.NOTE + "the field " + Values.shown(unknown) + " of topic " + record.topic()
                                    + ", partition " + record.partition() + ", offset " + record.offset()
                                    + " is not in the result, because the columns were inferred from a sample; declare them with CREATE STREAM"));
        }
        if (row != null) {
            GenericRowData projected = new GenericRowData(row.getRowKind(), fields.length);
            for (int i = 0; i < fields.length; i++) {
                projected.setField(i, row.getField(fields[i]));
            }
            out.collect(Either.Left(projected));
        }
    }

    @Override
    public TypeInformation<Either<RowData, String>> getProducedType() {
        return Types.EITHER(type, Types.STRING);
    }
}
