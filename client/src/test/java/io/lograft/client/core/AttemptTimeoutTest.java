package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AttemptTimeoutTest {
    private final AttemptTimeout timeout = new AttemptTimeout(2_000);

    /** Each attempt has two requests, which fail alike. */
    private List<Long> attempts(int count, ErrorCode failure) {
        return Stream.generate(() -> {
                    long ms = timeout.nextMs();
                    timeout.onFailure(failure);
                    timeout.onFailure(failure);
                    return ms;
                })
                .limit(count)
                .toList();
    }

    @Test
    void doublesFromTheSecondExpiryUntilItIsReset() {
        assertEquals(List.of(2_000L, 2_000L, 4_000L, 8_000L, 16_000L, 16_000L), attempts(6, ErrorCode.TIMED_OUT));
        assertEquals(3_000, timeout.nextMs(3_000));
        timeout.reset();
        assertEquals(List.of(2_000L, 2_000L, 4_000L), attempts(3, ErrorCode.TIMED_OUT));
    }

    @Test
    void otherFailuresChangeNothing() {
        assertEquals(List.of(2_000L, 2_000L, 2_000L), attempts(3, ErrorCode.UNREACHABLE));
    }
}
