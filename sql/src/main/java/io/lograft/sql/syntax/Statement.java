package io.lograft.sql.syntax;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectLexer;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.StatementContext;
import io.lograft.sql.grammar.DialectParser.TypeContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/** One statement of a script, without comments and its semicolon. */
public record Statement(List<Token> tokens) {
    /** The first words of KSQL and Flink statements that are not implemented. */
    private static final List<String> UNSUPPORTED = List.of(
            "ALTER STREAM",
            "ALTER SYSTEM",
            "ASSERT",
            "BEGIN STATEMENT SET",
            "DESCRIBE FUNCTION",
            "EXECUTE STATEMENT SET",
            "SPOOL");

    private static final Set<String> QUERY_STARTS = Set.of("SELECT", "WITH", "VALUES", "(", "INSERT");

    public int position() {
        return tokens.get(0).getStartIndex();
    }

    public String text() {
        return textBefore(tokens.size());
    }

    /** The statement as it was typed, up to the token with this index. */
    public Sql verbatim(int end) {
        return Sql.verbatim(position(), textBefore(end));
    }

    private String textBefore(int end) {
        Token last = tokens.get(end - 1);
        return last.getInputStream().getText(Interval.of(position(), last.getStopIndex()));
    }

    /** The token in upper case; empty beyond either end. */
    public String word(int index) {
        return index < 0 || index >= tokens.size()
                ? ""
                : tokens.get(index).getText().toUpperCase(Locale.ROOT);
    }

    public boolean isQuery() {
        return QUERY_STARTS.contains(word(0));
    }

    /** Whether it declares a table with Flink's {@code 'connector' = ...}. */
    public boolean namesFlinkConnector() {
        return word(0).equals("CREATE")
                && word(1).equals("TABLE")
                && Stream.iterate(0, i -> i < tokens.size(), i -> i + 1)
                        .anyMatch(i ->
                                word(i).equals("'CONNECTOR'") && word(i + 1).equals("="));
    }

    /** The USING of a join, if the statement creates a stream or a table. */
    public Optional<Token> usingInCreate() {
        boolean creates =
                word(0).equals("CREATE") && Set.of("STREAM", "TABLE").contains(word(word(1).equals("OR") ? 3 : 1));
        return Stream.iterate(0, i -> creates && i < tokens.size(), i -> i + 1)
                .dropWhile(i -> !word(i).equals("JOIN"))
                .filter(i -> word(i).equals("USING") && word(i + 1).equals("("))
                .findFirst()
                .map(tokens::get);
    }

    /** The name of the statement's kind, if it is known to be unsupported. */
    public Optional<String> unsupportedKind() {
        String start = word(0) + " " + word(1) + " " + word(2) + " ";
        return UNSUPPORTED.stream().filter(kind -> start.startsWith(kind + " ")).findFirst();
    }

    /** With its unquoted words in upper case, as ksqlDB reads names. Those of topics and connectors keep their case. */
    public Statement inUpperCase() {
        boolean keepsCase = word(0).equals("PRINT") || word(1).equals("CONNECTOR") || word(2).equals("CONNECTOR");
        return keepsCase
                ? this
                : new Statement(tokens.stream()
                        .<Token>map(token -> {
                            CommonToken copy = new CommonToken(token);
                            boolean quoted =
                                    token.getType() == DialectLexer.STRING || token.getType() == DialectLexer.QUOTED;
                            copy.setText(
                                    quoted ? token.getText() : token.getText().toUpperCase(Locale.ROOT));
                            return copy;
                        })
                        .toList());
    }

    /** Parses a type that stands in the place of a token. */
    public static TypeContext type(String text, Token place) {
        List<Token> tokens = new Script(text)
                .next().tokens().stream()
                        .<Token>map(token -> {
                            CommonToken copy = new CommonToken(token);
                            copy.setText(token.getText());
                            copy.setStartIndex(place.getStartIndex());
                            return copy;
                        })
                        .toList();
        return new DialectParser(new CommonTokenStream(new ListTokenSource(tokens))).type();
    }

    /** Throws {@code SqlError} if the statement is not in the grammar. */
    public StatementContext parse() {
        try {
            return parse(PredictionMode.SLL);
        } catch (SqlError needsContext) {
            return parse(PredictionMode.LL);
        }
    }

    private StatementContext parse(PredictionMode mode) {
        DialectParser parser = new DialectParser(new CommonTokenStream(new ListTokenSource(tokens)));
        parser.removeErrorListeners();
        parser.setErrorHandler(new BailErrorStrategy());
        parser.getInterpreter().setPredictionMode(mode);
        try {
            return parser.single().statement();
        } catch (ParseCancellationException failure) {
            Token token = failure.getCause() instanceof RecognitionException cause
                    ? cause.getOffendingToken()
                    : parser.getCurrentToken();
            throw new SqlError.Syntax(token.getStartIndex(), describe(token));
        }
    }

    private static String describe(Token token) {
        if (token.getType() == Token.EOF) {
            return "the statement is incomplete";
        }
        return token.getType() == DialectLexer.OTHER && "'\"`".contains(token.getText())
                ? "this quote is never closed"
                : "unexpected " + Values.shown(token.getText());
    }
}
