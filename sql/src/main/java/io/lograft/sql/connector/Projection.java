package io.lograft.sql.connector;

import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.io.Serializable;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The fields that a query reads. Declared columns are all decoded nevertheless, so that, as in KSQL, all queries skip the same records.
 *
 * @param columns indexes of the relation's columns, which the pseudocolumns follow
 */
record Projection(Relation relation, List<Integer> columns, List<Pseudocolumn> pseudocolumns) implements Serializable {
    static Projection all(Relation relation) {
        return new Projection(
                relation, IntStream.range(0, relation.columns().size()).boxed().toList(), List.of());
    }

    /** For each field, its index in a decoded row. */
    int[] fields() {
        int first = relation.columns().size();
        return IntStream.concat(
                        columns.stream().mapToInt(Integer::intValue),
                        IntStream.range(first, first + pseudocolumns.size()))
                .toArray();
    }

    /** The pseudocolumn's field, or -1. */
    int indexOf(Pseudocolumn column) {
        return pseudocolumns.contains(column) ? columns.size() + pseudocolumns.indexOf(column) : -1;
    }
}
