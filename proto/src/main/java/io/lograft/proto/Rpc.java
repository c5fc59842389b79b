package io.lograft.proto;

import io.lograft.base.CallType;
import io.lograft.base.StreamType;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.internal.v1.IdentityRequest;
import io.lograft.proto.internal.v1.IdentityResponse;
import io.lograft.proto.internal.v1.LinkProgressRequest;
import io.lograft.proto.internal.v1.LinkProgressResponse;
import io.lograft.proto.internal.v1.LivenessRequest;
import io.lograft.proto.internal.v1.LivenessResponse;
import io.lograft.proto.internal.v1.MetadataRequest;
import io.lograft.proto.internal.v1.MetadataResponse;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsResponse;
import io.lograft.proto.internal.v1.PrepareVoterRequest;
import io.lograft.proto.internal.v1.PrepareVoterResponse;
import io.lograft.proto.internal.v1.ProbeRequest;
import io.lograft.proto.internal.v1.ProbeResponse;
import io.lograft.proto.internal.v1.ReplicateRequest;
import io.lograft.proto.internal.v1.ReplicateResponse;
import io.lograft.proto.internal.v1.RunStepsRequest;
import io.lograft.proto.internal.v1.RunStepsResponse;
import io.lograft.proto.internal.v1.TrafficRequest;
import io.lograft.proto.internal.v1.TrafficResponse;
import io.lograft.proto.v1.AbortTransactionRequest;
import io.lograft.proto.v1.AbortTransactionResponse;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.AddOffsetsToTransactionResponse;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AddPartitionsResponse;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.AddToTransactionResponse;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.AlterLogLevelsRequest;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsResponse;
import io.lograft.proto.v1.AlterQuorumRequest;
import io.lograft.proto.v1.AlterQuorumResponse;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterQuotaResponse;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.AlterUserResponse;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.CheckLinkRequest;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.CheckPasswordRequest;
import io.lograft.proto.v1.CheckPasswordResponse;
import io.lograft.proto.v1.CheckSchemaRequest;
import io.lograft.proto.v1.CheckSchemaResponse;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.proto.v1.DeleteLinkResponse;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteOffsetsResponse;
import io.lograft.proto.v1.DeleteRecordsRequest;
import io.lograft.proto.v1.DeleteRecordsResponse;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import io.lograft.proto.v1.DescribeFeaturesRequest;
import io.lograft.proto.v1.DescribeFeaturesResponse;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.DescribeLimitsRequest;
import io.lograft.proto.v1.DescribeLimitsResponse;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.DescribeLogLevelsRequest;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import io.lograft.proto.v1.DescribeProblemsRequest;
import io.lograft.proto.v1.DescribeProblemsResponse;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.DescribeProducersResponse;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.DescribeTopicsRequest;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.DescribeTransactionRequest;
import io.lograft.proto.v1.DescribeTransactionResponse;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.ElectLeadersResponse;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.FindTransactionCoordinatorRequest;
import io.lograft.proto.v1.FindTransactionCoordinatorResponse;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaResponse;
import io.lograft.proto.v1.GetSchemaVersionRequest;
import io.lograft.proto.v1.GetSchemaVersionResponse;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.InitTransactionsResponse;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.JoinResponse;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.ListAclsRequest;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.ListGroupsResponse;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.ListPartitionReassignmentsRequest;
import io.lograft.proto.v1.ListPartitionReassignmentsResponse;
import io.lograft.proto.v1.ListQuotasRequest;
import io.lograft.proto.v1.ListQuotasResponse;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.ListSchemaVersionsResponse;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.ListTransactionsResponse;
import io.lograft.proto.v1.ListUsersRequest;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.LookupSchemaResponse;
import io.lograft.proto.v1.OpenProducerRequest;
import io.lograft.proto.v1.OpenProducerResponse;
import io.lograft.proto.v1.OpenTransactionalProducerRequest;
import io.lograft.proto.v1.OpenTransactionalProducerResponse;
import io.lograft.proto.v1.PlanBalanceRequest;
import io.lograft.proto.v1.PlanBalanceResponse;
import io.lograft.proto.v1.PlanReassignmentRequest;
import io.lograft.proto.v1.PlanReassignmentResponse;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishStreamResponse;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.PublishTransactionResponse;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReadPartitionKeyRequest;
import io.lograft.proto.v1.ReadPartitionKeyResponse;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.UnregisterBrokerRequest;
import io.lograft.proto.v1.UnregisterBrokerResponse;
import io.lograft.proto.v1.UpgradeFeaturesRequest;
import io.lograft.proto.v1.UpgradeFeaturesResponse;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;

/**
 * Every method of every service, as {@code base.Net} names it. A test holds this table against the service descriptors,
 * so that a method cannot be forgotten, misspelled or given the wrong message.
 */
public final class Rpc {
    // lograft.v1, on the client port.
    public static final StreamType<ProduceRequest, ProduceResponse> PRODUCE =
            new StreamType<>("lograft.v1.BatchLogService/Produce");
    public static final StreamType<FetchRequest, FetchResponse> FETCH =
            new StreamType<>("lograft.v1.BatchLogService/Fetch");
    public static final CallType<ListOffsetsRequest, ListOffsetsResponse> LIST_OFFSETS =
            new CallType<>("lograft.v1.BatchLogService/ListOffsets");
    public static final CallType<DeleteRecordsRequest, DeleteRecordsResponse> DELETE_RECORDS =
            new CallType<>("lograft.v1.BatchLogService/DeleteRecords");
    public static final CallType<ReadPartitionKeyRequest, ReadPartitionKeyResponse> READ_PARTITION_KEY =
            new CallType<>("lograft.v1.BatchLogService/ReadPartitionKey");
    public static final CallType<InitProducerRequest, InitProducerResponse> INIT_PRODUCER =
            new CallType<>("lograft.v1.BatchLogService/InitProducer");

    public static final CallType<CreateTopicRequest, CreateTopicResponse> CREATE_TOPIC =
            new CallType<>("lograft.v1.AdminService/CreateTopic");
    public static final CallType<DeleteTopicRequest, DeleteTopicResponse> DELETE_TOPIC =
            new CallType<>("lograft.v1.AdminService/DeleteTopic");
    public static final CallType<AddPartitionsRequest, AddPartitionsResponse> ADD_PARTITIONS =
            new CallType<>("lograft.v1.AdminService/AddPartitions");
    public static final CallType<AlterConfigRequest, AlterConfigResponse> ALTER_CONFIG =
            new CallType<>("lograft.v1.AdminService/AlterConfig");
    public static final CallType<DescribeConfigRequest, DescribeConfigResponse> DESCRIBE_CONFIG =
            new CallType<>("lograft.v1.AdminService/DescribeConfig");
    public static final CallType<DescribeLogLevelsRequest, DescribeLogLevelsResponse> DESCRIBE_LOG_LEVELS =
            new CallType<>("lograft.v1.AdminService/DescribeLogLevels");
    public static final CallType<AlterLogLevelsRequest, AlterLogLevelsResponse> ALTER_LOG_LEVELS =
            new CallType<>("lograft.v1.AdminService/AlterLogLevels");
    public static final CallType<ElectLeadersRequest, ElectLeadersResponse> ELECT_LEADERS =
            new CallType<>("lograft.v1.AdminService/ElectLeaders");
    public static final CallType<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>
            ALTER_PARTITION_REASSIGNMENTS = new CallType<>("lograft.v1.AdminService/AlterPartitionReassignments");
    public static final CallType<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse>
            LIST_PARTITION_REASSIGNMENTS = new CallType<>("lograft.v1.AdminService/ListPartitionReassignments");
    public static final CallType<DescribeFeaturesRequest, DescribeFeaturesResponse> DESCRIBE_FEATURES =
            new CallType<>("lograft.v1.AdminService/DescribeFeatures");
    public static final CallType<UpgradeFeaturesRequest, UpgradeFeaturesResponse> UPGRADE_FEATURES =
            new CallType<>("lograft.v1.AdminService/UpgradeFeatures");
    public static final CallType<AlterQuorumRequest, AlterQuorumResponse> ALTER_QUORUM =
            new CallType<>("lograft.v1.AdminService/AlterQuorum");
    public static final CallType<PlanBalanceRequest, PlanBalanceResponse> PLAN_BALANCE =
            new CallType<>("lograft.v1.AdminService/PlanBalance");
    public static final CallType<PlanReassignmentRequest, PlanReassignmentResponse> PLAN_REASSIGNMENT =
            new CallType<>("lograft.v1.AdminService/PlanReassignment");
    public static final CallType<DescribeStorageRequest, DescribeStorageResponse> DESCRIBE_STORAGE =
            new CallType<>("lograft.v1.AdminService/DescribeStorage");
    public static final CallType<RestoreRequest, RestoreResponse> RESTORE =
            new CallType<>("lograft.v1.AdminService/Restore");
    public static final CallType<DescribeLimitsRequest, DescribeLimitsResponse> DESCRIBE_LIMITS =
            new CallType<>("lograft.v1.AdminService/DescribeLimits");

    public static final CallType<DescribeProblemsRequest, DescribeProblemsResponse> DESCRIBE_PROBLEMS =
            new CallType<>("lograft.v1.AdminService/DescribeProblems");
    public static final CallType<UnregisterBrokerRequest, UnregisterBrokerResponse> UNREGISTER_BROKER =
            new CallType<>("lograft.v1.AdminService/UnregisterBroker");

    public static final CallType<DescribeClusterRequest, DescribeClusterResponse> DESCRIBE_CLUSTER =
            new CallType<>("lograft.v1.ClusterService/DescribeCluster");
    public static final CallType<DescribeTopicsRequest, DescribeTopicsResponse> DESCRIBE_TOPICS =
            new CallType<>("lograft.v1.ClusterService/DescribeTopics");
    public static final StreamType<WatchMetadataRequest, WatchMetadataResponse> WATCH_METADATA =
            new StreamType<>("lograft.v1.ClusterService/WatchMetadata");

    public static final CallType<PublishRequest, PublishResponse> PUBLISH =
            new CallType<>("lograft.v1.MessagingService/Publish");
    public static final StreamType<PublishStreamRequest, PublishStreamResponse> PUBLISH_STREAM =
            new StreamType<>("lograft.v1.MessagingService/PublishStream");
    public static final StreamType<SubscribeRequest, SubscribeResponse> SUBSCRIBE =
            new StreamType<>("lograft.v1.MessagingService/Subscribe");
    public static final CallType<ReadKeyRequest, ReadKeyResponse> READ_KEY =
            new CallType<>("lograft.v1.MessagingService/ReadKey");
    public static final CallType<OpenProducerRequest, OpenProducerResponse> OPEN_PRODUCER =
            new CallType<>("lograft.v1.MessagingService/OpenProducer");
    public static final CallType<OpenTransactionalProducerRequest, OpenTransactionalProducerResponse>
            OPEN_TRANSACTIONAL_PRODUCER = new CallType<>("lograft.v1.MessagingService/OpenTransactionalProducer");
    public static final CallType<PublishTransactionRequest, PublishTransactionResponse> PUBLISH_TRANSACTION =
            new CallType<>("lograft.v1.MessagingService/PublishTransaction");

    public static final StreamType<JoinRequest, JoinResponse> JOIN_GROUP =
            new StreamType<>("lograft.v1.GroupService/Join");
    public static final CallType<FindCoordinatorRequest, FindCoordinatorResponse> FIND_COORDINATOR =
            new CallType<>("lograft.v1.GroupService/FindCoordinator");
    public static final CallType<ListGroupsRequest, ListGroupsResponse> LIST_GROUPS =
            new CallType<>("lograft.v1.GroupService/ListGroups");
    public static final CallType<DescribeGroupRequest, DescribeGroupResponse> DESCRIBE_GROUP =
            new CallType<>("lograft.v1.GroupService/DescribeGroup");
    public static final CallType<DeleteGroupRequest, DeleteGroupResponse> DELETE_GROUP =
            new CallType<>("lograft.v1.GroupService/DeleteGroup");
    public static final CallType<FetchOffsetsRequest, FetchOffsetsResponse> FETCH_OFFSETS =
            new CallType<>("lograft.v1.GroupService/FetchOffsets");
    public static final CallType<CommitOffsetsRequest, CommitOffsetsResponse> COMMIT_OFFSETS =
            new CallType<>("lograft.v1.GroupService/CommitOffsets");
    public static final CallType<DeleteOffsetsRequest, DeleteOffsetsResponse> DELETE_OFFSETS =
            new CallType<>("lograft.v1.GroupService/DeleteOffsets");

    public static final CallType<InitTransactionsRequest, InitTransactionsResponse> INIT_TRANSACTIONS =
            new CallType<>("lograft.v1.TransactionService/InitTransactions");
    public static final CallType<AddToTransactionRequest, AddToTransactionResponse> ADD_TO_TRANSACTION =
            new CallType<>("lograft.v1.TransactionService/AddToTransaction");
    public static final CallType<AddOffsetsToTransactionRequest, AddOffsetsToTransactionResponse>
            ADD_OFFSETS_TO_TRANSACTION = new CallType<>("lograft.v1.TransactionService/AddOffsetsToTransaction");
    public static final CallType<EndTransactionRequest, EndTransactionResponse> END_TRANSACTION =
            new CallType<>("lograft.v1.TransactionService/EndTransaction");
    public static final CallType<AbortTransactionRequest, AbortTransactionResponse> ABORT_TRANSACTION =
            new CallType<>("lograft.v1.TransactionService/AbortTransaction");
    public static final CallType<DescribeTransactionRequest, DescribeTransactionResponse> DESCRIBE_TRANSACTION =
            new CallType<>("lograft.v1.TransactionService/DescribeTransaction");
    public static final CallType<FindTransactionCoordinatorRequest, FindTransactionCoordinatorResponse>
            FIND_TRANSACTION_COORDINATOR = new CallType<>("lograft.v1.TransactionService/FindTransactionCoordinator");
    public static final CallType<ListTransactionsRequest, ListTransactionsResponse> LIST_TRANSACTIONS =
            new CallType<>("lograft.v1.TransactionService/ListTransactions");
    public static final CallType<DescribeProducersRequest, DescribeProducersResponse> DESCRIBE_PRODUCERS =
            new CallType<>("lograft.v1.TransactionService/DescribeProducers");

    public static final CallType<AlterUserRequest, AlterUserResponse> ALTER_USER =
            new CallType<>("lograft.v1.SecurityService/AlterUser");
    public static final CallType<ListUsersRequest, ListUsersResponse> LIST_USERS =
            new CallType<>("lograft.v1.SecurityService/ListUsers");
    public static final CallType<CheckPasswordRequest, CheckPasswordResponse> CHECK_PASSWORD =
            new CallType<>("lograft.v1.SecurityService/CheckPassword");
    public static final CallType<CreateAclsRequest, CreateAclsResponse> CREATE_ACLS =
            new CallType<>("lograft.v1.SecurityService/CreateAcls");
    public static final CallType<DeleteAclsRequest, DeleteAclsResponse> DELETE_ACLS =
            new CallType<>("lograft.v1.SecurityService/DeleteAcls");
    public static final CallType<ListAclsRequest, ListAclsResponse> LIST_ACLS =
            new CallType<>("lograft.v1.SecurityService/ListAcls");
    public static final CallType<CheckAccessRequest, CheckAccessResponse> CHECK_ACCESS =
            new CallType<>("lograft.v1.SecurityService/CheckAccess");
    public static final CallType<AlterQuotaRequest, AlterQuotaResponse> ALTER_QUOTA =
            new CallType<>("lograft.v1.SecurityService/AlterQuota");
    public static final CallType<ListQuotasRequest, ListQuotasResponse> LIST_QUOTAS =
            new CallType<>("lograft.v1.SecurityService/ListQuotas");

    public static final CallType<RegisterSchemaRequest, RegisterSchemaResponse> REGISTER_SCHEMA =
            new CallType<>("lograft.v1.SchemaService/RegisterSchema");
    public static final CallType<LookupSchemaRequest, LookupSchemaResponse> LOOKUP_SCHEMA =
            new CallType<>("lograft.v1.SchemaService/LookupSchema");
    public static final CallType<CheckSchemaRequest, CheckSchemaResponse> CHECK_SCHEMA =
            new CallType<>("lograft.v1.SchemaService/CheckSchema");
    public static final CallType<GetSchemaRequest, GetSchemaResponse> GET_SCHEMA =
            new CallType<>("lograft.v1.SchemaService/GetSchema");
    public static final CallType<GetSchemaVersionRequest, GetSchemaVersionResponse> GET_SCHEMA_VERSION =
            new CallType<>("lograft.v1.SchemaService/GetSchemaVersion");
    public static final CallType<ListSchemaVersionsRequest, ListSchemaVersionsResponse> LIST_SCHEMA_VERSIONS =
            new CallType<>("lograft.v1.SchemaService/ListSchemaVersions");
    public static final CallType<DeleteSchemaVersionsRequest, DeleteSchemaVersionsResponse> DELETE_SCHEMA_VERSIONS =
            new CallType<>("lograft.v1.SchemaService/DeleteSchemaVersions");
    public static final CallType<DescribeSchemaSettingsRequest, DescribeSchemaSettingsResponse>
            DESCRIBE_SCHEMA_SETTINGS = new CallType<>("lograft.v1.SchemaService/DescribeSchemaSettings");
    public static final CallType<AlterSchemaSettingsRequest, AlterSchemaSettingsResponse> ALTER_SCHEMA_SETTINGS =
            new CallType<>("lograft.v1.SchemaService/AlterSchemaSettings");

    public static final CallType<CreateLinkRequest, CreateLinkResponse> CREATE_LINK =
            new CallType<>("lograft.v1.LinkService/CreateLink");
    public static final CallType<CheckLinkRequest, CheckLinkResponse> CHECK_LINK =
            new CallType<>("lograft.v1.LinkService/CheckLink");
    public static final CallType<DescribeLinksRequest, DescribeLinksResponse> DESCRIBE_LINKS =
            new CallType<>("lograft.v1.LinkService/DescribeLinks");
    public static final CallType<AlterLinkRequest, AlterLinkResponse> ALTER_LINK =
            new CallType<>("lograft.v1.LinkService/AlterLink");
    public static final CallType<PromoteLinkRequest, PromoteLinkResponse> PROMOTE_LINK =
            new CallType<>("lograft.v1.LinkService/PromoteLink");
    public static final CallType<DeleteLinkRequest, DeleteLinkResponse> DELETE_LINK =
            new CallType<>("lograft.v1.LinkService/DeleteLink");

    public static final StreamType<ReceiveRequest, ReceiveResponse> RECEIVE =
            new StreamType<>("lograft.v1.QueueService/Receive");
    public static final CallType<PullRequest, PullResponse> PULL = new CallType<>("lograft.v1.QueueService/Pull");
    public static final CallType<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE =
            new CallType<>("lograft.v1.QueueService/Acknowledge");
    public static final StreamType<LeaseRequest, LeaseResponse> LEASE =
            new StreamType<>("lograft.v1.QueueService/Lease");

    // lograft.internal.v1, on the node port.
    public static final StreamType<LivenessRequest, LivenessResponse> LIVENESS =
            new StreamType<>("lograft.internal.v1.ControllerService/Liveness");
    public static final StreamType<MetadataRequest, MetadataResponse> METADATA =
            new StreamType<>("lograft.internal.v1.ControllerService/Metadata");
    public static final CallType<ControlRequest, ControlResponse> CONTROL =
            new CallType<>("lograft.internal.v1.ControllerService/Control");

    public static final StreamType<ReplicateRequest, ReplicateResponse> REPLICATE =
            new StreamType<>("lograft.internal.v1.ReplicationService/Replicate");

    public static final CallType<IdentityRequest, IdentityResponse> IDENTITY =
            new CallType<>("lograft.internal.v1.NodeService/Identity");
    public static final CallType<PrepareVoterRequest, PrepareVoterResponse> PREPARE_VOTER =
            new CallType<>("lograft.internal.v1.NodeService/PrepareVoter");
    public static final CallType<ProbeRequest, ProbeResponse> PROBE =
            new CallType<>("lograft.internal.v1.NodeService/Probe");
    public static final CallType<TrafficRequest, TrafficResponse> TRAFFIC =
            new CallType<>("lograft.internal.v1.NodeService/Traffic");

    public static final StreamType<RunStepsRequest, RunStepsResponse> RUN_TRANSACTION_STEPS =
            new StreamType<>("lograft.internal.v1.TransactionPeerService/RunSteps");

    public static final CallType<LinkProgressRequest, LinkProgressResponse> LINK_PROGRESS =
            new CallType<>("lograft.internal.v1.LinkPeerService/LinkProgress");
    public static final CallType<MirrorOffsetsRequest, MirrorOffsetsResponse> MIRROR_OFFSETS =
            new CallType<>("lograft.internal.v1.LinkPeerService/MirrorOffsets");
    public static final CallType<CopiedOffsetsRequest, CopiedOffsetsResponse> COPIED_OFFSETS =
            new CallType<>("lograft.internal.v1.LinkPeerService/CopiedOffsets");

    private Rpc() {}
}
