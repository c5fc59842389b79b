/** Apache Kafka Connect, packaged for Lograft. It runs on its own class path and reaches brokers only through the Kafka protocol. */
@NullMarked
package io.lograft.connect;

import org.jspecify.annotations.NullMarked;
