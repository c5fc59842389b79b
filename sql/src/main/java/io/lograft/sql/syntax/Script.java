package io.lograft.sql.syntax;

import io.lograft.sql.grammar.DialectLexer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;

/** Statements separated by semicolons. Only the current statement's tokens are held. */
public final class Script implements Iterator<Statement> {
    private static final int STATEMENT_TOKENS_MAX = 100_000;

    private final String text;
    private final DialectLexer lexer;
    private Token next;

    /** Both count from 1. */
    public record Position(int line, int column) {}

    public Script(String text) {
        this.text = text;
        lexer = new DialectLexer(CharStreams.fromString(text));
        next = lexer.nextToken();
    }

    @Override
    public boolean hasNext() {
        while (next.getChannel() == Token.HIDDEN_CHANNEL || next.getType() == DialectLexer.SEMICOLON) {
            next = lexer.nextToken();
        }
        return next.getType() != Token.EOF;
    }

    @Override
    public Statement next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        List<Token> tokens = new ArrayList<>();
        for (; next.getType() != Token.EOF && next.getType() != DialectLexer.SEMICOLON; next = lexer.nextToken()) {
            if (next.getChannel() != Token.HIDDEN_CHANNEL) {
                tokens.add(next);
            }
            if (tokens.size() > STATEMENT_TOKENS_MAX) {
                throw new SqlError(
                        tokens.get(0), "the statement has more than " + STATEMENT_TOKENS_MAX + " tokens; split it");
            }
        }
        return new Statement(tokens);
    }

    /** The position of the code point with this index. */
    public Position position(int index) {
        int line = 1;
        int column = 1;
        for (int codePoint : text.codePoints().limit(index).toArray()) {
            line += codePoint == '\n' ? 1 : 0;
            column = codePoint == '\n' ? 1 : column + 1;
        }
        return new Position(line, column);
    }
}
