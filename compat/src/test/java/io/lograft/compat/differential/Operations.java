package io.lograft.compat.differential;

import java.util.Random;

/** Requests of one area, valid and invalid, on which Kafka and Lograft must agree. */
interface Operations {
    void run(Pair pair, Random random) throws Exception;
}
