package io.lograft.cli.common;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Sizes and durations with units on the command line. */
@NullMarked
public final class QuantityConverters {
    private QuantityConverters() {}

    public static final class Bytes implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return parse(Quantity.BYTES, text);
        }
    }

    public static final class Millis implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return parse(Quantity.MILLIS, text);
        }
    }

    public static final class Seconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return parse(Quantity.SECONDS, text);
        }
    }

    public static final class IntBytes implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            long bytes = parse(Quantity.BYTES, text);
            if (bytes != (int) bytes) {
                throw new TypeConversionException(Values.shown(text) + " is out of range; give less than 2GiB");
            }
            return (int) bytes;
        }
    }

    private static long parse(Quantity quantity, String text) {
        try {
            return quantity.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new TypeConversionException(Values.shown(text) + " " + malformed.getMessage());
        }
    }
}
