package io.lograft.torture.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An output record: the transaction that wrote it, and the input that it was made from. */
public record Output(String transaction, Input input) {
    public static final String TOPIC = "output";
    public static final int PARTITIONS = 3;

    static Output decode(byte[] value) {
        String[] fields = new String(value, UTF_8).split(" ", -1);
        return new Output(fields[0], new Input(Integer.parseInt(fields[1]), Long.parseLong(fields[2])));
    }

    byte[] encode() {
        return (transaction + " " + input.partition() + " " + input.offset()).getBytes(UTF_8);
    }

    int partition() {
        return (int) ((input.partition() + input.offset()) % PARTITIONS);
    }
}
