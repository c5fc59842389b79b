package io.lograft.sql.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Flink SQL whose pieces know where in the script they came from, so that Flink's errors point at what the user typed. */
public final class Sql {
    public static final Sql EMPTY = new Sql(List.of());

    private static final int PIECES_MAX = 200_000;
    private static final int CHARACTERS_MAX = 8 << 20;

    private final List<Piece> pieces;

    /** A column, or another value that comes from outside an expression. Its type is in Flink's syntax. */
    public record Operand(String text, String type) {
        @Override
        public String toString() {
            return text;
        }
    }

    private record Piece(
            String text,
            int origin,
            boolean verbatim,
            @Nullable Operand operand) {}

    private Sql(List<Piece> pieces) {
        // A rewrite may repeat its operand, so nesting can multiply the size.
        if (pieces.size() > PIECES_MAX
                || pieces.stream()
                                .mapToLong(piece -> piece.text.length()
                                        + (piece.operand == null ? 0L : piece.operand.type.length()))
                                .sum()
                        > CHARACTERS_MAX) {
            throw new SqlError("the statement is too complex; simplify it");
        }
        this.pieces = pieces;
    }

    public static Sql verbatim(int origin, String text) {
        return new Sql(List.of(new Piece(text, origin, true, null)));
    }

    public static Sql of(Token token) {
        return verbatim(token.getStartIndex(), token.getText());
    }

    /** Each part is {@code Sql}, a list of them to separate by commas, or text that is attributed to the node. */
    public static Sql of(ParserRuleContext node, Object... parts) {
        List<Piece> pieces = new ArrayList<>();
        for (Object part : parts) {
            add(pieces, node.getStart().getStartIndex(), part);
        }
        return new Sql(pieces);
    }

    private static void add(List<Piece> pieces, int origin, Object part) {
        if (part instanceof Sql sql) {
            pieces.addAll(sql.pieces);
        } else if (part instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                add(pieces, origin, i == 0 ? EMPTY : ",");
                add(pieces, origin, list.get(i));
            }
        } else {
            pieces.add(new Piece(part.toString(), origin, false, part instanceof Operand operand ? operand : null));
        }
    }

    public static Sql join(List<Sql> parts) {
        return parts.size() == 1
                ? parts.get(0)
                : new Sql(parts.stream().flatMap(part -> part.pieces.stream()).toList());
    }

    public List<Operand> operands() {
        return pieces.stream()
                .flatMap(piece -> Stream.ofNullable(piece.operand))
                .distinct()
                .toList();
    }

    /** The text, with something else in the place of each operand. */
    public String replacing(Function<Operand, String> replacement) {
        return pieces.stream()
                .map(piece -> piece.operand == null ? piece.text : replacement.apply(piece.operand))
                .collect(Collectors.joining(" "));
    }

    /** A quoted identifier. */
    public static String name(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /** A string literal. */
    public static String string(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The position in the script of a line and column of this text, which count from 1. */
    public int origin(int line, int column) {
        String text = toString();
        int lineStart = 0;
        for (int i = 1; i < line; i++) {
            lineStart = text.indexOf('\n', lineStart) + 1;
        }
        int offset = Math.max(0, lineStart + column - 1);
        for (Piece piece : pieces) {
            if (offset <= piece.text.length()) {
                return piece.origin + (piece.verbatim ? piece.text.codePointCount(0, offset) : 0);
            }
            offset -= piece.text.length() + 1;
        }
        return SqlError.NOWHERE;
    }

    @Override
    public String toString() {
        return pieces.stream().map(Piece::text).collect(Collectors.joining(" "));
    }
}
