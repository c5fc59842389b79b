package io.lograft.schema.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.type.CalendarPeriodProto;
import com.google.type.ColorProto;
import com.google.type.DateProto;
import com.google.type.DateTimeProto;
import com.google.type.DayOfWeekProto;
import com.google.type.DecimalProto;
import com.google.type.ExprProto;
import com.google.type.FractionProto;
import com.google.type.IntervalProto;
import com.google.type.LatLngProto;
import com.google.type.MoneyProto;
import com.google.type.MonthProto;
import com.google.type.PhoneNumberProto;
import com.google.type.PostalAddressProto;
import com.google.type.QuaternionProto;
import com.google.type.TimeOfDayProto;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.Reading;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a schema may import: its references, and those that Confluent's clients expect a registry to know. */
final class Imports {
    private static final String META = """
            syntax = "proto3";
            package confluent;
            import "google/protobuf/descriptor.proto";
            message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }
            extend google.protobuf.FileOptions { Meta file_meta = 1088; }
            extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
            extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
            extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
            extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
            """;
    private static final String DECIMAL = """
            syntax = "proto3";
            package confluent.type;
            message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
            """;
    private static final Map<String, String> CONFLUENT = Map.of(
            "confluent/meta.proto",
            META,
            "confluent/type/decimal.proto",
            DECIMAL,
            "confluent/types/decimal.proto",
            DECIMAL);

    private static final Map<String, FileDescriptor> GOOGLE = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor(),
                    CalendarPeriodProto.getDescriptor(),
                    ColorProto.getDescriptor(),
                    DateProto.getDescriptor(),
                    DateTimeProto.getDescriptor(),
                    DayOfWeekProto.getDescriptor(),
                    DecimalProto.getDescriptor(),
                    ExprProto.getDescriptor(),
                    FractionProto.getDescriptor(),
                    IntervalProto.getDescriptor(),
                    LatLngProto.getDescriptor(),
                    MoneyProto.getDescriptor(),
                    MonthProto.getDescriptor(),
                    PhoneNumberProto.getDescriptor(),
                    PostalAddressProto.getDescriptor(),
                    QuaternionProto.getDescriptor(),
                    TimeOfDayProto.getDescriptor())
            .collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, file -> file));

    private final Map<String, FileDescriptor> files = new HashMap<>(GOOGLE);
    private final Reading reading;

    Imports(Reading reading) {
        this.reading = reading;
    }

    Reading reading() {
        return reading;
    }

    static boolean isBuiltIn(String name) {
        return GOOGLE.containsKey(name) || CONFLUENT.containsKey(name);
    }

    /** Whether all schemas use this one instance. */
    static boolean isShared(FileDescriptor file) {
        return file.equals(GOOGLE.get(file.getName()));
    }

    boolean has(String name) {
        return files.containsKey(name);
    }

    /** Google's files are never replaced, because they import each other. */
    void add(String name, Supplier<FileDescriptor> parser) {
        if (!has(name)) {
            files.put(name, parser.get());
        }
    }

    FileDescriptor link(FileDescriptorProto proto) {
        Limits.checkNames(DescriptorSize.of(proto).nameChars());
        try {
            return FileDescriptor.buildFrom(
                    proto, proto.getDependencyList().stream().map(this::file).toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException | IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw Limits.invalid("the Protobuf schema is invalid: " + Limits.detail(invalid.getMessage()));
        }
    }

    private FileDescriptor file(String name) {
        String builtIn = CONFLUENT.get(name);
        if (builtIn != null) {
            add(name, () -> ProtoFiles.parse(name, builtIn, this));
        }
        FileDescriptor file = files.get(name);
        if (file == null) {
            throw Limits.invalid("the schema imports " + Values.shown(name)
                    + "; register that file, and add a reference of that name");
        }
        return file;
    }

    /** The file and all that it imports, also indirectly. */
    static Set<FileDescriptor> closure(FileDescriptor file) {
        Set<FileDescriptor> all = new LinkedHashSet<>();
        Deque<FileDescriptor> open = new ArrayDeque<>(List.of(file));
        while (!open.isEmpty()) {
            FileDescriptor next = open.pop();
            if (all.add(next)) {
                open.addAll(next.getDependencies());
            }
        }
        return all;
    }
}
