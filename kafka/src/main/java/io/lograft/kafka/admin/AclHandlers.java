package io.lograft.kafka.admin;

import io.lograft.kafka.request.KafkaRequest;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Answers as a Kafka broker without an authorizer does, which MirrorMaker and admin consoles rely on. */
final class AclHandlers {
    private static final String MESSAGE = "no authorizer is configured";

    private AclHandlers() {}

    static CompletableFuture<DescribeAclsResponseData> describe(DescribeAclsRequestData message, KafkaRequest request) {
        return CompletableFuture.completedFuture(new DescribeAclsResponseData()
                .setErrorCode(request.error(Errors.SECURITY_DISABLED))
                .setErrorMessage(MESSAGE));
    }

    static CompletableFuture<CreateAclsResponseData> create(CreateAclsRequestData message, KafkaRequest request) {
        return CompletableFuture.completedFuture(new CreateAclsResponseData()
                .setResults(Collections.nCopies(
                        message.creations().size(),
                        new AclCreationResult()
                                .setErrorCode(request.error(Errors.SECURITY_DISABLED))
                                .setErrorMessage(MESSAGE))));
    }

    static CompletableFuture<DeleteAclsResponseData> delete(DeleteAclsRequestData message, KafkaRequest request) {
        return CompletableFuture.completedFuture(new DeleteAclsResponseData()
                .setFilterResults(Collections.nCopies(
                        message.filters().size(),
                        new DeleteAclsFilterResult()
                                .setErrorCode(request.error(Errors.SECURITY_DISABLED))
                                .setErrorMessage(MESSAGE))));
    }
}
