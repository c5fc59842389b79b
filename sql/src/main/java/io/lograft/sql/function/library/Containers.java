package io.lograft.sql.function.library;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Functions of arrays and maps. NULL is an element like any other. */
public final class Containers {
    private static final int CUBE_LENGTH_MAX = 16;

    private Containers() {}

    @TakesNull
    public static <T> @Nullable List<T> arrayConcat(@Nullable List<T> first, @Nullable List<T> second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @TakesNull
    public static <K, V> @Nullable Map<K, V> mapUnion(@Nullable Map<K, V> first, @Nullable Map<K, V> second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        Map<K, V> union = new LinkedHashMap<>(first);
        union.putAll(second);
        return union;
    }

    /** A row compares its fields by content, also bytes. */
    @TakesNull
    public static <T> boolean arrayContains(@Nullable List<T> array, @Nullable T wanted) {
        return array != null
                && array.stream().anyMatch(element -> Row.of(element).equals(Row.of(wanted)));
    }

    public static <T> boolean same(T one, T other) {
        return Row.of(one).equals(Row.of(other));
    }

    public static <T> List<T> arrayExcept(List<T> array, List<T> removed) {
        List<T> kept = new ArrayList<>();
        for (T element : array) {
            if (!arrayContains(removed, element) && !arrayContains(kept, element)) {
                kept.add(element);
            }
        }
        return kept;
    }

    public static <T> List<T> arrayIntersect(List<T> first, List<T> second) {
        return arrayExcept(first, arrayExcept(first, second));
    }

    public static List<Boolean> arraySort(List<Boolean> array, boolean ascending) {
        return array.stream()
                .sorted(Comparator.nullsLast(
                        ascending ? Comparator.<Boolean>naturalOrder() : Comparator.<Boolean>reverseOrder()))
                .toList();
    }

    @TakesNull
    public static <T> @Nullable String arrayJoin(
            @Nullable List<T> array, @Nullable String delimiter, @Nullable String forNull) {
        return array == null || forNull == null
                ? null
                : array.stream()
                        .map(element -> element == null ? forNull : Casts.text(element))
                        .collect(Collectors.joining(Objects.toString(delimiter, "")));
    }

    @TakesNull
    public static <T> @Nullable List<T> slice(@Nullable List<T> array, @Nullable Long first, @Nullable Long last) {
        return array == null
                ? null
                : array.subList(
                        first == null ? 0 : Math.toIntExact(first - 1),
                        last == null ? array.size() : Math.toIntExact(last));
    }

    /** The longer array's further elements are ignored. */
    public static <V> Map<String, V> asMap(List<String> keys, List<V> values) {
        Map<String, V> map = new LinkedHashMap<>();
        IntStream.range(0, Math.min(keys.size(), values.size())).forEach(i -> map.put(keys.get(i), values.get(i)));
        return map;
    }

    /** An array of the type {@code ARRAY<STRUCT<K STRING, V ...>>}. */
    public static <V> @Nullable Object entries(LogicalType type, Map<String, V> map, boolean sorted) {
        List<Map.Entry<String, V>> entries = new ArrayList<>(map.entrySet());
        if (sorted) {
            entries.sort(Map.Entry.comparingByKey(Comparator.nullsLast(Comparator.naturalOrder())));
        }
        return entries.stream()
                .map(entry -> Row.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** Every way to replace some of the elements by NULL. */
    public static <T> List<List<@Nullable T>> cube(List<T> array) {
        if (array.size() > CUBE_LENGTH_MAX) {
            throw new IllegalArgumentException("a cube has at most " + CUBE_LENGTH_MAX + " dimensions");
        }
        List<List<@Nullable T>> cube = List.of(List.of());
        for (T element : array) {
            List<List<@Nullable T>> longer = new ArrayList<>();
            for (List<@Nullable T> prefix : cube) {
                for (int kept = 0; kept < (element == null ? 1 : 2); kept++) {
                    List<@Nullable T> row = new ArrayList<>(prefix);
                    row.add(kept == 0 ? null : element);
                    longer.add(row);
                }
            }
            cube = longer;
        }
        return cube;
    }
}
