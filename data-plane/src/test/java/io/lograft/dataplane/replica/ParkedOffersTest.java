package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.EvictedPrefix;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ParkedOffersTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);

    private final ParkedOffers parked = new ParkedOffers();
    private final Answers answers = new Answers();

    @Test
    void theNewestOfferOfAFollowerIsKept() {
        parked.park(offer(5, 1), answers);
        parked.park(offer(5, 2), answers);
        parked.park(offer(6, 1), answers);
        assertEquals(List.of(offer(6, 1)), taken());
    }

    /** It took the connection before, which was slower. */
    @Test
    void anOlderOfferThatComesLaterIsNot() {
        parked.park(offer(5, 2), answers);
        parked.park(offer(5, 1), new Answers());
        parked.park(offer(4, 3), new Answers());
        assertEquals(List.of(offer(5, 2)), taken());
    }

    /** A process that was started anew counts from the beginning, under its former epoch until it has registered. */
    @Test
    void anOfferThatNobodyWaitsForGivesWay() {
        parked.park(offer(5, 2), answers);
        answers.over = true;
        parked.park(offer(5, 1), new Answers());
        assertEquals(List.of(offer(5, 1)), taken());
    }

    private List<Offer> taken() {
        return parked.takeAll().stream().map(ParkedOffers.Parked::offer).toList();
    }

    private static Offer offer(long brokerEpoch, long generation) {
        return new Offer(ID, 3, generation, 7, brokerEpoch, new UUID(1, 2), 0, 0, List.of());
    }

    private static final class Answers implements OfferAnswers {
        private boolean over;

        @Override
        public boolean isOver() {
            return over;
        }

        @Override
        public LinkLiveness liveness() {
            throw new UnsupportedOperationException("nobody asks while an offer waits");
        }

        @Override
        public void refuse(ErrorCode code, String message, int leaderEpoch) {}

        @Override
        public void truncateTo(EpochEnd end) {}

        @Override
        public void resetTo(long offset, EvictedPrefix prefix) {}

        @Override
        public PushTarget attach(PushSource source) {
            throw new UnsupportedOperationException("nobody attaches while an offer waits");
        }
    }
}
