/** Kafka's APIs for ACLs, quotas and SCRAM credentials, translated to the broker's security calls. */
@NullMarked
package io.lograft.kafka.security;

import org.jspecify.annotations.NullMarked;
