package io.lograft.broker.memory;

/**
 * The memory for requests that a port is receiving. Thread-safe.
 *
 * @param messages reserved for a whole message when its length is known
 * @param windows promised to busy streams, so that they can send ahead
 * @param unreserved bytes that streams sent within their initial flow-control window
 */
public record ReceiveMemory(MemoryPool messages, InFlightBudget windows, InFlightBudget unreserved) {
    /** Takes up to twice {@code messageBytes} in total. */
    public static ReceiveMemory of(long messageBytes) {
        return new ReceiveMemory(
                new MemoryPool(messageBytes),
                new InFlightBudget(messageBytes / 2),
                new InFlightBudget(messageBytes / 2));
    }

    public long usedBytes() {
        return messages.usedBytes() + windows.bytesInFlight() + unreserved.bytesInFlight();
    }

    public long limitBytes() {
        return messages.limitBytes() + windows.bytesMax() + unreserved.bytesMax();
    }
}
