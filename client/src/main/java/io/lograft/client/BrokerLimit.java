package io.lograft.client;

import org.jspecify.annotations.NullMarked;

/**
 * A limit at which a broker refuses clients.
 *
 * @param name its label in the metric {@code lograft_limit_reached}
 * @param effect what is refused, with the limit's value
 * @param remedy what an operator can do
 */
@NullMarked
public record BrokerLimit(String name, String effect, String remedy) {}
