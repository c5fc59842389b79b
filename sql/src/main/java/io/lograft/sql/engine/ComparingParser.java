package io.lograft.sql.engine;

import java.io.Reader;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlInOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.SourceStringReader;
import org.apache.flink.sql.parser.impl.FlinkSqlParserImpl;
import org.jspecify.annotations.Nullable;

/**
 * Flink's parser, but IN, SOME and ALL with a list become comparisons. Calcite would cast the list to the type of the value before it, and
 * find 5 in (5.1). After the parser, that cast looks like one that the user wrote. It also prepares for {@link NullTreatment}.
 */
final class ComparingParser extends FlinkSqlParserImpl {
    ComparingParser(Reader text) {
        super(text);
        if (text instanceof SourceStringReader source) {
            setOriginalSql(source.getSourceString());
        }
    }

    @Override
    public SqlNode parseSqlStmtEof() throws Exception {
        return rewritten(super.parseSqlStmtEof());
    }

    @Override
    public SqlNodeList parseSqlStmtList() throws Exception {
        return rewritten(super.parseSqlStmtList());
    }

    @Override
    public SqlNode parseSqlExpressionEof() throws Exception {
        return rewritten(super.parseSqlExpressionEof());
    }

    private static <N extends SqlNode> N rewritten(N root) {
        rewrite(root);
        return root;
    }

    /** In place, because Flink's statements cannot be copied. */
    private static void rewrite(@Nullable SqlNode node) {
        if (node instanceof SqlNodeList list) {
            list.forEach(ComparingParser::rewrite);
        } else if (node instanceof SqlCall call) {
            call.getOperandList().forEach(ComparingParser::rewrite);
            NullTreatment.permit(call);
        }
        if (node instanceof SqlBasicCall call
                && call.getOperator() instanceof SqlInOperator operator
                && call.operand(1) instanceof SqlNodeList list
                && !list.stream().allMatch(ComparingParser::survivesCast)) {
            SqlOperator comparison = operator instanceof SqlQuantifyOperator quantified
                    ? RelOptUtil.op(quantified.comparisonKind, SqlStdOperatorTable.EQUALS)
                    : call.getKind() == SqlKind.IN ? SqlStdOperatorTable.EQUALS : SqlStdOperatorTable.NOT_EQUALS;
            SqlOperator connective = call.getKind() == SqlKind.IN || call.getKind() == SqlKind.SOME
                    ? SqlStdOperatorTable.OR
                    : SqlStdOperatorTable.AND;
            SqlCall all = join(
                    connective,
                    list.stream()
                            .map(item -> compare(comparison, call.operand(0), item))
                            .toList());
            call.setOperator(all.getOperator());
            call.setOperand(0, all.operand(0));
            call.setOperand(1, all.operand(1));
        }
    }

    /** An integer that does not fit is refused when it is cast. */
    private static boolean survivesCast(SqlNode item) {
        return item instanceof SqlCharStringLiteral
                || (item instanceof SqlNumericLiteral number && number.isExact() && number.isInteger())
                || SqlUtil.isNullLiteral(item, false);
    }

    private static SqlCall compare(SqlOperator comparison, SqlNode value, SqlNode item) {
        if (value instanceof SqlCall left
                && item instanceof SqlCall right
                && left.getKind() == SqlKind.ROW
                && right.getKind() == SqlKind.ROW
                && left.operandCount() == right.operandCount()
                && (comparison.kind == SqlKind.EQUALS || comparison.kind == SqlKind.NOT_EQUALS)) {
            return join(
                    comparison.kind == SqlKind.EQUALS ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR,
                    IntStream.range(0, left.operandCount())
                            .mapToObj(i -> compare(comparison, left.operand(i), right.operand(i)))
                            .toList());
        }
        return comparison.createCall(item.getParserPosition(), SqlNode.clone(value), item);
    }

    /** A balanced tree, so that a long list does not exhaust the stack. */
    private static SqlCall join(SqlOperator connective, List<SqlCall> terms) {
        int half = terms.size() / 2;
        return half == 0
                ? terms.get(0)
                : connective.createCall(
                        terms.get(0).getParserPosition(),
                        join(connective, terms.subList(0, half)),
                        join(connective, terms.subList(half, terms.size())));
    }
}
