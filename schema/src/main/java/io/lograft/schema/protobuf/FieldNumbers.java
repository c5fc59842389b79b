package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers the fields of one generated message, so that no number of an earlier version gets a second meaning. */
final class FieldNumbers {
    /** Protobuf keeps these numbers for itself. */
    private static final int FIRST_FORBIDDEN = 19_000;

    private static final int LAST_FORBIDDEN = 19_999;

    private final List<Descriptor> versions;
    private final Set<Integer> used = new TreeSet<>();
    private final Set<Integer> assigned = new HashSet<>();
    private int highest;

    /** @param versions of the message, the newest first */
    FieldNumbers(List<Descriptor> versions) {
        this.versions = versions;
        for (Descriptor version : versions) {
            version.getFields().forEach(field -> used.add(field.getNumber()));
            for (DescriptorProto.ReservedRange range : version.toProto().getReservedRangeList()) {
                // Only single numbers are ours. A range that someone else reserved is passed over.
                if (range.getEnd() - range.getStart() == 1) {
                    used.add(range.getStart());
                }
            }
        }
        highest = used.stream().mapToInt(number -> number).max().orElse(0);
    }

    /** The field of this name in the newest version that has one. */
    private Optional<FieldDescriptor> earlier(String name) {
        return versions.stream()
                .flatMap(version -> Stream.ofNullable(version.findFieldByName(name)))
                .findFirst();
    }

    /** A dropped field that returns gets its number back, unless it has another type or another field has had the number. */
    int assign(String name, String type) {
        int number = earlier(name)
                .filter(field -> field.getContainingType().equals(versions.get(0))
                        || (typeOf(field).equals(type) && isOnlyName(field)))
                .map(FieldDescriptor::getNumber)
                .orElseGet(this::unused);
        assigned.add(number);
        return number;
    }

    /** As the generator writes it, without {@code optional}. */
    private static String typeOf(FieldDescriptor field) {
        FieldDescriptor single =
                field.isMapField() ? field.getMessageType().getFields().get(1) : field;
        String name = ProtoPrinter.type(single)
                .replace("." + field.getContainingType().getFullName() + ".", "");
        if (field.isMapField()) {
            return "map<string, " + name + ">";
        }
        return field.isRepeated() ? "repeated " + name : name;
    }

    private boolean isOnlyName(FieldDescriptor field) {
        return versions.stream()
                .flatMap(version -> Stream.ofNullable(version.findFieldByNumber(field.getNumber())))
                .allMatch(other -> other.getName().equals(field.getName()));
    }

    private int unused() {
        highest++;
        for (boolean moved = true; moved; ) {
            int candidate = highest;
            highest = versions.stream()
                    .flatMap(version -> version.toProto().getReservedRangeList().stream())
                    .filter(range -> range.getStart() <= candidate && candidate < range.getEnd())
                    .mapToInt(DescriptorProto.ReservedRange::getEnd)
                    .max()
                    .orElse(
                            candidate >= FIRST_FORBIDDEN && candidate <= LAST_FORBIDDEN
                                    ? LAST_FORBIDDEN + 1
                                    : candidate);
            moved = highest != candidate;
        }
        return highest;
    }

    /** The statement that reserves the numbers of dropped fields; empty if there are none. */
    String reserved() {
        String numbers = used.stream()
                .filter(number -> !assigned.contains(number))
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return numbers.isEmpty() ? "" : "reserved " + numbers + ";\n";
    }
}
