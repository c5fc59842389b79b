package io.lograft.sql.statement;

import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.TopicTimes;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.engine.PersistentQueries;
import io.lograft.sql.engine.Planner;
import io.lograft.sql.engine.QueryRunner;
import io.lograft.sql.engine.Settings;
import io.lograft.sql.engine.TransientQueries;

/** The parts of the server that all statements share. */
public record Services(
        Settings settings,
        Topics topics,
        Metastore metastore,
        TopicTimes times,
        Planner planner,
        QueryRunner runner,
        TransientQueries transients,
        PersistentQueries persistent,
        TableCopies copies) {}
