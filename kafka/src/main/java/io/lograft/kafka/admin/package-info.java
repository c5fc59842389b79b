/** Kafka's admin APIs for topics, replicas and the cluster, translated to the broker's calls. */
@NullMarked
package io.lograft.kafka.admin;

import org.jspecify.annotations.NullMarked;
