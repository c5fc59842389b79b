package io.lograft.sql.access;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.syntax.Words;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Finds the parts of the dialect that reach Flink unchecked, and so are for administrators. Pure. */
public final class Restrictions {
    /** They load the class that their argument names. */
    private static final Set<String> CLASS_FUNCTIONS = Set.of("OBJECT_OF", "OBJECT_UPDATE");

    private Restrictions() {}

    /** The first such part of the statement. */
    public static Optional<String> find(ParseTree node) {
        if (node instanceof TerminalNode terminal) {
            return ofToken(terminal);
        }
        if (node instanceof DialectParser.CallContext call
                && CLASS_FUNCTIONS.contains(Words.upper(call.identifier()))) {
            return Optional.of("the function " + Words.upper(call.identifier()));
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            Optional<String> found = find(node.getChild(i));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> ofToken(TerminalNode token) {
        int type = token.getSymbol().getType();
        if (type == DialectParser.HINT) {
            // OPTIONS can replace a table's topic or connector.
            return Optional.of("a hint");
        }
        // These two rules accept any token, with which Flink could read a different statement than this grammar did.
        boolean unchecked = token.getParent() instanceof DialectParser.FrameContext
                || token.getParent() instanceof DialectParser.ObjectNameContext;
        return unchecked && type != DialectParser.STRING && !token.getText().matches("[\\p{L}\\p{N}_.-]+")
                ? Optional.of(Values.shown(token.getText()) + " in a name or a window frame")
                : Optional.empty();
    }
}
