package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.catalog.CustomType;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.grammar.DialectParser.CreateTypeContext;
import io.lograft.sql.grammar.DialectParser.DropTypeContext;
import io.lograft.sql.grammar.DialectParser.TypeContext;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.syntax.Words;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.types.logical.LogicalTypeRoot;

/** CREATE TYPE and DROP TYPE, and the use of these types in other statements. */
record CustomTypes(Call call) {
    /** Types that each repeat the previous one grow exponentially. */
    private static final int LENGTH_MAX = 100_000;

    private static final int OWNER_LENGTH_MAX = 1_000_000;
    private static final int TOTAL_LENGTH_MAX = 4_000_000;

    void create(CreateTypeContext create) throws IOException {
        Metastore metastore = call.services().metastore();
        String name = Words.text(create.identifier());
        String type = DeclaredColumns.type(create.type()).asSerializableString();
        if (isBuiltIn(name) || name.length() + type.length() > LENGTH_MAX) {
            throw new SqlError(
                    create.identifier(),
                    Values.shown(name) + " is a built-in type, or has more than " + LENGTH_MAX + " characters");
        }
        boolean exists;
        synchronized (metastore) {
            exists = metastore.types.find(name).isPresent();
            if (!exists) {
                requireWithinLimit(metastore.types.all().stream(), type, TOTAL_LENGTH_MAX);
                requireWithinLimit(
                        metastore.types.all().stream()
                                .filter(other -> Objects.equals(
                                        other.owner(), call.access().principal())),
                        type,
                        OWNER_LENGTH_MAX);
                metastore.types.put(
                        name, new CustomType(name, type, call.access().principal()));
            }
        }
        if (exists && create.ifNotExists() == null) {
            throw new SqlError(
                    create.identifier(),
                    "the type " + Values.shown(name) + " already exists; drop it, or choose another name");
        }
        call.out().message(exists ? name + " already exists" : "created type " + name);
    }

    /** Creating a type needs no right, so types must not be able to fill the catalog. */
    private static void requireWithinLimit(Stream<CustomType> existing, String added, int lengthMax) {
        if (existing.mapToInt(type -> Json.write(type).length()).sum() + added.length() > lengthMax) {
            throw new SqlError(
                    "custom types are at their limit of " + lengthMax + " characters; DROP TYPE what is unused");
        }
    }

    private static boolean isBuiltIn(String name) {
        try {
            return name.matches("(?i)ARRAY|MAP|STRUCT|ROW")
                    || (name.matches("\\w+") && !Types.parse(name).is(LogicalTypeRoot.UNRESOLVED));
        } catch (ValidationException | TableException keyword) {
            return true;
        }
    }

    void drop(DropTypeContext drop) throws IOException {
        Metastore metastore = call.services().metastore();
        String name = Words.text(drop.identifier());
        Optional<CustomType> found;
        synchronized (metastore) {
            found = metastore.types.find(name);
            found.ifPresent(type -> {
                call.access().requireManages(name, type.owner());
                metastore.types.remove(name);
            });
        }
        if (found.isEmpty() && drop.ifExists() == null) {
            throw new SqlError(drop.identifier(), "no type is named " + Values.shown(name) + "; see SHOW TYPES");
        }
        call.out().message(found.isEmpty() ? name + " does not exist" : "dropped type " + name);
    }

    /** Replaces each custom type's name in the tree by its definition. Returns the characters that this has added. */
    int expand(ParserRuleContext node) {
        int added = 0;
        for (int i = 0; i < node.getChildCount(); i++) {
            Optional<CustomType> custom = node.getChild(i) instanceof TypeContext type && type.getChildCount() == 1
                    ? call.services().metastore().types.find(Words.text(type))
                    : Optional.empty();
            if (custom.isPresent()) {
                TypeContext definition =
                        Statement.type(custom.get().type(), ((TypeContext) node.getChild(i)).getStart());
                definition.setParent(node);
                node.children.set(i, definition);
                added += custom.get().type().length();
            } else if (node.getChild(i) instanceof ParserRuleContext rule) {
                added += expand(rule);
            }
            if (added > 10 * LENGTH_MAX) {
                throw new SqlError("the statement's types are too large; use fewer fields");
            }
        }
        return added;
    }
}
