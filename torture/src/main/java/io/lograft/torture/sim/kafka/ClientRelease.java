package io.lograft.torture.sim.kafka;

import org.apache.kafka.common.protocol.ApiKeys;

/** A release of Kafka's Java client, which determines the API versions. Releases before 4.0 use transaction version 1. */
public enum ClientRelease {
    KAFKA_2_8(9, 12, 4, 3),
    KAFKA_3_9(11, 17, 5, 4),
    KAFKA_4_3(13, 18, 5, 5);

    private final int produce;
    private final int fetch;
    private final int initProducerId;
    private final int transactions;

    ClientRelease(int produce, int fetch, int initProducerId, int transactions) {
        this.produce = produce;
        this.fetch = fetch;
        this.initProducerId = initProducerId;
        this.transactions = transactions;
    }

    /** Whether a fetch names topics by ID, and so notices that one was recreated. */
    public boolean fetchesById() {
        return fetch >= 13;
    }

    /** Lookups use the versions of the oldest release. */
    short version(ApiKeys api) {
        int version = switch (api) {
            case PRODUCE -> produce;
            case FETCH -> fetch;
            case INIT_PRODUCER_ID -> initProducerId;
            case ADD_OFFSETS_TO_TXN, TXN_OFFSET_COMMIT, END_TXN -> transactions;
            case API_VERSIONS, FIND_COORDINATOR, ADD_PARTITIONS_TO_TXN -> 3;
            case OFFSET_FOR_LEADER_EPOCH -> 4;
            case LIST_OFFSETS -> 6;
            case OFFSET_FETCH -> 7;
            case METADATA -> 11;
            case SHARE_FETCH -> 2;
            default -> throw new IllegalArgumentException("no simulated client sends " + api);
        };
        return (short) version;
    }
}
