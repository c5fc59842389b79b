package io.lograft.sql.statement;

import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.service.access.AccessFailure;
import io.lograft.service.access.Right;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.sql.access.Access;
import io.lograft.sql.access.Restrictions;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.Results;
import io.lograft.sql.engine.Session;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.StatementContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.syntax.Variables;
import io.lograft.sql.syntax.Words;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.Topic;

/** Executes a statement. One that the dialect's grammar does not accept is Flink's. Thread-safe. */
public final class Executor {
    private static final int COLUMNS_SHOWN_MAX = 30;

    private final Services services;

    public Executor(Services services) {
        this.services = services;
    }

    /**
     * Returns the session for the following statements.
     *
     * @throws SqlError if the statement fails
     * @throws AccessFailure if the caller may not run it
     */
    public Session execute(Statement statement, Session session, Access access, Results out) throws IOException {
        Optional<Statement> substituted = Variables.substitute(statement, session.variables());
        try {
            return executeFinal(substituted.orElse(statement), session, access, out);
        } catch (SqlError error) {
            throw substituted.isEmpty()
                    ? error
                    : new SqlError(statement.position(), String.valueOf(error.getMessage()));
        }
    }

    private Session executeFinal(Statement statement, Session session, Access access, Results out) throws IOException {
        statement.unsupportedKind().ifPresent(kind -> {
            throw new SqlError(kind + " is not supported; docs/sql/reference.md lists the statements");
        });
        access.confirm();
        session.restrictedPart().ifPresent(access::useAdministration);
        Call call = new Call(services, statement, session, services.planner().relations(session, access), out);
        try {
            return execute(call);
        } catch (SqlError error) {
            throw withHint(error, call);
        } catch (CommandFailure connect) {
            String why = String.valueOf(connect.getMessage());
            throw connect.exitCode() == ExitCode.NOT_ALLOWED
                    ? new AccessFailure(AccessFailure.Kind.DENIED, why)
                    : new SqlError(why);
        } catch (TimeoutException timeout) {
            throw new SqlError("the cluster at " + services.settings().client().get("bootstrap.servers")
                    + " does not respond: " + timeout.getMessage() + "; see `lograft cluster health`");
        } catch (LograftException | RecordMismatch registry) {
            throw new SqlError(String.valueOf(registry.getMessage()));
        } catch (KafkaException failure) {
            throw new SqlError(FlinkErrors.cause(failure));
        }
    }

    private static Session execute(Call call) throws IOException, CommandFailure {
        Statement statement = call.statement();
        if (statement.namesFlinkConnector() || (call.session().isFlinkSql() && statement.isQuery())) {
            return new FlinkStatement(call).execute();
        }
        StatementContext tree;
        try {
            tree = call.session().dialect().parse(statement);
        } catch (SqlError.Syntax ours) {
            statement.usingInCreate().ifPresent(using -> {
                throw new SqlError(
                        using,
                        "the query of a stream or table cannot join with USING; write ON a.column = b.column instead of USING (column)");
            });
            try {
                return new FlinkStatement(call).execute();
            } catch (SqlError.Syntax flinks) {
                // The parser that got further is the one for which the statement was written.
                throw flinks.position() > ours.position() ? flinks : ours;
            }
        }
        if (call.access().principal() != null) {
            Restrictions.find(tree).ifPresent(call.access()::useAdministration);
        }
        var unused = new CustomTypes(call).expand(tree);
        return dispatch(tree, call);
    }

    private static Session dispatch(StatementContext tree, Call call) throws IOException, CommandFailure {
        if (tree instanceof DialectParser.SetContext set) {
            return set(set, call);
        } else if (tree instanceof DialectParser.UnsetContext unset) {
            return call.session().without(Session.name(Words.unquote(unset.key.getText())));
        } else if (tree instanceof DialectParser.DefineContext define) {
            return call.session().withVariable(variable(define.identifier()), Words.text(define.STRING()));
        } else if (tree instanceof DialectParser.UndefineContext undefine) {
            return call.session().withVariable(variable(undefine.identifier()), null);
        } else if (tree instanceof DialectParser.RunScriptContext) {
            throw new SqlError(
                    "RUN SCRIPT reads a file of the client, so it needs `lograft sql`; send the file's statements instead");
        } else if (tree instanceof DialectParser.CreateTypeContext create) {
            new CustomTypes(call).create(create);
        } else if (tree instanceof DialectParser.DropTypeContext drop) {
            new CustomTypes(call).drop(drop);
        } else if (tree instanceof DialectParser.SelectStatementContext select) {
            new Select(call).execute(select.topQuery());
        } else if (tree instanceof DialectParser.ExplainContext explain) {
            new Explain(call).execute(explain);
        } else if (tree instanceof DialectParser.CreateContext create) {
            new Create(call, create).execute();
        } else if (tree instanceof DialectParser.InsertValuesContext insert) {
            new InsertValues(call, insert).execute();
        } else if (tree instanceof DialectParser.InsertQueryContext insert) {
            new InsertQuery(call).execute(insert);
        } else if (tree instanceof DialectParser.DropContext drop) {
            new Drop(call).drop(drop);
        } else if (tree instanceof DialectParser.TerminateContext terminate) {
            new Drop(call).terminate(terminate);
        } else if (tree instanceof DialectParser.PauseContext pause) {
            new Pause(call).execute(pause);
        } else if (tree instanceof DialectParser.ShowContext show) {
            new Show(call).show(show);
        } else if (tree instanceof DialectParser.DescribeContext describe) {
            new Show(call).describe(describe);
        } else if (tree instanceof DialectParser.PrintContext print) {
            new Print(call).execute(print);
        } else {
            new Connectors(call).execute(tree);
        }
        return call.session();
    }

    private static String variable(DialectParser.IdentifierContext name) {
        if (!Words.text(name).matches("\\w+")) {
            throw new SqlError(
                    name,
                    "a variable's name has letters, digits and underscores, got " + Values.shown(Words.text(name)));
        }
        return Words.text(name);
    }

    private static Session set(DialectParser.SetContext set, Call call) throws IOException {
        String name = Session.name(Words.unquote(set.key.getText()));
        if (Session.hasNoEffect(name)) {
            call.out().warning(name + " has no effect");
            return call.session();
        }
        Session changed = call.session().with(name, Words.text(set.literal()));
        changed.restrictedPart().ifPresent(call.access()::useAdministration);
        return changed;
    }

    /** Flink does not say what the alternatives are. */
    private static SqlError withHint(SqlError error, Call call) {
        String message = String.valueOf(error.getMessage());
        if (message.startsWith("Object '") || message.startsWith("Cannot find table")) {
            // As in Kafka, the response is the same whether or not the topic exists.
            call.relations()
                    .missing()
                    .filter(Topic::isValid)
                    .map(Right.Operation.DESCRIBE::on)
                    .ifPresent(call.access()::require);
        }
        if (message.startsWith("Object '") && message.contains("not found")) {
            return new SqlError(error.position(), message + "; see SHOW TOPICS, SHOW STREAMS and SHOW TABLES");
        }
        if (!message.startsWith("Column '") || !message.contains("not found")) {
            return error;
        }
        return new SqlError(
                error.position(),
                message
                        + call.relations().used().stream()
                                .map(Executor::columnsOf)
                                .collect(Collectors.joining()));
    }

    private static String columnsOf(Relation relation) {
        boolean opaque =
                relation.kind() == Relation.Kind.TOPIC && relation.value().format() == Encoding.Format.KAFKA;
        return "; " + relation.name() + " has "
                + relation.columns().stream()
                        .limit(COLUMNS_SHOWN_MAX)
                        .map(Column::name)
                        .collect(Collectors.joining(", "))
                + (opaque
                        ? ", because it is empty or its values are not JSON objects, and it has no schema; declare its columns with CREATE STREAM"
                        : relation.value().layout().inferred()
                                ? ", as inferred from a sample of its records; declare others with CREATE STREAM"
                                : "");
    }
}
