package io.lograft.kafka.metadata;

import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.UpgradeFeaturesRequest;
import io.lograft.proto.v1.UpgradeFeaturesResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/** Raises the feature level, which Kafka's tools see as {@code lograft.version}. */
final class UpdateFeaturesHandler implements KafkaHandler<UpdateFeaturesRequestData> {
    @Override
    public CompletableFuture<UpdateFeaturesResponseData> handle(
            UpdateFeaturesRequestData message, KafkaRequest request) {
        if (Access.deniesCluster(request, RequestKind.UPGRADE_FEATURES)) {
            return CompletableFuture.completedFuture(new UpdateFeaturesResponseData()
                    .setErrorCode(request.error(Errors.CLUSTER_AUTHORIZATION_FAILED))
                    .setErrorMessage(null));
        }
        return AdminRequests.each(request, message.featureUpdates(), update -> check(update, request))
                .thenCompose(checks -> {
                    Optional<AdminError> refused =
                            checks.stream().filter(AdminError::failed).findFirst();
                    FeatureUpdateKey level = message.featureUpdates().find(ApiVersionsHandler.LEVEL_FEATURE);
                    if (refused.isPresent()
                            || message.validateOnly()
                            || level == null
                            || level.maxVersionLevel()
                                    == request.image().level().number()) {
                        return refused.orElse(AdminError.NONE).completed();
                    }
                    return upgrade(false, request).thenApply(UpdateFeaturesHandler::errorOf);
                })
                .thenApply(error -> {
                    UpdateFeaturesResponseData response = new UpdateFeaturesResponseData()
                            .setErrorCode(error.code(request))
                            .setErrorMessage(error.message());
                    if (!error.failed()) {
                        message.featureUpdates()
                                .forEach(update -> response.results()
                                        .add(new UpdatableFeatureResult()
                                                .setFeature(update.feature())
                                                .setErrorMessage(null)));
                    }
                    return response;
                });
    }

    private static CompletableFuture<AdminError> check(FeatureUpdateKey update, KafkaRequest request) {

        Integer current = ApiVersionsHandler.features(request.image().level()).get(update.feature());
        if (current != null && current == update.maxVersionLevel()) {
            return AdminError.NONE.completed();
        }
        AdminError refused = new AdminError(
                Errors.INVALID_UPDATE_VERSION,
                update.feature() + " cannot be set to " + update.maxVersionLevel()
                        + "; the only possible change is to raise " + ApiVersionsHandler.LEVEL_FEATURE
                        + " to its newest level");
        if (!update.feature().equals(ApiVersionsHandler.LEVEL_FEATURE)) {
            return refused.completed();
        }
        return upgrade(true, request)
                .thenApply(response -> response.hasError() || response.getLevel() == update.maxVersionLevel()
                        ? errorOf(response)
                        : refused);
    }

    private static CompletableFuture<UpgradeFeaturesResponse> upgrade(boolean validateOnly, KafkaRequest request) {
        return AdminRequests.call(
                request,
                Rpc.UPGRADE_FEATURES,
                UpgradeFeaturesRequest.newBuilder()
                        .setValidateOnly(validateOnly)
                        .build(),
                UpgradeFeaturesResponse.getDefaultInstance());
    }

    private static AdminError errorOf(UpgradeFeaturesResponse response) {
        return AdminError.ofCluster(response.getError())
                .replacing(Errors.UNSUPPORTED_VERSION, Errors.INVALID_UPDATE_VERSION);
    }
}
