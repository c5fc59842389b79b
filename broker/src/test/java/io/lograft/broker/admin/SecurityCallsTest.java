package io.lograft.broker.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.request.ClientCertificates;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.FeatureLevelRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecurityCallsTest {
    private static Optional<Error> refusal(String user, int level) {
        MetadataRecord raised = MetadataRecord.newBuilder()
                .setFeatureLevel(FeatureLevelRecord.newBuilder().setLevel(level).setRelease("0.1.0"))
                .build();
        return SecurityCalls.impossibleUser(
                Stream.of(user), ClusterImage.EMPTY.apply(List.of(raised), 1, 1), ClientCertificates.NONE);
    }

    @Test
    void aSubjectIsRefusedWhileOldNodesWouldIgnoreIt() {
        Error error = refusal("CN=intern,O=Example", 8).orElseThrow();

        assertEquals(ErrorCode.ERROR_CODE_UNSUPPORTED_VERSION, error.getCode());
        assertTrue(error.getMessage().contains("lograft feature upgrade"), error.getMessage());
        assertEquals(Optional.empty(), refusal("CN=intern,O=Example", 9));
        assertEquals(Optional.empty(), refusal("intern", 8));
    }
}
