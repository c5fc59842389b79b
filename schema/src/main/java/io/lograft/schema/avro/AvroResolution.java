package io.lograft.schema.avro;

import io.lograft.base.text.Values;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Steps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes.Decimal;
import org.apache.avro.Schema;

/**
 * The rules of schema resolution in Avro's specification. Unlike Avro's own checker, it names fields, and refuses a change of
 * scale or time unit, which would change the values that are read.
 */
final class AvroResolution {
    private static final Map<Schema.Type, Set<Schema.Type>> PROMOTIONS = Map.of(
            Schema.Type.INT, Set.of(Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.LONG, Set.of(Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.FLOAT, Set.of(Schema.Type.DOUBLE),
            Schema.Type.STRING, Set.of(Schema.Type.BYTES),
            Schema.Type.BYTES, Set.of(Schema.Type.STRING));

    private final List<Incompatibility> problems = new ArrayList<>();
    private final Set<List<String>> compared = new HashSet<>();

    private final Steps steps;

    private AvroResolution(Steps steps) {
        this.steps = steps;
    }

    static List<Incompatibility> problems(Schema reader, Schema writer, Steps steps) {
        AvroResolution resolution = new AvroResolution(steps);
        resolution.compare(reader, writer, "");
        return resolution.problems;
    }

    private void compare(Schema reader, Schema writer, String path) {
        steps.take();
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(reader, branch, path));
        } else if (reader.isUnion()) {
            branch(reader, writer)
                    .ifPresentOrElse(
                            branch -> compare(branch, writer, path),
                            () -> add(
                                    path,
                                    "MISSING_UNION_BRANCH",
                                    "the reader's union has no branch for " + shown(writer)));
        } else if (reader.getType() != writer.getType() && !isPromoted(reader, writer)) {
            add(path, "TYPE_MISMATCH", "the reader's " + shown(reader) + " cannot read the writer's " + shown(writer));
        } else if (!isNamed(reader)) {
            compareContent(reader, writer, path);
        } else if (!reader.getName().equals(writer.getName())
                && !reader.getAliases().contains(writer.getFullName())) {
            add(path, "NAME_MISMATCH", "the reader's " + shown(reader) + " needs the alias " + shown(writer));
        } else if (compared.add(List.of(reader.getFullName(), writer.getFullName()))) {
            compareContent(reader, writer, path);
        }
    }

    /** An exact match goes first, as in Avro's readers. */
    private Optional<Schema> branch(Schema union, Schema writer) {
        Integer exact = union.getIndexNamed(writer.getFullName());
        if (exact != null && union.getTypes().get(exact).getType() == writer.getType()) {
            return Optional.of(union.getTypes().get(exact));
        }
        steps.takeSmall(4L * union.getTypes().size());
        List<Predicate<Schema>> matches = List.of(
                branch -> branch.getType() == writer.getType()
                        && isNamed(branch)
                        && (branch.getAliases().contains(writer.getFullName())
                                || (branch.getType() == Schema.Type.RECORD
                                        && branch.getName().equals(writer.getName()))),
                branch -> isPromoted(branch, writer));
        return matches.stream()
                .flatMap(match -> union.getTypes().stream().filter(match))
                .findFirst();
    }

    private static boolean isPromoted(Schema reader, Schema writer) {
        return PROMOTIONS.getOrDefault(writer.getType(), Set.of()).contains(reader.getType());
    }

    private static boolean isNamed(Schema schema) {
        return schema.getType() == Schema.Type.RECORD
                || schema.getType() == Schema.Type.ENUM
                || schema.getType() == Schema.Type.FIXED;
    }

    private void compareContent(Schema reader, Schema writer, String path) {
        switch (reader.getType()) {
            case RECORD -> reader.getFields().forEach(field -> compareField(field, writer, path));
            case ARRAY -> compare(reader.getElementType(), writer.getElementType(), path + "[]");
            case MAP -> compare(reader.getValueType(), writer.getValueType(), path + "[]");
            case ENUM ->
                writer.getEnumSymbols().stream()
                        .filter(symbol -> !reader.hasEnumSymbol(symbol) && reader.getEnumDefault() == null)
                        .findFirst()
                        .ifPresent(symbol -> add(
                                path,
                                "MISSING_ENUM_SYMBOLS",
                                "the reader's enum has neither the symbol " + Values.shown(symbol) + " nor a default"));
            default -> compareScalar(reader, writer, path);
        }
    }

    private void compareField(Schema.Field field, Schema writer, String parent) {
        String path = Incompatibility.child(parent, field.name());
        // Avro's readers rename the writer's fields first.
        Optional<Schema.Field> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .flatMap(name -> Stream.ofNullable(writer.getField(name)))
                .findFirst();
        if (written.isPresent()) {
            compare(field.schema(), written.get().schema(), path);
        } else if (!field.hasDefaultValue()) {
            add(path, "READER_FIELD_MISSING_DEFAULT_VALUE", "the writer lacks it, so the reader needs a default");
        }
    }

    private void compareScalar(Schema reader, Schema writer, String path) {
        LogicalType read = reader.getLogicalType();
        LogicalType written = writer.getLogicalType();
        if (reader.getType() == Schema.Type.FIXED && reader.getFixedSize() != writer.getFixedSize()) {
            add(
                    path,
                    "FIXED_SIZE_MISMATCH",
                    "the reader has " + reader.getFixedSize() + " bytes, and the writer " + writer.getFixedSize());
        } else if (read instanceof Decimal to && written instanceof Decimal from) {
            if (to.getScale() != from.getScale() || to.getPrecision() < from.getPrecision()) {
                add(
                        path,
                        "DECIMAL_MISMATCH",
                        "the reader's decimal(" + to.getPrecision() + "," + to.getScale()
                                + ") cannot read the writer's decimal(" + from.getPrecision() + "," + from.getScale()
                                + ")");
            }
        } else if (read != null && written != null && !unit(read).equals(unit(written))) {
            add(
                    path,
                    "LOGICAL_TYPE_MISMATCH",
                    "the reader's " + read.getName() + " would misread the writer's " + written.getName());
        }
    }

    private static String unit(LogicalType type) {
        return type.getName().replace("local-", "");
    }

    private static String shown(Schema schema) {
        return isNamed(schema) ? Values.shown(schema.getFullName()) : schema.getName();
    }

    private void add(String path, String rule, String detail) {
        if (problems.size() < Incompatibility.REPORTED_MAX) {
            problems.add(new Incompatibility(path, rule, detail));
        }
    }
}
