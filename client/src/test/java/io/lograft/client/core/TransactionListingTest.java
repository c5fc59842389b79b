package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.v1.ListTransactionsResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionListingTest {
    @Test
    void aMergedPageEndsWhereTheFirstIncompletePageEnds() {
        assertEquals(
                page(true, "a", "b", "c"),
                TransactionListing.merge(List.of(page(true, "b", "e"), page(true, "a", "c"), page(false, "b", "d"))));
        assertEquals(
                page(false, "a", "b"),
                TransactionListing.merge(List.of(page(false, "b"), page(false), page(false, "a"))));
    }

    private static ListTransactionsResponse page(boolean more, String... ids) {
        ListTransactionsResponse.Builder page =
                ListTransactionsResponse.newBuilder().setMore(more);
        for (String id : ids) {
            page.addTransactionsBuilder().getProducerBuilder().setTransactionalId(id);
        }
        return page.build();
    }
}
