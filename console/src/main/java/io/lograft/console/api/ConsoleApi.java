package io.lograft.console.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Rng;
import io.lograft.base.text.Values;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.core.Failures;
import io.lograft.client.core.WaitListener;
import io.lograft.diagnostics.lag.Diagnosis;
import io.lograft.diagnostics.lag.LagCheck;
import io.lograft.proto.v1.Error;
import io.lograft.schema.SchemaSource;
import io.lograft.serde.SchemaRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** The table of routes. The caller bounds the number of requests. Futures complete on the loop. Methods throw, or fail with, a {@link LograftException} if the request was at fault. */
public final class ConsoleApi {
    private static final int DIAGNOSES_MAX = 16;
    private static final int SEARCHES_MAX = 16;
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final long CALL_LIMIT_MS = 60_000;
    private static final int WINDOW_MAX_S = 120;
    private static final String PACKAGE = "lograft.v1.";

    private final Map<String, Message> requests;
    private final EventLoop loop;
    private final Rng rng;
    private final Executor worker;
    private final Redrives redrives;
    private final Supplier<Optional<SchemaSource>> otherRegistry;
    private int diagnoses;
    private int searches;

    /**
     * @param requests an empty request of each unary gRPC method, by its full name
     * @param threads makes an executor of one thread with the given name, for work that blocks
     * @param otherRegistry empty for the cluster's own
     */
    public ConsoleApi(
            Map<String, Message> requests,
            EventLoop loop,
            Rng rng,
            Function<String, Executor> threads,
            Supplier<Optional<SchemaSource>> otherRegistry) {
        this.worker = threads.apply("console-decode");
        this.redrives = new Redrives(threads.apply("console-redrive"), loop);
        this.otherRegistry = otherRegistry;
        this.requests = requests;
        this.loop = loop;
        this.rng = rng;
    }

    /** {@code route} is the method and the path below the API's prefix, such as {@code GET overview}. */
    public CompletableFuture<String> respond(Access access, String route, Query query, String body) {
        CompletableFuture<?> result = switch (route) {
            case "GET overview" ->
                with(
                        access,
                        admin -> ClusterViews.overview(
                                admin, access.mayDescribeCluster(), loop.clock().wallMs()));
            case "GET traffic" -> traffic(access);
            case "GET topic" ->
                with(
                        access,
                        admin -> ClusterViews.detail(admin, query.only("name").required("name")));
            case "GET groups" -> with(access, admin -> GroupViews.list(admin, query));
            case "GET group" ->
                with(
                        access,
                        admin -> GroupViews.describe(admin, query.only("name").required("name")));
            case "GET group/diagnosis" -> with(access, admin -> diagnose(admin, query));
            case "GET group/reset" -> with(access, admin -> GroupViews.previewReset(admin, query));
            case "POST group/offsets" -> with(access, admin -> GroupViews.setOffsets(admin, body));
            case "POST queue/redrive" -> withClient(access, client -> redrives.run(client, query));
            case "POST records/decode" ->
                with(
                        access,
                        admin -> CompletableFuture.completedFuture(
                                        otherRegistry.get().orElseGet(() -> SchemaRegistry.of(admin)))
                                .thenApplyAsync(registry -> Decoding.of(registry, loop.clock(), body), worker));
            default -> call(access, route, body);
        };
        return result.thenApply(ApiJson::of);
    }

    /** Completes when the search has started; until then nothing is sent. */
    public CompletableFuture<Void> search(Access access, Query query, String body, Lines out) {
        SearchPlan plan = SearchPlan.of(query, body);
        if (searches >= SEARCHES_MAX) {
            throw new LograftException(
                    ErrorCode.THROTTLED,
                    "this node already runs " + SEARCHES_MAX + " searches and tails; stop one, or use another node");
        }
        searches++;
        out.onClosed(() -> searches--);
        return with(access, plan::resolve).thenAccept(ranges -> {
            ranges.warnings(plan.follows()).forEach(out::warn);
            if (plan.isTail()) {
                new RecordTail(plan, out, loop).start(access.net(), ranges);
            } else {
                new RecordSearch(
                                plan,
                                ranges,
                                out,
                                loop,
                                access.net(),
                                silent -> with(access, admin -> Silence.explain(admin, plan.topic(), silent)))
                        .start();
            }
        });
    }

    private CompletableFuture<Diagnosis> diagnose(Admin admin, Query query) {
        long seconds =
                query.only("name", "seconds").number("seconds", 1, WINDOW_MAX_S, LagCheck.WINDOW_DEFAULT_SECONDS);
        String group = query.required("name");
        // It continues to the end of its window even if its client has gone.
        if (diagnoses >= DIAGNOSES_MAX) {
            throw new LograftException(
                    ErrorCode.THROTTLED,
                    "this node already observes " + DIAGNOSES_MAX + " groups; retry, or use another node");
        }
        CompletableFuture<Diagnosis> diagnosis =
                new LagCheck(admin, loop.clock()).run(group, task -> loop.schedule(seconds * 1_000, task));
        diagnoses++;
        return diagnosis.whenCompleteAsync((done, failure) -> diagnoses--, loop);
    }

    private static CompletableFuture<Map<String, List<Access.Traffic>>> traffic(Access access) {
        if (!access.mayDescribeCluster()) {
            throw new LograftException(
                    ErrorCode.NOT_ALLOWED,
                    "the brokers' traffic needs Describe on the cluster; ask an administrator for that right");
        }
        return access.traffic().thenApply(brokers -> Map.of("brokers", brokers));
    }

    private CompletableFuture<Message> call(Access access, String route, String body) {
        String method = PACKAGE + route.replaceFirst("^POST ", "");
        Message empty = requests.get(method);
        if (empty == null) {
            throw Query.invalid("the API has no route " + Values.shown(route) + "; see docs/operations/console.md");
        }
        CompletableFuture<Message> result = new CompletableFuture<>();
        access.net()
                .call(
                        Access.LOCAL,
                        new CallType<Message, Message>(method),
                        ApiJson.parse(body, empty.newBuilderForType()).build(),
                        CALL_LIMIT_MS,
                        loop,
                        new CallHandler<>() {
                            @Override
                            public void onReply(Message reply) {
                                result.complete(reply);
                            }

                            @Override
                            public void onFailure(Closed cause) {
                                result.completeExceptionally(Failures.of(cause));
                            }
                        });
        return result.thenApply(ConsoleApi::checked);
    }

    private static Message checked(Message reply) {
        FieldDescriptor field = reply.getDescriptorForType().findFieldByName("error");
        if (field != null && reply.getField(field) instanceof Error error) {
            Failures.check(error);
        }
        return reply;
    }

    private <T> CompletableFuture<T> with(Access access, Function<Admin, CompletableFuture<T>> view) {
        return withClient(access, client -> view.apply(client.admin().within(LIMIT)));
    }

    /** Each request gets a client of its own, so that nothing is shared between users. */
    private <T> CompletableFuture<T> withClient(Access access, Function<LograftClient, CompletableFuture<T>> work) {
        LograftClient client =
                LograftClient.over(access.net(), loop, rng, List.of(access.bootstrap()), WaitListener.NONE);
        return CompletableFuture.completedFuture(client)
                .thenCompose(work)
                .whenCompleteAsync((done, failure) -> client.close(), loop);
    }
}
