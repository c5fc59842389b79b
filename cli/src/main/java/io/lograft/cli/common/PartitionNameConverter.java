package io.lograft.cli.common;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** For options that take {@code TOPIC[:PARTITION]}. */
public final class PartitionNameConverter implements ITypeConverter<PartitionName> {
    @Override
    public PartitionName convert(String text) {
        try {
            return PartitionName.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new TypeConversionException(malformed.getMessage());
        }
    }
}
