package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;

/**
 * What a file takes once it is linked.
 *
 * @param nameChars of the full names of all its declarations, each of which repeats its scope
 */
record DescriptorSize(long heapBytes, long nameChars) {
    private static final long BYTES_PER_FILE = 2 << 10;
    private static final long BYTES_PER_PART = 300;
    private static final long BYTES_PER_VALUE = 60;
    private static final long BYTES_PER_BYTE = 4;

    static DescriptorSize of(FileDescriptorProto file) {
        String name = file.getPackage();
        // Each prefix of the package is a declaration too.
        long prefixes = name.length() * name.chars().filter(each -> each == '.').count();
        return of(file, name.length())
                .plus(new DescriptorSize(
                        BYTES_PER_FILE + BYTES_PER_BYTE * file.getSerializedSize() + prefixes, prefixes));
    }

    private static DescriptorSize of(Message part, long scopeChars) {
        FieldDescriptor name = part.getDescriptorForType().findFieldByName("name");
        long own = name == null
                ? 0
                : scopeChars + 1 + part.getField(name).toString().length();
        DescriptorSize size = new DescriptorSize(BYTES_PER_PART + 2 * own, own);
        for (Map.Entry<FieldDescriptor, Object> field : part.getAllFields().entrySet()) {
            for (Object value : field.getValue() instanceof List<?> values ? values : List.of(field.getValue())) {
                size = size.plus(
                        value instanceof Message inner ? of(inner, own) : new DescriptorSize(BYTES_PER_VALUE, 0));
            }
        }
        return size;
    }

    private DescriptorSize plus(DescriptorSize other) {
        return new DescriptorSize(heapBytes + other.heapBytes, nameChars + other.nameChars);
    }
}
