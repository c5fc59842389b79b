package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.regex.RegularExpression;
import io.lograft.base.LograftException;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Steps;
import io.lograft.schema.pattern.EcmaPattern;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs networknt's validator within a budget of steps. Thread-safe. */
final class Validation {
    private static final List<Dialect> DIALECTS = Stream.of(
                    Dialects.getDraft4(),
                    Dialects.getDraft6(),
                    Dialects.getDraft7(),
                    Dialects.getDraft201909(),
                    Dialects.getDraft202012())
            .map(dialect -> Dialect.builder(dialect).keywords(ValueKeywords.ALL).build())
            .toList();

    /** These come from the validator's own jar. */
    private static final Map<SpecificationVersion, Validation> META_SCHEMAS = new ConcurrentHashMap<>();

    /** The validator passes no context to a pattern. */
    private static final ThreadLocal<Steps> STEPS = new ThreadLocal<>();

    private final Schema schema;

    /** Carries the reason for stopping through the validator, which logs exceptions other than its own. */
    private static final class Stopped extends SchemaException {
        private static final long serialVersionUID = 1L;

        Stopped(RuntimeException reason) {
            super(reason);
        }
    }

    private Validation(Schema schema) {
        this.schema = schema;
    }

    static Validation of(Bundle bundle) {
        SchemaRegistry registry = SchemaRegistry.withDialects(
                DIALECTS,
                builder -> builder.schemaRegistryConfig(config(bundle::pattern))
                        .schemaLoader(loader -> loader.allow(iri -> false)));
        return new Validation(registry.getSchema(Assertions.of(bundle)));
    }

    static Validation ofMetaSchema(SpecificationVersion draft) {
        return META_SCHEMAS.computeIfAbsent(
                draft,
                first -> new Validation(SchemaRegistry.withDialects(
                                DIALECTS, builder -> builder.schemaRegistryConfig(config(EcmaPattern::new)))
                        .getSchema(SchemaLocation.of(draft.getDialectId()))));
    }

    private static SchemaRegistryConfig config(Function<String, EcmaPattern> patterns) {
        return SchemaRegistryConfig.builder()
                .formatAssertionsEnabled(false)
                .preloadSchema(false)
                .locale(Locale.ROOT)
                .regularExpressionFactory(source -> pattern(source, patterns))
                .build();
    }

    /** A stored schema may have an invalid pattern, which refuses only the values that reach it. */
    private static RegularExpression pattern(String source, Function<String, EcmaPattern> patterns) {
        try {
            EcmaPattern pattern = patterns.apply(source);
            return value -> counted(steps -> pattern.find(value, steps));
        } catch (LograftException invalid) {
            return value -> {
                throw new Stopped(new RecordMismatch(String.valueOf(invalid.getMessage())));
            };
        }
    }

    /** Counts small steps of the check that this thread runs. */
    static void take(long small) {
        counted(steps -> {
            steps.takeSmall(small);
            return true;
        });
    }

    private static boolean counted(Predicate<Steps> work) {
        try {
            return work.test(STEPS.get());
        } catch (RuntimeException reason) {
            throw new Stopped(reason);
        }
    }

    /** Throws {@link RecordMismatch}, or what the checkpoint of the steps throws. */
    void check(JsonNode value, Steps steps) {
        ExecutionContext context =
                new ExecutionContext(schema.createExecutionContext().getExecutionConfig()) {
                    @Override
                    public void evaluationPathAddLast(String keyword) {
                        try {
                            steps.take();
                        } catch (RuntimeException reason) {
                            throw new Stopped(reason);
                        }
                        super.evaluationPathAddLast(keyword);
                    }
                };
        // Otherwise each element of a large array would add an error.
        context.setFailFast(true);
        STEPS.set(steps);
        try {
            schema.validate(context, value);
        } catch (FailFastAssertionException failed) {
            throw mismatch(failed.getError());
        } catch (RuntimeException | StackOverflowError unusable) {
            throw unusable instanceof Stopped && unusable.getCause() instanceof RuntimeException reason
                    ? reason
                    : new RecordMismatch("the schema cannot be applied to it: " + Limits.detail(unusable.toString()));
        } finally {
            STEPS.remove();
        }
        if (!context.getErrors().isEmpty()) {
            throw mismatch(context.getErrors().get(0));
        }
    }

    private static RecordMismatch mismatch(Error error) {
        RecordMismatch mismatch = new RecordMismatch(Limits.detail(error.getMessage()));
        if (error.getProperty() != null) {
            mismatch.in(error.getProperty());
        }
        for (int i = error.getInstanceLocation().getNameCount() - 1; i >= 0; i--) {
            Object step = error.getInstanceLocation().getElement(i);
            mismatch = step instanceof Number index ? mismatch.in(index.longValue()) : mismatch.in(step.toString());
        }
        return mismatch;
    }
}
