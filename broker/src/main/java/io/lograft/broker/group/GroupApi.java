package io.lograft.broker.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.Subscriber;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.FindCoordinatorResponse;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests for the groups that this node coordinates. Thread-safe. */
public final class GroupApi {
    /** Separates a subscriber's two names in the stored principal. No login has it in its name. */
    private static final String BEFORE_SUBJECT = "\0";

    private final RequestChain chain;
    private final MetadataView view;
    private final GroupCoordinator coordinator;
    private final GroupMessages messages;
    private final CoordinatorHints hints;

    public GroupApi(RequestChain chain, GroupCoordinator coordinator, MetadataView view) {
        this.chain = chain;
        this.view = view;
        this.coordinator = coordinator;
        this.messages = new GroupMessages(view::image);
        this.hints = new CoordinatorHints(view::image);
    }

    /** The rows of the table of calls. */
    public List<Call<?, ?>> calls(InternalTopicCreation topics, ShareGroupDescriber shareGroups) {
        List<Call<?, ?>> calls = new GroupCalls(coordinator, messages, hints, chain.authorizer(), shareGroups).calls();
        calls.add(new Call<>(
                Rpc.FIND_COORDINATOR,
                RequestKind.FIND_COORDINATOR,
                request -> Resource.group(request.getGroup()),
                FindCoordinatorResponse::getError,
                new FindCoordinatorService(topics, hints)));
        return calls;
    }

    public GroupMessages messages() {
        return messages;
    }

    /** The group's coordinator, with its address on the caller's listener. */
    public LeaderHint coordinatorOf(Caller caller, String group, LeaderHint reported) {
        return hints.best(group, reported, caller.listener());
    }

    /** As {@link GroupCoordinator#join}. Returns null if the chain refuses, after telling the listener. */
    public @Nullable GroupMembership join(
            Caller caller, EventLoop loop, MemberStart start, GroupMemberListener listener) {
        Request request =
                chain.admit(caller, RequestKind.JOIN_GROUP, resources(start.group(), start.subscription()), 0, loop);
        GroupMemberListener counted = new CountedJoin(request, listener);
        Refusal refusal = request.refusal();
        if (refusal != null) {
            counted.onEnded(refusal.code(), refusal.message(), LeaderHint.UNKNOWN);
            return null;
        }
        return coordinator.join(start, counted);
    }

    /** Why the caller may not be, or no longer be, a member with this subscription; null if it may. */
    public @Nullable Refusal membershipRefusal(Caller caller, String group, GroupSubscription subscription) {
        return resources(group, subscription).stream()
                .map(resource -> chain.authorize(caller, RequestKind.JOIN_GROUP, resource))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static List<Resource> resources(String group, GroupSubscription subscription) {
        return Stream.concat(
                        Resource.group(group).stream(),
                        subscription.topics().stream().limit(GroupLimits.TOPICS).map(Resource.Topic::new))
                .toList();
    }

    /** Whose rights limit this caller's patterns. */
    public Subscriber subscriber(Caller caller) {
        if (!chain.authorizer().enforcesAcls()) {
            return Subscriber.UNRESTRICTED;
        }
        Peer peer = caller.peer();
        boolean both = !peer.subject().isEmpty() && view.image().level().number() >= FeatureLevel.CERTIFICATE_SUBJECTS;
        return new Subscriber(
                both ? peer.principal() + BEFORE_SUBJECT + peer.subject() : peer.principal(), peer.host());
    }

    private static Peer peer(Subscriber subscriber) {
        String[] names = subscriber.principal().split(BEFORE_SUBJECT, 2);
        return new Peer(subscriber.host() + ":0", names[0], "", names.length == 2 ? names[1] : "");
    }

    /** Matches the patterns of all members again. */
    public void onAccessChange() {
        coordinator.restrictPatterns((subscriber, topic) -> chain.authorizer()
                .allows(
                        new Caller(peer(subscriber), Listener.DEFAULT, ""),
                        RequestKind.JOIN_GROUP,
                        new Resource.Topic(topic)));
    }

    public VisibleTopics visibleTo(Caller caller) {
        return new VisibleTopics(chain.authorizer(), caller);
    }

    /** Runs a member's commit through the chain; {@code commit} passes the authorized offsets to the membership. */
    public void commit(
            Caller caller,
            EventLoop loop,
            String group,
            List<GroupOffset> offsets,
            BiConsumer<List<GroupOffset>, GroupReply<List<RefusedOffset>>> commit,
            GroupReply<List<RefusedOffset>> reply) {
        Request request = chain.admit(caller, RequestKind.COMMIT_OFFSETS, Resource.group(group), 0, loop);
        run(
                request,
                counted -> AuthorizedOffsets.of(offsets, request).commit(commit, counted),
                refused -> refused.isEmpty() ? ErrorCode.NONE : refused.get(0).error(),
                reply);
    }

    /** As {@link GroupCoordinator#serve}. Kafka's front end authorizes the topics, by name, and counts the errors of its protocols. */
    public <T> void serve(
            Caller caller,
            EventLoop loop,
            RequestKind kind,
            MemberRequest<T> request,
            GroupReply<MemberResult<T>> reply) {
        Request admitted = chain.admit(caller, kind, Resource.group(request.group()), 0, loop);
        run(
                admitted,
                counted -> coordinator.serve(request, audited(admitted, request, counted)),
                result -> ErrorCode.NONE,
                reply);
    }

    @SuppressWarnings("unchecked") // The T of a commit is List<RefusedOffset>.
    private <T> GroupReply<MemberResult<T>> audited(
            Request admitted, MemberRequest<T> request, GroupReply<MemberResult<T>> reply) {
        if (!(request instanceof MemberRequest.Commit commit && AuditedCommit.appliesTo(commit))) {
            return reply;
        }
        GroupReply<?> original = reply;
        GroupReply<?> audited = new AuditedCommit(
                chain.audit(), messages, admitted, commit, (GroupReply<MemberResult<List<RefusedOffset>>>) original);
        return (GroupReply<MemberResult<T>>) audited;
    }

    /** As {@link GroupCoordinator#list}, without the groups that the caller may not see. */
    public void list(Caller caller, EventLoop loop, GroupReply<List<GroupSummary>> reply) {
        run(
                chain.admit(caller, RequestKind.LIST_GROUPS, List.of(), 0, loop),
                coordinator::list,
                groups -> ErrorCode.NONE,
                new GroupReply<List<GroupSummary>>() {
                    @Override
                    public void onReply(List<GroupSummary> groups) {
                        reply.onReply(listed(groups, chain.authorizer(), caller));
                    }

                    @Override
                    public void onError(ErrorCode error, String message, LeaderHint reported) {
                        reply.onError(error, message, reported);
                    }
                });
    }

    /** Describe on the cluster shows all groups. */
    static List<GroupSummary> listed(List<GroupSummary> groups, Authorizer authorizer, Caller caller) {
        return authorizer.allows(caller, RequestKind.LIST_GROUPS, new Resource.Cluster())
                ? groups
                : groups.stream()
                        .filter(group ->
                                authorizer.allows(caller, RequestKind.LIST_GROUPS, new Resource.Group(group.group())))
                        .toList();
    }

    /** As {@link GroupCoordinator#describe}. The front end must hide what is not {@link #visibleTo} the caller. */
    public void describe(Caller caller, EventLoop loop, String group, GroupReply<GroupDescription> reply) {
        run(
                chain.admit(caller, RequestKind.DESCRIBE_GROUP, Resource.group(group), 0, loop),
                counted -> coordinator.describe(group, counted),
                found -> ErrorCode.NONE,
                reply);
    }

    private static <T> void run(
            Request request, Consumer<GroupReply<T>> execute, Function<T, ErrorCode> outcome, GroupReply<T> reply) {
        GroupReply<T> counted = new GroupReply<>() {
            @Override
            public void onReply(T answer) {
                request.answered(outcome.apply(answer));
                reply.onReply(answer);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint reported) {
                request.answered(error);
                reply.onError(error, message, reported);
            }
        };
        Refusal refusal = request.refusal();
        if (refusal != null) {
            counted.onError(refusal.code(), refusal.message(), LeaderHint.UNKNOWN);
            return;
        }
        execute.accept(counted);
    }

    /** Counts a join once the member is in its group or refused. */
    private static final class CountedJoin implements GroupMemberListener {
        private final Request request;
        private final GroupMemberListener listener;
        private boolean joined;

        CountedJoin(Request request, GroupMemberListener listener) {
            this.request = request;
            this.listener = listener;
        }

        @Override
        public void onJoined(int sessionTimeoutMs, String assignor) {
            joined = true;
            request.answered(ErrorCode.NONE);
            listener.onJoined(sessionTimeoutMs, assignor);
        }

        @Override
        public void onAssignment(MemberAssignment assignment) {
            listener.onAssignment(assignment);
        }

        @Override
        public void onEnded(ErrorCode error, String message, LeaderHint reported) {
            if (!joined) {
                request.answered(error);
            }
            listener.onEnded(error, message, reported);
        }
    }
}
