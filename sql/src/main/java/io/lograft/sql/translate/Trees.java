package io.lograft.sql.translate;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;

/** Searches parse trees. */
final class Trees {
    private Trees() {}

    /** The node and all below it. */
    static Stream<ParseTree> all(ParseTree node) {
        return Stream.concat(
                Stream.of(node),
                IntStream.range(0, node.getChildCount())
                        .mapToObj(node::getChild)
                        .flatMap(Trees::all));
    }

    static boolean contains(ParseTree node, Class<?> kind) {
        return all(node).anyMatch(kind::isInstance);
    }
}
