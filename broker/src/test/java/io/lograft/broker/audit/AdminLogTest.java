package io.lograft.broker.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DescribeFeaturesRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminLogTest {
    private static final Peer PEER = new Peer("/127.0.0.1:5000", "anonymous");
    private static final DeleteTopicRequest DELETE = DeleteTopicRequest.newBuilder()
            .setName("a\nb")
            .setTopicId(ByteString.copyFrom(new byte[16]))
            .build();

    @Test
    void aChangeIsOneLineWithItsCaller() {
        assertEquals(
                Optional.of("anonymous at /127.0.0.1:5000 ran DeleteTopic {name: \"a\\nb\"}"),
                AdminLog.line(PEER, DELETE, ErrorCode.NONE));
        assertTrue(AdminLog.line(PEER, DELETE, ErrorCode.UNKNOWN_OUTCOME)
                .orElseThrow()
                .endsWith("with an unknown outcome"));
    }

    @Test
    void whatChangesNothingIsNotLogged() {
        assertEquals(Optional.empty(), AdminLog.line(PEER, DELETE, ErrorCode.UNKNOWN_TOPIC));
        assertEquals(
                Optional.empty(),
                AdminLog.line(PEER, DELETE.toBuilder().setValidateOnly(true).build(), ErrorCode.NONE));
        assertEquals(
                Optional.empty(), AdminLog.line(PEER, DescribeFeaturesRequest.getDefaultInstance(), ErrorCode.NONE));
    }
}
