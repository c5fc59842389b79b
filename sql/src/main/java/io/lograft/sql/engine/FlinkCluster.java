package io.lograft.sql.engine;

import io.lograft.sql.connector.Lateness;
import io.lograft.sql.connector.Progress;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.syntax.SqlError;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.api.dag.Pipeline;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.client.ClientUtils;
import org.apache.flink.client.deployment.ClusterClientJobClientAdapter;
import org.apache.flink.client.deployment.executors.PipelineExecutorUtils;
import org.apache.flink.client.program.ClusterClient;
import org.apache.flink.client.program.MiniClusterClient;
import org.apache.flink.client.program.rest.RestClusterClient;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.PipelineExecutor;
import org.apache.flink.core.execution.PipelineExecutorFactory;
import org.apache.flink.core.execution.PipelineExecutorServiceLoader;
import org.apache.flink.runtime.client.JobStatusMessage;
import org.apache.flink.runtime.messages.webmonitor.JobDetails;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.table.runtime.generated.CompileUtils;
import org.apache.flink.util.ExceptionUtils;
import org.jspecify.annotations.Nullable;

/** The cluster that runs the jobs, embedded or remote, through one client that all of them share. Thread-safe. */
public final class FlinkCluster implements AutoCloseable {
    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(2);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(10);
    /** The jars that jobs need and Flink's distribution lacks. */
    private static final String SHIPPED =
            "(lograft-[a-z-]+|flink-connector-kafka|flink-avro|avro|kafka-clients|zstd-jni"
                    + "|(grpc|netty|perfmark|proto|protobuf|wire|okio|kotlin)-[a-z0-9-]+|guava|failureaccess|gson|re2j|json-schema-validator|itu|antlr4-runtime"
                    + "|jackson-(core|databind|annotations))-[0-9].*\\.jar";

    private final ClusterClient<?> client;
    private final @Nullable EmbeddedCluster embedded;
    private final Runnable closer;
    private final List<String> jars;
    private final EndedJobs ended;
    private final UserFunctions functions;

    private FlinkCluster(
            ClusterClient<?> client,
            @Nullable EmbeddedCluster embedded,
            Runnable closer,
            List<String> jars,
            EndedJobs ended,
            UserFunctions functions) {
        this.embedded = embedded;
        this.functions = functions;
        this.client = client;
        this.closer = closer;
        this.jars = jars;
        this.ended = ended;
    }

    public static FlinkCluster open(Settings settings) throws Exception {
        EndedJobs ended = new EndedJobs();
        UserFunctions functions = new UserFunctions(settings.functionsDirectory());
        if (settings.flinkUrl().isEmpty()) {
            EmbeddedCluster embedded = new EmbeddedCluster(settings, ended);
            embedded.start();
            embedded.awaitTaskManager();
            return new FlinkCluster(
                    new MiniClusterClient(embedded.getConfiguration(), embedded),
                    embedded,
                    embedded::close,
                    List.of(),
                    ended,
                    functions);
        }
        URI url = settings.flinkUrl().get();
        Configuration configuration = Configuration.fromMap(Map.of(
                "rest.address", url.getHost(),
                "rest.port", Integer.toString(url.getPort()),
                "security.ssl.rest.enabled", Boolean.toString(url.getScheme().equals("https")),
                "rest.retry.max-attempts", "3"));
        settings.flink().forEach(configuration::setString);
        SharedRestClient remote = new SharedRestClient(configuration);
        return new FlinkCluster(
                remote,
                null,
                remote::release,
                Stream.concat(
                                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                        .map(Path::of)
                                        .filter(jar -> String.valueOf(jar.getFileName())
                                                .matches(SHIPPED))
                                        .map(jar -> jar.toUri().toString()),
                                functions.jarUrls().stream())
                        .toList(),
                ended,
                functions);
    }

    /** An environment whose jobs run here. */
    @SuppressWarnings("try") // Flink declares that closing it may be interrupted.
    StreamExecutionEnvironment environment(Configuration configuration) {
        configuration.set(DeploymentOptions.TARGET, Executor.NAME);
        configuration.set(PipelineOptions.JARS, jars);
        if (client instanceof MiniClusterClient && !functions.jarUrls().isEmpty()) {
            // Unlike jars, these are not uploaded for each job.
            configuration.set(PipelineOptions.CLASSPATHS, functions.jarUrls());
        }
        return new StreamExecutionEnvironment(new Executor(), configuration, functions.loader()) {
            @Override
            public StreamGraph generateStreamGraph(List<Transformation<?>> sinks) {
                Operators.adapt(sinks, getConfiguration());
                return super.generateStreamGraph(sinks);
            }
        };
    }

    UserFunctions functions() {
        return functions;
    }

    /** May omit a job that does not respond in time. */
    Collection<JobStatusMessage> jobs() {
        return await(STATUS_LIMIT, client::listJobs);
    }

    /** Empty if Flink does not know the job. */
    Optional<JobStatus> status(JobID job) {
        return await(
                STATUS_LIMIT,
                () -> client.getJobStatus(job).thenApply(Optional::of).exceptionally(failure -> {
                    if (ExceptionUtils.stringifyException(failure).contains("JobNotFoundException")) {
                        return Optional.empty();
                    }
                    throw new CompletionException(failure);
                }));
    }

    /** Frees the memory of the embedded cluster's ended jobs. */
    void forgetEnded(Predicate<JobDetails> unused) {
        ended.forget(unused);
        // The cache of generated classes holds their jobs' class loaders, and drops expired entries only when it is
        // used.
        CompileUtils.cleanUp();
    }

    Progress progress(JobID job) {
        return Progress.of(await(STATUS_LIMIT, () -> client.getAccumulators(job, FlinkCluster.class.getClassLoader())));
    }

    /** Returns when the job has ended. */
    void cancel(JobID job) {
        // Fails if the job has ended by itself.
        await(() -> client.cancel(job).exceptionally(notRunning -> null));
        await(() -> client.requestJobResult(job));
    }

    /** Why a job has ended without finishing. */
    String failure(JobID job) {
        return await(() -> client.requestJobResult(job))
                .getSerializedThrowable()
                .map(FlinkErrors::cause)
                .orElse("the job was cancelled in Flink");
    }

    private <T> T await(Callable<Future<T>> request) {
        return await(REQUEST_LIMIT, request);
    }

    private <T> T await(Duration limit, Callable<Future<T>> request) {
        try {
            return request.call().get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SqlError("the server is stopping");
        } catch (Exception failure) {
            throw new SqlError("Flink at " + client.getWebInterfaceURL() + " failed: "
                    + (failure instanceof TimeoutException ? "no response" : FlinkErrors.cause(failure)));
        }
    }

    @Override
    public void close() {
        closer.run();
    }

    /** Flink's job client closes its cluster client after every request. */
    private static final class SharedRestClient extends RestClusterClient<String> {
        SharedRestClient(Configuration configuration) throws Exception {
            super(configuration, "remote");
        }

        @Override
        public void close() {}

        void release() {
            super.close();
        }
    }

    private final class Executor implements PipelineExecutorServiceLoader, PipelineExecutorFactory, PipelineExecutor {
        static final String NAME = "lograft";

        @Override
        public CompletableFuture<JobClient> execute(Pipeline pipeline, Configuration configuration, ClassLoader loader)
                throws Exception {
            StreamGraph graph = PipelineExecutorUtils.getStreamGraph(pipeline, configuration);
            Lateness.findWindows(graph);
            if (client instanceof MiniClusterClient && configuration.get(LocalResults.WANTED)) {
                LocalResults.redirect(graph);
            }
            try {
                if (embedded != null) {
                    embedded.replaceLostTaskManager();
                }
                graph.serializeUserDefinedInstances();
                JobID job = await(() -> client.submitJob(graph));
                ClientUtils.waitUntilJobInitializationFinished(
                        () -> await(() -> client.getJobStatus(job)),
                        () -> await(() -> client.requestJobResult(job)),
                        loader);
                return CompletableFuture.completedFuture(jobClient(client, job, loader));
            } catch (Exception failed) {
                LocalResults.forget(graph.getJobID());
                throw failed;
            }
        }

        private static <T> JobClient jobClient(ClusterClient<T> client, JobID job, ClassLoader loader) {
            return new ClusterClientJobClientAdapter<>(() -> client, job, loader);
        }

        @Override
        public PipelineExecutorFactory getExecutorFactory(Configuration configuration) {
            return this;
        }

        @Override
        public Stream<String> getExecutorNames() {
            return Stream.of(NAME);
        }

        @Override
        public String getName() {
            return NAME;
        }

        @Override
        public boolean isCompatibleWith(Configuration configuration) {
            return true;
        }

        @Override
        public PipelineExecutor getExecutor(Configuration configuration) {
            return this;
        }
    }
}
