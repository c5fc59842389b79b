package io.lograft.sql.engine;

import io.lograft.sql.access.Access;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.Relations;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.catalog.TopicTimes;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.CredentialsFile;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.calcite.config.Lex;
import org.apache.calcite.sql.parser.SqlParser;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.sql.parser.validate.FlinkSqlConformance;
import org.apache.flink.table.api.CompiledPlan;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.PlanReference;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.api.config.TableConfigOptions;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.planner.parse.CalciteParser;

/** Builds a Flink table environment for each statement, so that statements share nothing. Thread-safe. */
public final class Planner {
    /** What the operator's {@code flink.*} settings and SET may override. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "execution.checkpointing.interval", "1 s",
            "table.exec.source.idle-timeout", "5 s",
            "state.backend.type", "rocksdb",
            "execution.checkpointing.incremental", "true");

    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("table.local-time-zone", "UTC"),
            Map.entry("table.column-expansion-strategy", "EXCLUDE_DEFAULT_VIRTUAL_METADATA_COLUMNS"),
            Map.entry("table.plan.restore.catalog-objects", "ALL_ENFORCED"),
            Map.entry("pipeline.object-reuse", "true"),
            // A bounded query then takes one slot, and streams its first rows.
            Map.entry("execution.batch-shuffle-mode", "ALL_EXCHANGES_PIPELINED"),
            Map.entry("jobmanager.scheduler", "Default"),
            Map.entry("execution.batch.adaptive.auto-parallelism.enabled", "false"));

    /** Identifiers ignore case. */
    public static final SqlParser.Config PARSER = SqlParser.config()
            .withParserFactory(ComparingParser::new)
            .withConformance(FlinkSqlConformance.DEFAULT)
            .withLex(Lex.JAVA)
            .withCaseSensitive(false)
            .withIdentifierMaxLength(256);

    private final Settings settings;
    private final FlinkCluster cluster;
    private final Metastore metastore;
    private final Topics topics;
    private final TopicTimes times;
    private final Map<String, String> jobClient;

    public Planner(Settings settings, FlinkCluster cluster, Metastore metastore, Topics topics, TopicTimes times)
            throws IOException {
        jobClient = CredentialsFile.write(settings.stateDirectory().resolve("client.properties"), settings.client());
        this.settings = settings;
        this.cluster = cluster;
        this.metastore = metastore;
        this.topics = topics;
        this.times = times;
    }

    String jobName(TransientQueries.Query query) {
        return metastore.jobName(query.id());
    }

    /** The server's defaults for a job. */
    public Map<String, String> defaults() {
        Map<String, String> options = new TreeMap<>(DEFAULTS);
        options.put(Session.PARALLELISM, Integer.toString(settings.parallelism()));
        options.putAll(settings.flink());
        return options;
    }

    /** The names of one statement. Temporary tables, and every name in another catalog, are left to Flink. */
    public Relations relations(Session session, Access access) {
        Relations all = new Relations(metastore, topics, times, access, name -> false);
        if (session.setup().isEmpty()) {
            return all;
        }
        TableEnvironment flink = open(session.setup(), all, TopicCatalog.Range.ALL, Map.of());
        Set<String> temporary = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        temporary.addAll(List.of(flink.listTemporaryTables()));
        boolean elsewhere = !TopicCatalog.NAME.equals(flink.getCurrentCatalog());
        return new Relations(metastore, topics, times, access, name -> elsewhere || temporary.contains(name));
    }

    /** The Flink options that a session and a query ask for. */
    public Map<String, String> options(Session session, Translation query) {
        Map<String, String> options = session.flinkOptions();
        String parallelism = options.getOrDefault(Session.PARALLELISM, "1");
        if (settings.flinkUrl().isEmpty() && Integer.parseInt(parallelism) > settings.parallelism()) {
            throw new SqlError(Session.PARALLELISM + " is " + parallelism + ", but this server has "
                    + settings.parallelism() + " slots per query; raise its setting parallelism");
        }
        query.grace().ifPresent(grace -> options.put(RelationFactory.GRACE.key(), grace.toMillis() + " ms"));
        options.put(RelationFactory.EXACT.key(), "true");
        if (session.joinsCurrentRows()) {
            options.put(PlannerRules.JOINS_CURRENT_ROWS.key(), "true");
        }
        options.putAll(query.operators());
        if (query.windowUpdates()) {
            options.put("table.exec.emit.early-fire.enabled", "true");
            options.put("table.exec.emit.early-fire.delay", "0 ms");
        }
        return options;
    }

    /** An environment in streaming mode unless the options say otherwise, and without checkpoints unless they name a directory. */
    public TableEnvironmentInternal open(
            List<String> setup, Relations relations, TopicCatalog.Range range, Map<String, String> options) {
        Map<String, String> all = new TreeMap<>(FIXED);
        all.putAll(defaults());
        all.put(Session.RUNTIME_MODE, "streaming");
        all.putAll(options);
        if (!options.containsKey(Checkpoints.DIRECTORY)) {
            all.remove("execution.checkpointing.interval");
            all.put("restart-strategy.type", "none");
        }
        Configuration configuration = Configuration.fromMap(all);
        configuration.set(RelationFactory.CLIENT, jobClient);
        if (!relations.access().isAdministrator()) {
            configuration.set(TableConfigOptions.TABLE_DYNAMIC_TABLE_OPTIONS_ENABLED, false);
        }
        TableEnvironmentInternal flink = (TableEnvironmentInternal) StreamTableEnvironment.create(
                cluster.environment(configuration),
                EnvironmentSettings.newInstance()
                        .withConfiguration(configuration)
                        .withClassLoader(cluster.functions().loader())
                        .build());
        PlannerRules.install(flink, configuration.get(RelationFactory.EXACT), relations::joinAsOf);
        register(flink, new TopicCatalog(metastore, relations, range));
        flink.loadModule("ksql", new KsqlModule(configuration.get(RelationFactory.EXACT)));
        flink.loadModule("jars", cluster.functions());
        setup.forEach(statement -> repeat(flink, statement));
        return flink;
    }

    /** A persistent query's plan, with the columns that it was compiled with. */
    public CompiledPlan restore(StoredQuery query, Relations relations, Map<String, String> options) {
        TableEnvironmentInternal flink = open(query.setup(), relations, TopicCatalog.Range.ALL, options);
        relations.useStoredPlan();
        return flink.loadPlan(PlanReference.fromJsonString(query.plan()));
    }

    /** Throws {@code SqlError} unless it is Flink SQL. No name is resolved, and no class is loaded. */
    public static void checkSyntax(Sql sql) {
        FlinkErrors.translating(sql, () -> new CalciteParser(PARSER).parse(sql.toString()));
    }

    /** The replacement, createCatalog, takes only a descriptor, but this catalog holds the statement's state. */
    @SuppressWarnings("deprecation")
    private static void register(TableEnvironment flink, TopicCatalog catalog) {
        flink.registerCatalog(TopicCatalog.NAME, catalog);
        flink.useCatalog(TopicCatalog.NAME);
    }

    /** The client sends the setup, which must therefore not be able to start a job outside the limits. */
    private static void repeat(TableEnvironmentInternal flink, String statement) {
        try {
            Operation operation = flink.getParser().parse(statement).get(0);
            if (!FlinkOperations.affectsOnlySession(operation)) {
                throw new SqlError("it changes more than the session");
            }
            flink.executeInternal(operation);
        } catch (RuntimeException failure) {
            throw new SqlError("cannot repeat the session's statement `" + statement + "`: "
                    + FlinkErrors.cause(failure) + "; start a new session");
        }
    }
}
