/** The Kafka wire protocol, as a front end of the broker. Works on frames over a link, without Netty. */
@NullMarked
package io.lograft.kafka;

import org.jspecify.annotations.NullMarked;
