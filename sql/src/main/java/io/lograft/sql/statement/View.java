package io.lograft.sql.statement;

import io.lograft.sql.grammar.DialectParser.SelectStatementContext;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** CREATE VIEW. Flink stores the view, but its query means what it would mean as a statement. */
record View(Call call) {
    /** The statement in Flink SQL; empty unless it creates a view whose query is in the dialect's grammar. */
    Optional<Sql> translate() throws IOException {
        Statement statement = call.statement();
        int count = statement.tokens().size();
        int as = IntStream.range(0, count)
                .filter(i -> statement.word(i).equals("AS"))
                .findFirst()
                .orElse(count);
        boolean createsView = statement.word(0).equals("CREATE")
                && IntStream.rangeClosed(1, 2).anyMatch(i -> statement.word(i).equals("VIEW"));
        if (!createsView || as >= count - 1 || call.session().isFlinkSql()) {
            return Optional.empty();
        }
        Statement body = new Statement(statement.tokens().subList(as + 1, count));
        SelectStatementContext select;
        try {
            if (!(call.session().dialect().parse(body) instanceof SelectStatementContext parsed)) {
                return Optional.empty();
            }
            select = parsed;
        } catch (SqlError.Syntax flinksOwn) {
            return Optional.empty();
        }
        var unused = new CustomTypes(call).expand(select);
        Translation query = QueryTranslator.translate(select.topQuery(), QueryTranslator.Target.VIEW, call.context());
        if (select.topQuery().emit != null || query.grace().isPresent()) {
            throw new SqlError(
                    select,
                    "a view cannot have EMIT, WINDOW or WITHIN; use CREATE STREAM or CREATE TABLE ... AS SELECT");
        }
        call.notices(query);
        return Optional.of(Sql.join(List.of(statement.verbatim(as + 1), query.sql())));
    }
}
