package io.lograft.sql.syntax;

import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/** A statement's failure, worded for its author. */
public sealed class SqlError extends RuntimeException {
    /** The position of an error that concerns the whole statement. */
    public static final int NOWHERE = -1;

    private static final long serialVersionUID = 1L;

    private final int position;

    /** A statement that a parser does not accept. */
    public static final class Syntax extends SqlError {
        private static final long serialVersionUID = 1L;

        public Syntax(int position, String problem) {
            super(position, "syntax error: " + problem);
        }
    }

    /** @param position the index of a code point in the script */
    public SqlError(int position, String message) {
        super(message);
        this.position = position;
    }

    public SqlError(String message) {
        this(NOWHERE, message);
    }

    public SqlError(Token token, String message) {
        this(token.getStartIndex(), message);
    }

    public SqlError(ParserRuleContext node, String message) {
        this(node.getStart(), message);
    }

    public int position() {
        return position;
    }

    /** This error, at the node unless it has a position. */
    public SqlError orAt(ParserRuleContext node) {
        return position == NOWHERE ? new SqlError(node, String.valueOf(getMessage())) : this;
    }
}
