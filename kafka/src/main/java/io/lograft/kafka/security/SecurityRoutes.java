package io.lograft.kafka.security;

import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;

/** The rows of the table of APIs. */
public final class SecurityRoutes {
    private SecurityRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(KafkaApi.DESCRIBE_ACLS, DescribeAclsRequestData::new, AclHandlers::describe),
                new Route<>(KafkaApi.CREATE_ACLS, CreateAclsRequestData::new, AclHandlers::create),
                new Route<>(KafkaApi.DELETE_ACLS, DeleteAclsRequestData::new, AclHandlers::delete),
                new Route<>(
                        KafkaApi.DESCRIBE_CLIENT_QUOTAS,
                        DescribeClientQuotasRequestData::new,
                        new DescribeQuotasHandler()),
                new Route<>(KafkaApi.ALTER_CLIENT_QUOTAS, AlterClientQuotasRequestData::new, new AlterQuotasHandler()),
                new Route<>(
                        KafkaApi.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        DescribeUserScramCredentialsRequestData::new,
                        CredentialHandlers::describe),
                new Route<>(
                        KafkaApi.ALTER_USER_SCRAM_CREDENTIALS,
                        AlterUserScramCredentialsRequestData::new,
                        CredentialHandlers::alter));
    }
}
